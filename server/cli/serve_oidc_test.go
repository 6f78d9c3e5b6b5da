package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOIDCFlags(t *testing.T) {
	dir := t.TempDir()
	file := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	const issuer = "https://login.example.edu"
	t.Setenv(oidcSecretVariable, "")
	for want, options := range map[string]oidcOptions{
		"require --oidc-issuer":      {clientID: "id"},
		"requires --oidc-client-id":  {issuer: issuer},
		"must use https":             {issuer: "http://login.example.edu", clientID: "id"},
		oidcSecretVariable:           {issuer: issuer, clientID: "id"},
		"as one line":                {issuer: issuer, clientID: "id", secretFile: file("two", "a\nb\n")},
		"--oidc-client-secret-file:": {issuer: issuer, clientID: "id", secretFile: filepath.Join(dir, "none")},
		"save it as UTF-8":           {issuer: issuer, clientID: "id", secretFile: file("latin", "cl\xe9")},
		"larger than 64 KiB":         {issuer: issuer, clientID: "id", secretFile: file("large", strings.Repeat("x", 1<<17))},
		"--oidc-instructor":          {issuer: issuer, clientID: "id", instructors: []string{"example.edu"}},
	} {
		if _, err := options.provider(true); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
	t.Setenv("CREDENTIALS_DIRECTORY", dir)
	credited := oidcOptions{issuer: issuer, clientID: "id"}
	file(oidcCredential, "\n") // the unit's default
	if _, err := credited.provider(true); err == nil || !strings.Contains(err.Error(), "/etc/quorumlab/oidc-secret") {
		t.Errorf("want an error that names the file, got %v", err)
	}
	file(oidcCredential, "from systemd\n")
	if p, err := credited.provider(true); err != nil || p.ClientSecret != "from systemd" {
		t.Errorf("want the credential, got %v", err)
	}
	unit, err := os.ReadFile("../cmd/release/quorumlab.service")
	if want := "\nLoadCredential=" + oidcCredential + ":/etc/quorumlab/oidc-secret\n"; !strings.Contains(string(unit), want) {
		t.Errorf("quorumlab.service lacks %q: %v", want, err)
	}
	t.Setenv(oidcSecretVariable, "from the environment")
	for want, path := range map[string]string{
		"from the environment": "",
		"from a file":          file("one", "\ufefffrom a file\r\n"),
		"16":                   file("wide", "\xff\xfe1\x006\x00"),
	} {
		options := oidcOptions{issuer: issuer, clientID: "id", secretFile: path}
		if p, err := options.provider(true); err != nil || p.ClientSecret != want {
			t.Errorf("want the secret %q, got %v", want, err)
		}
	}
}
