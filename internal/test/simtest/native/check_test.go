package native

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/engine"
)

// TestSample is run by the next test. It fails natively, and in "lab.wasm" with seed 3.
func TestSample(t *testing.T) {
	if os.Getenv("RUN_SAMPLE") == "" {
		t.Skip("TestDecide runs this")
	}
	Decide(t, 1, func() engine.TriageRun { return engine.TriageRun{Problem: "the native problem"} }, func(seed uint64) string {
		if seed == 3 {
			return "the other problem"
		}
		return ""
	})
}

func TestDecide(t *testing.T) {
	const both = "lab.wasm engine.js"
	for _, test := range []struct {
		name, wasmSeed string
		built          string // the files in dist
		want           string // in the output of a failure; empty if it passes
	}{
		{"a native failure", "", both, "reproduce with: make -s lab && WASM_SEED=3 go test "},
		{"a native failure without the lab", "", "engine.js", "the native problem"},
		{"the seed that fails", "3", both, "the other problem"},
		{"a seed that passes", "2", both, ""},
		{"a seed without the lab", "2", "engine.js", "run `make lab`"},
		{"a seed without the script", "2", "lab.wasm", "run `make lab`"},
		{"not a seed", "x", both, "WASM_SEED: expected a number"},
	} {
		repository := t.TempDir()
		files := []string{".go-version"}
		for name := range strings.FieldsSeq(test.built) {
			files = append(files, "dist/"+name)
		}
		for _, name := range files {
			_ = os.Mkdir(filepath.Join(repository, filepath.Dir(name)), 0o777) // writing the file reports a failure
			if err := os.WriteFile(filepath.Join(repository, name), nil, 0o666); err != nil {
				t.Fatal(err)
			}
		}
		cmd := exec.Command(os.Args[0], "-test.run=^TestSample$")
		cmd.Dir = repository
		cmd.Env = []string{"RUN_SAMPLE=1", "WASM_SEED=" + test.wasmSeed}
		out, err := cmd.CombinedOutput()
		if (err == nil) != (test.want == "") || !strings.Contains(string(out), test.want) {
			t.Errorf("%s: %v, want %q in:\n%s", test.name, err, test.want, out)
		}
	}
}
