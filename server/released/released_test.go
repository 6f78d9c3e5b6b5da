package released

import (
	"bytes"
	"testing"

	"quorumlab/grader"
	"quorumlab/lab/recording"
)

// TestEveryReleaseIsWhole holds each folder to what its release.json says.
func TestEveryReleaseIsWhole(t *testing.T) {
	if len(All()) == 0 {
		t.Fatal("there is no release")
	}
	for _, r := range All() {
		wasm, err := r.Wasm()
		if err != nil || int64(len(wasm)) != r.Lab.Bytes {
			t.Errorf("%s: a lab of %d bytes, not %d: %v", r.folder, len(wasm), r.Lab.Bytes, err)
		}
		if r.Host.Rules < 1 || r.Host.Rules > Rules {
			t.Errorf("%s: this program knows the hosts' rules up to version %d, not %d", r.folder, Rules, r.Host.Rules)
		}
		if len(r.Exercises()) == 0 {
			t.Errorf("%s: no exercises", r.folder)
		}
		for _, e := range r.Exercises() {
			if _, err := grader.Parse(e.JSON); err != nil {
				t.Errorf("%s: an exercise cannot be read any more: %v in %.80s", r.folder, err, e.JSON)
			}
			if canonical, err := recording.Canonical(e.JSON); err != nil || !bytes.Equal(canonical, e.JSON) {
				t.Errorf("%s: the canonical form of an exercise has another hash now: %v in %.80s", r.folder, err, e.JSON)
			}
		}
	}
}
