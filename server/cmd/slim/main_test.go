package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/engine"
)

func TestSlim(t *testing.T) {
	lab := built.Read(t, "lab.wasm")
	again, err := slim(bytes.Clone(lab))
	if err != nil || !bytes.Equal(again, lab) {
		t.Errorf("lab.wasm is not as small as it gets: %d bytes, then %d (%v)", len(lab), len(again), err)
	}
	for name, module := range map[string][]byte{"nothing": nil, "text": []byte("hello, world"), "half a module": lab[:len(lab)/2], "no data": lab[:8+1+1]} {
		if _, err := slim(module); err == nil {
			t.Errorf("%s was taken for a module", name)
		}
	}
	if err := forgetSymbols(make([]byte, 1000)); err != errTable {
		t.Errorf("memory without a table: %v", err)
	}
}

func TestNumbers(t *testing.T) {
	for _, v := range []int64{0, 1, 63, 64, 127, 128, 8191, 8192, 1 << 31, -1, -64, -65} {
		r := reader{engine.AppendSigned(nil, v)}
		if got := r.signed(); got != v || len(r.rest) > 0 {
			t.Errorf("%d became %d", v, got)
		}
	}
}

func TestAModuleOfAnotherGoVersionIsLeftUnchanged(t *testing.T) {
	module := strings.ReplaceAll(string(built.Read(t, "lab.wasm")), linker, "go1.99")
	path := filepath.Join(t.TempDir(), "lab.wasm")
	if err := os.WriteFile(path, []byte(module), 0o666); err != nil {
		t.Fatal(err)
	}
	var warnings strings.Builder
	if err := file(path, &warnings); err != nil || !strings.Contains(warnings.String(), "left unchanged") {
		t.Errorf("got error %v and warning %q", err, &warnings)
	}
	if after, _ := os.ReadFile(path); string(after) != module {
		t.Error("the module was changed")
	}
}
