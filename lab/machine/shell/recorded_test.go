package shell

import (
	"errors"
	"os"
	"testing"
	"testing/synctest"

	"quorumlab/internal/test/golden"
)

// TestRecordedScripts compares the output of testdata/recorded/NAME.sh with NAME.out, which is what the script
// printed as root in an empty directory with bash, OpenSSL 3.0, GNU coreutils 9.1 and GNU tar 1.34.
func TestRecordedScripts(t *testing.T) {
	for _, name := range []string{"certificates", "copies", "redirections"} {
		t.Run(name, func(t *testing.T) {
			script, scriptErr := os.ReadFile("testdata/recorded/" + name + ".sh")
			want, wantErr := os.ReadFile("testdata/recorded/" + name + ".out")
			synctest.Test(t, func(t *testing.T) {
				term := newTerminal(t, nil)
				defer term.shell.Close()
				if err := errors.Join(scriptErr, wantErr, term.fs.WriteFile("/tmp/script", script, 0o644)); err != nil {
					t.Fatal(err)
				}
				if got, _ := term.run("sudo bash /tmp/script"); got != string(want) {
					t.Error(golden.Diff(got, string(want)))
				}
			})
		})
	}
}
