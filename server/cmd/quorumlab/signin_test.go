package main

import (
	"crypto/x509"
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestLTIRegistrationsCanBeAddedChangedAndRemoved(t *testing.T) {
	data := t.TempDir()
	run := func(args string, wanted ...string) string {
		t.Helper()
		out, errs, err := quorumlab(t, "", append([]string{"class", "--data", data, "lti"}, strings.Fields(args)...)...)
		if out += errs; err != nil {
			out = "error: " + err.Error()
		}
		for _, want := range wanted {
			if !strings.Contains(out, want) {
				t.Errorf("%s: want %q in %s", args, want, out)
			}
		}
		return out
	}
	const add = "add --issuer https://a.test --client-id one --auth-url https://a.test/auth --token-url https://a.test/token "
	run("list", "no LMS is registered")
	run("link --url http://lab.example.org", "error: an LMS requires TLS")
	run("link --url https://lab.example.org/etcd/", "https://lab.example.org/etcd/lti/register/")
	before := run("config --url https://lab.example.org", "https://lab.example.org/lti/jwks", "BEGIN PUBLIC KEY", `"kid"`)
	run("rotate-key", "rotated")
	if run("config --url https://lab.example.org") == before {
		t.Error("the key is unchanged")
	}
	run(add, "error:", "key-set-url")
	run(add+"--key-set-url http://a.test/keys", "error: key set URL", "must use https")
	id := strings.Fields(run(add+"--key-set-url https://a.test/keys", `"a.test"`, "set by the first launch"))[0]
	run(add+"--key-set-url https://a.test/keys", "error:", "already registered")
	run("set "+id+" --deployment 1,2 --audience other", `["1" "2"]`)
	run("set "+id+" --remove-deployment 1,2", "error: --remove-deployment")
	run("set " + id + " --remove-deployment 1")
	run("list", `["2"]`, `"other"`, "https://a.test/keys")
	run("remove "+id, "removed")
	run("remove "+id, "error: no registration has the ID")
}

// The container image has no certificate files.
func TestPublicAuthoritiesAreTrustedWithoutSystemCertificates(t *testing.T) {
	if os.Getenv("SSL_CERT_FILE") != os.DevNull { // a process loads them only once
		child := exec.Command(os.Args[0], "-test.run="+t.Name())
		child.Env = append(os.Environ(), "SSL_CERT_FILE="+os.DevNull, "SSL_CERT_DIR="+t.TempDir())
		if out, err := child.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	} else if roots, err := x509.SystemCertPool(); err != nil || roots.Equal(x509.NewCertPool()) {
		t.Errorf("no authority is trusted: %v", err)
	}
}
