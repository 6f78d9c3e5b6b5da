package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// TestRecoveryScriptSaysWhyItCannotStart runs apiserver.sh of the docs, with stubs for the programs that it starts.
func TestRecoveryScriptSaysWhyItCannotStart(t *testing.T) {
	docs, err := os.ReadFile("../../../docs/learn/snapshots.md")
	if err != nil {
		t.Fatal(err)
	}
	script := regexp.MustCompile("(?s)```sh\n(set -eu\n.*?)```").FindSubmatch(docs)[1]
	for _, c := range []struct{ missing, certificate, want string }{
		{"kubectl", "ca.crt", "kubectl is not in PATH"},
		{"kube-apiserver", "ca.crt", "kube-apiserver is not in PATH"},
		{"", "", "quorumlab up --snapshot"},
		{"", "ca.crt", "connection refused"},
	} {
		bin := t.TempDir()
		for name, body := range map[string]string{
			"kubectl": "echo connection refused >&2; exit 1", "kube-apiserver": "PATH=$REAL; exec sleep 30",
			"tail": `PATH=$REAL; exec tail "$@"`, "openssl": "", "sleep": "", "cat": "", "rm": "", "mktemp": "echo " + bin,
		} {
			if name != c.missing {
				if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+body+"\n"), 0o700); err != nil {
					t.Fatal(err)
				}
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		sh := exec.CommandContext(ctx, "/bin/sh", "-c", string(script), "apiserver.sh", "true")
		sh.Env = []string{"PATH=" + bin, "REAL=" + os.Getenv("PATH"), "ETCDCTL_CACERT=" + c.certificate,
			"ETCDCTL_ENDPOINTS=", "ETCDCTL_CERT=", "ETCDCTL_KEY="}
		out, err := sh.CombinedOutput()
		if cancel(); sh.ProcessState.ExitCode() != 1 || !strings.Contains(string(out), c.want) {
			t.Errorf("want %q: %v\n%s", c.want, err, out)
		}
	}
}
