package shell

//lint:file-ignore ST1005 openssl's own words

import (
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"strings"

	"quorumlab/lab/network/pki"
)

// attributes are the parts of names.
var attributes = map[string]asn1.ObjectIdentifier{
	"CN": {2, 5, 4, 3}, "C": {2, 5, 4, 6}, "L": {2, 5, 4, 7}, "ST": {2, 5, 4, 8}, "O": {2, 5, 4, 10}, "OU": {2, 5, 4, 11}, "emailAddress": {1, 2, 840, 113549, 1, 9, 1},
}

var shortAttributes = map[string]string{
	"commonName": "CN", "countryName": "C", "localityName": "L", "stateOrProvinceName": "ST",
	"organizationName": "O", "organizationalUnitName": "OU",
}

// subject reads /CN=jane/O=dev, in this order.
func subject(p *Process, text string) ([]byte, error) {
	if !strings.HasPrefix(text, "/") {
		return nil, fmt.Errorf("subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '%s'", text)
	}
	var all pkix.RDNSequence
	for text = strings.TrimSuffix(text[1:], "/"); text != ""; {
		var part string
		part, text, _ = strings.Cut(text, "/")
		name, value, ok := strings.Cut(part, "=")
		name = cmp.Or(shortAttributes[name], name)
		switch {
		case !ok:
			return nil, fmt.Errorf("Missing '=' after RDN type string '%s' in subject name string", part)
		case attributes[name] == nil:
			fmt.Fprintf(p.Stderr, "req warning: Skipping unknown subject name attribute \"%s\"\n", name)
		case value == "":
			fmt.Fprintf(p.Stderr, "req warning: No value provided for subject name attribute \"%s\", skipped\n", name)
		default:
			all = append(all, pkix.RelativeDistinguishedNameSET{{Type: attributes[name], Value: value}})
		}
	}
	return asn1.Marshal(all)
}

// configuredSubject returns the subject that a configuration file gives, in the form of -subj. It is empty if
// openssl would prompt for it.
func configuredSubject(config pki.OpenSSLConfig, section string, batch bool) (name string) {
	prompts := config.Get(section, "prompt") != "no"
	for _, s := range config[config.Get(section, "distinguished_name")] {
		field, isDefault := strings.CutSuffix(s.Name[strings.IndexByte(s.Name, '.')+1:], "_default")
		if !prompts || batch && isDefault {
			name += "/" + field + "=" + s.Value
		}
	}
	return name
}

// opensslReq is openssl req. It creates or shows a certificate request or, with -x509, creates a certificate.
func opensslReq(p *Process, args []string) int {
	o, _, err := dashed(args, "new nodes noenc noout text subject verify x509 pubkey batch utf8 sha256 sha384 sha512",
		"key keyout in out outform subj newkey pkeyopt days addext config section extensions reqexts set_serial CA CAkey "+
			"copy_extensions passin passout")
	if err != nil {
		return opensslMisuse(p, "req", err)
	}
	opensslIgnores(p, o, "passin passout")
	config := readOpensslConfig(p, cmp.Or(o["config"], p.Getenv("OPENSSL_CONF")))
	if config == nil {
		return 1
	}
	section, signs := cmp.Or(o["section"], "req"), o["x509"]+o["CA"] != ""
	var r *x509.CertificateRequest
	var key crypto.Signer
	if o["new"]+o["newkey"] == "" && (!signs || o["in"] != "") {
		r = request(p, "req", o["in"])
	} else {
		r, key = newRequest(p, o, config, section)
	}
	switch {
	case r == nil:
		return 1
	case signs:
		return signRequest(p, o, r, key, config, cmp.Or(o["extensions"], config.Get(section, "x509_extensions")))
	case key == nil:
		return showRequest(p, r, args, o)
	}
	// As in OpenSSL 3.2 and later, -extensions also applies to a request.
	section = cmp.Or(o["reqexts"], o["extensions"], config.Get(section, "req_extensions"))
	list, ok := addExtensions(p, nil, pki.ExtensionContext{Config: config, Key: r.PublicKey}, section, o["addext"])
	if !ok {
		return 1
	}
	r.ExtraExtensions, r.SignatureAlgorithm = pki.WithoutEmptyExtensions(list), x509.ECDSAWithSHA256
	if _, isRSA := key.(*rsa.PrivateKey); isRSA {
		r.SignatureAlgorithm = x509.SHA256WithRSA
	}
	r.SignatureAlgorithm += x509.SignatureAlgorithm(digestOf(o) - crypto.SHA256)
	der, err := x509.CreateCertificateRequest(rand.Reader, r, key)
	if err == nil {
		r, err = x509.ParseCertificateRequest(der)
	}
	if err != nil {
		return p.Fail("%v", err)
	}
	return showRequest(p, r, args, o)
}

