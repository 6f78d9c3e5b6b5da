package shell

import (
	"os"
	"testing"
	"testing/synctest"

	"quorumlab/internal/test/golden"
)

// TestOpenssl holds openssl x509 to what OpenSSL 3.0 said of the same certificate.
func TestOpenssl(t *testing.T) {
	certificate, err := os.ReadFile("testdata/openssl/m1.crt")
	if err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile("testdata/openssl/recorded.txt")
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		term := newTerminal(t, nil)
		defer term.shell.Close()
		if err := term.fs.WriteFile("/home/learner/m1.crt", certificate, 0o644); err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, ask := range []string{"-text", "-dates -subject -issuer -serial", "-ext subjectAltName", "-fingerprint -sha256"} {
			text, _ := term.run("openssl x509 -in m1.crt -noout " + ask)
			got += text
		}
		if got != string(want) {
			t.Error(golden.Diff(got, string(want)))
		}
	})
}
