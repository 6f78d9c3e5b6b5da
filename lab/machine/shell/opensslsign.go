package shell

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"math/big"
	"path"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/network/pki"
)

// readOpensslConfig reads a configuration file, or the system's if name is empty. It reports errors and then
// returns nil.
func readOpensslConfig(p *Process, name string) pki.OpenSSLConfig {
	content := pki.DefaultOpenSSLConfig
	if r, done, err := p.input(cmp.Or(name, "/etc/ssl/openssl.cnf")); err == nil {
		content = string(p.slurp(r))
		done()
	} else if name != "" {
		fmt.Fprintf(p.Stderr, "Can't open %q for reading, %s\n", name, files.Reason(err))
		return nil
	}
	config, err := pki.ParseOpenSSLConfig(content, p.Env)
	if err != nil {
		fmt.Fprintf(p.Stderr, "%s: Error in config file %q, %v\n", p.Args[1], name, err)
	}
	return config
}

// addExtensions adds those of a section, if one is named, and the lines of -addext. It reports errors.
func addExtensions(p *Process, list []pkix.Extension, c pki.ExtensionContext, section, added string) ([]pkix.Extension, bool) {
	settings, exists := c.Config[section]
	if !exists && section != "" {
		fmt.Fprintf(p.Stderr, "Error checking extension section %s\n", section)
		return nil, false
	}
	more, err := pki.ParseOpenSSLConfig(added, p.Env)
	if err != nil {
		fmt.Fprintf(p.Stderr, "Error in -addext, %v\n", err)
		return nil, false
	}
	for _, s := range slices.Concat(settings, more[pki.UnnamedSection]) {
		switch e, err := c.Extension(s); {
		case errors.Is(err, pki.ErrNotSimulated):
			p.notSimulated("the extension " + s.Name)
		case err != nil:
			fmt.Fprintf(p.Stderr, "Error adding extensions: %v\n", err)
			return nil, false
		default:
			list = pki.WithExtension(list, e)
		}
	}
	return list, true
}

func digestOf(o map[string]string) crypto.Hash {
	switch {
	case o["sha512"] != "":
		return crypto.SHA512
	case o["sha384"] != "":
		return crypto.SHA384
	}
	return crypto.SHA256
}

// opensslSign is openssl x509 -req.
func opensslSign(p *Process, o map[string]string) int {
	var config pki.OpenSSLConfig
	section := ""
	if o["extfile"] != "" {
		if config = readOpensslConfig(p, o["extfile"]); config == nil {
			return 1
		}
		section = cmp.Or(o["extensions"], config.Get(pki.UnnamedSection, "extensions"), pki.UnnamedSection)
	} else if o["extensions"] != "" {
		fmt.Fprintln(p.Stderr, "Warning: ignoring -extensions option without -extfile")
	}
	r := request(p, "x509", o["in"])
	if r == nil {
		return 1
	}
	fmt.Fprintf(p.Stderr, "Certificate request self-signature ok\nsubject=%s\n", distinguished(r.Subject))
	return signRequest(p, o, r, nil, config, section)
}

// signRequest writes a certificate with the extensions of a section. It is signed by -CA, or else by key, or else
// by -key.
func signRequest(p *Process, o map[string]string, r *x509.CertificateRequest, key crypto.Signer, config pki.OpenSSLConfig, section string) int {
	days, err := strconv.Atoi(cmp.Or(o["days"], "30"))
	if err != nil {
		return p.Fail("Can't parse %q as a number", o["days"])
	}
	t := pki.ExactTemplate{
		ExtensionContext: pki.ExtensionContext{Config: config, Key: r.PublicKey},
		Subject:          r.RawSubject, NotBefore: p.Now(), NotAfter: p.Now().AddDate(0, 0, days), Hash: digestOf(o),
	}
	switch own := cmp.Or(o["signkey"], o["key"]); {
	case o["CA"] != "":
		t.Issuer, key = readCA(p, o["CA"], cmp.Or(o["CAkey"], o["CA"]))
	case key != nil:
	case own == "":
		fmt.Fprintln(p.Stderr, "We need a private key to sign with")
	default:
		key = readKey(p, own)
	}
	if key == nil {
		return 1
	}
	if strings.HasPrefix(o["copy_extensions"], "copy") {
		t.Extensions = r.Extensions
	}
	var ok bool
	if t.Extensions, ok = addExtensions(p, t.Extensions, t.ExtensionContext, section, o["addext"]); !ok {
		return 1
	}
	if t.Serial, err = nextSerial(p, o); err != nil {
		return p.Fail("%v", err)
	}
	der, err := t.Sign(key)
	if err != nil {
		return p.Fail("%v", err)
	}
	return writeEncoded(p, o, "CERTIFICATE", der, 0o644)
}

// readCA reads a CA's certificate and key. It reports errors and then returns nil.
func readCA(p *Process, certFile, keyFile string) (*x509.Certificate, crypto.Signer) {
	list, err := certificates(p, certFile)
	if err != nil || len(list) == 0 {
		fmt.Fprintf(p.Stderr, "Could not open file or uri for loading CA certificate from %s\n", certFile)
		return nil, nil
	}
	key := readKey(p, keyFile)
	if key == nil {
		return nil, nil
	}
	if public, _ := x509.MarshalPKIXPublicKey(key.Public()); !bytes.Equal(public, list[0].RawSubjectPublicKeyInfo) {
		fmt.Fprintln(p.Stderr, "CA certificate and CA private key do not match")
		return nil, nil
	}
	return list[0], key
}

// nextSerial returns -set_serial, or the next number of the CA's serial file, or a random number.
func nextSerial(p *Process, o map[string]string) (*big.Int, error) {
	if given := o["set_serial"]; given != "" {
		digits, isHex := strings.CutPrefix(given, "0x")
		if serial, ok := new(big.Int).SetString(digits, 10+6*oneIf(isHex)); ok {
			return serial, nil
		}
		return nil, fmt.Errorf("invalid serial number %q", given)
	}
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 158))
	if err != nil || o["CA"] == "" {
		return serial, err
	}
	file := p.Path(cmp.Or(o["CAserial"], strings.TrimSuffix(o["CA"], path.Ext(o["CA"]))+".srl"))
	switch last, err := p.FS.ReadFile(file); {
	case err == nil:
		if _, ok := serial.SetString(strings.TrimSpace(string(last)), 16); !ok {
			return nil, fmt.Errorf("unable to load number from %s", file)
		}
	case o["CAcreateserial"] != "":
	case o["CAserial"] != "":
		return nil, err
	default:
		return serial, nil
	}
	serial.Add(serial, big.NewInt(1))
	return serial, p.FS.WriteFile(file, fmt.Appendf(nil, "%X\n", serial.Bytes()), 0o644)
}