// newRequest returns an unsigned request and its key. It reports errors and then returns nil.
func newRequest(p *Process, o map[string]string, config pki.OpenSSLConfig, section string) (*x509.CertificateRequest, crypto.Signer) {
	given := cmp.Or(o["subj"], configuredSubject(config, section, o["batch"] != ""))
	if given == "" {
		p.notSimulated(`the prompts of req: add -subj "/CN=NAME/O=GROUP", or set prompt = no in the -config file`)
		return nil, nil
	}
	name, err := subject(p, given)
	if err != nil {
		fmt.Fprintln(p.Stderr, "req:", err)
		return nil, nil
	}
	key := requestKey(p, o, func(name string) string { return config.Get(section, name) })
	if key == nil {
		return nil, nil
	}
	return &x509.CertificateRequest{RawSubject: name, PublicKey: key.Public()}, key
}

// requestKey reads -key, or generates a key and saves it. It reports errors and then returns nil.
func requestKey(p *Process, o map[string]string, setting func(name string) string) crypto.Signer {
	if o["key"] != "" {
		return readKey(p, o["key"])
	}
	algorithm, size, _ := strings.Cut(cmp.Or(o["newkey"], "rsa"), ":")
	key, err := generateKey(algorithm, cmp.Or(size, keySize(p, o), setting("default_bits"), "2048"))
	if err != nil {
		p.Fail("%v", err)
		return nil
	}
	if o["nodes"]+o["noenc"] == "" && setting("encrypt_key") != "no" {
		p.Notice("the key is written as with -noenc: the lab does not simulate pass phrases")
	}
	if writeKey(p, cmp.Or(o["keyout"], setting("default_keyfile"), "privkey.pem"), key) != 0 {
		return nil
	}
	fmt.Fprintln(p.Stderr, "-----")
	return key
}

// request reads what somebody wants signed.
func request(p *Process, verb, name string) *x509.CertificateRequest {
	if name == "" {
		name = "-"
	}
	r, done, err := p.input(name)
	if err != nil {
		fmt.Fprintf(p.Stderr, "Can't open \"%s\" for reading, No such file or directory\nUnable to load X509 request\n", name)
		return nil
	}
	defer done()
	if block, _ := pem.Decode(p.slurp(r)); block != nil {
		if r, err := x509.ParseCertificateRequest(block.Bytes); err == nil {
			return r
		}
	}
	fmt.Fprintln(p.Stderr, "Unable to load X509 request")
	return nil
}

func showRequest(p *Process, r *x509.CertificateRequest, args []string, o map[string]string) int {
	if o["verify"] != "" {
		if r.CheckSignature() != nil {
			fmt.Fprintln(p.Stderr, "Certificate request self-signature verify failure")
			return 1
		}
		fmt.Fprintln(p.Stderr, "Certificate request self-signature verify OK")
	}
	for _, arg := range args {
		switch arg {
		case "-text":
			var b textOf
			b.line(0, "Certificate Request:\n    Data:\n        Version: %d (0x%x)\n        Subject: %s", r.Version+1, r.Version, distinguished(r.Subject))
			b.key(r.PublicKey, r.PublicKeyAlgorithm)
			b.line(8, "Attributes:\n            (none)\n            Requested Extensions:")
			b.WriteString(extensions(r.Extensions, 16, ""))
			b.signature(r.SignatureAlgorithm, r.Signature)
			fmt.Fprint(p.Stdout, b.String())
		case "-pubkey":
			writePEM(p, "", "PUBLIC KEY", r.RawSubjectPublicKeyInfo, 0)
		case "-subject":
			fmt.Fprintln(p.Stdout, "subject="+distinguished(r.Subject))
		}
	}
	if o["noout"] != "" {
		return 0
	}
	return writeEncoded(p, o, "CERTIFICATE REQUEST", r.Raw, 0o644)
}
