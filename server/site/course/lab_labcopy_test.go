package course

import (
	"bytes"
	"os"
	"slices"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/site"
)

func TestADamagedCopyOfTheLabIsRecognized(t *testing.T) {
	wasm, err := os.ReadFile(built.Path(t, "lab.wasm"))
	if err != nil {
		t.Fatal(err)
	}
	embedded, err := site.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	flipped := slices.Clone(wasm)
	flipped[len(wasm)/2] ^= 1
	for name, data := range map[string][]byte{"whole": wasm, "empty": nil, "cut": wasm[:len(wasm)-1], "flipped": flipped} {
		if want := bytes.Equal(data, wasm); isIntact(data, embedded) != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
}
