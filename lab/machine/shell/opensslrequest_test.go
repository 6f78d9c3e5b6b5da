package shell

import (
	"strings"
	"testing"
	"testing/synctest"
)

// TestRequests holds openssl req to what OpenSSL 3.0 said of the same names, and to its refusals.
func TestRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		term := newTerminal(t, nil)
		defer term.shell.Close()
		term.run("openssl genrsa -out jane.key 2048")
		for subject, want := range map[string]string{
			"/CN=jane/":                            "subject=CN = jane\n",
			"/CN=jane/O":                           "req: Missing '=' after RDN type string 'O' in subject name string\n",
			"/CN=jane/X=1":                         "req warning: Skipping unknown subject name attribute \"X\"\nsubject=CN = jane\n",
			"/CN=":                                 "req warning: No value provided for subject name attribute \"CN\", skipped\nsubject=\n",
			"/":                                    "subject=\n",
			"/CN=system:node:node01/O=system:node": "subject=CN = system:node:node01, O = system:node\n",
			"/emailAddress=a@b/CN=x":               "subject=emailAddress = a@b, CN = x\n",
		} {
			if got, _ := term.run("openssl req -new -key jane.key -subj '" + subject + "' -out jane.csr && openssl req -in jane.csr -noout -subject"); got != want {
				t.Errorf("%s: %q, not %q", subject, got, want)
			}
		}
		for line, want := range map[string]string{
			"openssl genrsa -out big.key 8192":                                                  "2048, 3072 or 4096",
			"openssl req -new -key jane.key -out jane.csr":                                      "-subj",
			"openssl req -in jane.key -noout -text":                                             "Unable to load X509 request",
			"openssl x509 -req -in jane.csr -out jane.crt":                                      "We need a private key to sign with",
			"openssl x509 -req -in jane.csr -CA no.crt -CAkey no.key -out jane.crt 2>&1":        "no.crt",
			"echo x > bad.key; openssl req -new -key bad.key -subj /CN=x":                       "Could not read private key from bad.key",
			"openssl x509 -req -in jane.csr -signkey jane.key | openssl x509 -noout -text":      "Public-Key: (2048 bit)",
			"openssl rsa -in jane.key -check -noout && openssl pkey -in jane.key -pubout":       "BEGIN PUBLIC KEY",
			"openssl genrsa -traditional 2048 > old.key; openssl req -new -key old.key -subj /": "BEGIN CERTIFICATE REQUEST",
		} {
			if got, _ := term.run(line); !strings.Contains(got, want) {
				t.Errorf("%s: %q has no %q", line, got, want)
			}
		}
	})
}
