package cluster

import (
	"testing"

	"quorumlab/lab/recording"
)

// TestCustomTypesOfSeveralServers: a type that was defined at one API server is there at the
// others, and goes with its last object, wherever that is let go.
func TestCustomTypesOfSeveralServers(t *testing.T) {
	const (
		definition = `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"cats.example.com"},"spec":{"group":"example.com","scope":"Namespaced",` +
			`"names":{"plural":"cats","kind":"Cat"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}`
		cat    = `{"apiVersion":"example.com/v1","kind":"Cat","metadata":{"name":"tom","finalizers":["example.com/care"]}}`
		second = "kubectl --server https://controlplane-2:6443 "
		third  = "kubectl --server https://controlplane-3:6443 "
	)
	tellOf(t, recording.World{Topology: recording.Stacked}, func(s *story) {
		s.expects("controlplane-1",
			[]string{"echo '" + definition + "' | kubectl apply -f -; echo '" + cat + "' | " + second + "apply -f -", "cats.example.com created\ncat.example.com/tom created"},
			[]string{third + "get cats -o name", "cat.example.com/tom"},
			[]string{third + "delete crd cats.example.com --timeout=1s", "timed out waiting for the condition"},
			[]string{`kubectl patch cat tom --type=merge -p '{"metadata":{"finalizers":null}}'; ` + second + "get crd", "patched\nNo resources found"},
			[]string{second + "get cats", `doesn't have a resource type "cats"`},
		)
	})
}
