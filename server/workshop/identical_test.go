package workshop

import (
	"encoding/json"
	"fmt"
	"testing"

	"quorumlab/lab/recording"
)

// TestDeeds leaves out what is the learner's own: their words.
func TestDeeds(t *testing.T) {
	e := &Edition{Variants: []Variant{{Solution: "etcdctl put colour red"}, {Solution: "etcdctl put animal cat"}}}
	rec := func(key, value string) *recording.Recording {
		rec := &recording.Recording{}
		for _, text := range []string{"ls", "etcdctl get " + key, "etcdctl put " + key + " " + value, "etcdctl get " + key} {
			rec.Inputs = append(rec.Inputs, recording.Input{Data: json.RawMessage(fmt.Sprintf(`{"type":"line","text":%q}`, text))})
		}
		return rec
	}
	red, cat, dog := commandsHash(rec("colour", "red"), e, &e.Variants[0]), commandsHash(rec("animal", "cat"), e, &e.Variants[1]), commandsHash(rec("animal", "dog"), e, &e.Variants[1])
	if red == "" || red != cat || red == dog {
		t.Errorf("%s, %s, %s; expected the first two alike", red, cat, dog)
	}
}
