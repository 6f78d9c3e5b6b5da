package workshoptest

import (
	"sync"
	"testing"

	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store"
)

var ltiKeys = []func() ([]byte, error){sync.OnceValues(lti.NewKey), sync.OnceValues(lti.NewKey)}

// AddLTIKeys gives signing keys to a store from [OpenStore], unless it has some. All stores get the same keys, because
// generating them takes longer than most tests.
func AddLTIKeys(t *testing.T, s *store.Store) {
	t.Helper()
	for number, shared := range ltiKeys {
		key, err := shared()
		NoError(t, err)
		Execute(t, s, "INSERT INTO lti_keys (number, private) VALUES (?, ?) ON CONFLICT DO NOTHING", number, key)
	}
}
