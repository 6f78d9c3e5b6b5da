package engine

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestNewChecksTheVersionOfNode(t *testing.T) {
	dir := t.TempDir()
	node := filepath.Join(dir, "node")
	t.Setenv("PATH", dir)
	t.Setenv("QUORUMLAB_DATABASE", "secret")
	refusal := "install Node.js 26 or later: " + node
	for script, want := range map[string]string{
		"echo v26.0.0":                     "",
		"echo v27.0.0-nightly20270101":     "",
		"echo v100.0.0":                    "",
		"echo v26.0.0; echo a warning >&2": "",
		"echo v25.9.0":                     refusal + " is v25.9.0",
		"echo v8.17.0":                     refusal + " is v8.17.0",
		"exit 9":                           refusal + " --version: exit status 9",
		"echo no libc >&2; exit 9":         refusal + " --version: exit status 9: no libc",
		`echo "no$QUORUMLAB_DATABASE"`:     refusal + ` --version printed "no\n"`,
	} {
		must(0, os.WriteFile(node, []byte("#!/bin/sh\n"+script+"\n"), 0o700))
		var got string
		if _, err := NewNode(NodeConfig{}); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}

// The tests run on the Node.js that the build requires, so the server must not accept an older one.
func TestMinVersionIsThatOfTheBuild(t *testing.T) {
	var manifest struct{ Engines struct{ Node string } }
	must(0, json.Unmarshal(must(os.ReadFile("../../static/package.json")), &manifest))
	if want := fmt.Sprint(">=", MinNodeVersion); manifest.Engines.Node != want {
		t.Errorf("static/package.json requires Node.js %s, want %s", manifest.Engines.Node, want)
	}
}
