package engine

import (
	"strings"
	"testing"

	"quorumlab/internal/test/built"
)

func TestCountRoundsRefuses(t *testing.T) {
	const (
		head    = "\x00asm\x01\x00\x00\x00"
		yield   = "\x02\x26\x01" + "\x16wasi_snapshot_preview1" + "\x0bsched_yield" + "\x00\x00"
		globals = "\x06\x06\x01\x7f\x01\x41\x00\x0b"
		// code has one function without locals, and before its end:
		code = "\x0a\x06\x01\x04\x00"
	)
	for _, test := range []struct{ name, wasm, want string }{
		{"nothing", "", "not a WebAssembly module"},
		{"half a section", head + yield + globals + "\x0a\x06\x01", "truncated"},
		{"no import", head + globals + code + "\x01\x01\x0b", "or does not import sched_yield"},
		{"a vector", head + yield + globals + code + "\xfd\x0c\x0b", "function 0: the opcode 0xfd is not known"},
	} {
		if _, err := countRounds([]byte(test.wasm)); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, expected %s", test.name, err, test.want)
		}
	}
}

func TestTodaysLabCanBeInterrupted(t *testing.T) {
	lab := built.Read(t, "lab.wasm")
	counting, err := countRounds(lab)
	if err != nil {
		t.Fatal(err)
	}
	if len(counting) <= len(lab) {
		t.Errorf("%d bytes of code that counts its rounds, of %d", len(counting), len(lab))
	}
}
