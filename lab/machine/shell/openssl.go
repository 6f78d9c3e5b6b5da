package shell

//lint:file-ignore ST1005 openssl's own words

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/network/pki"
)

// opensslUtility is openssl with the commands that people need for certificates.
func opensslUtility(p *Process) int {
	verb := ""
	if len(p.Args) > 1 {
		verb = p.Args[1]
	}
	switch verb {
	case "x509":
		return opensslX509(p, p.Args[2:])
	case "req":
		return opensslReq(p, p.Args[2:])
	case "genpkey", "ecparam":
		return opensslGenpkey(p, verb, p.Args[2:])
	case "rsa", "ec", "pkey":
		return opensslKey(p, verb, p.Args[2:])
	case "genrsa":
		return opensslGenrsa(p, p.Args[2:])
	case "verify":
		return opensslVerify(p, p.Args[2:])
	case "rand":
		return opensslRand(p, p.Args[2:])
	case "version":
		fmt.Fprintln(p.Stdout, "OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)")
		return 0
	case "dgst":
		return opensslDigest(p, p.Args[2:])
	case "sha256", "sha1", "md5":
		return opensslDigest(p, append([]string{"-" + verb}, p.Args[2:]...))
	case "s_client":
		return opensslClient(p, p.Args[2:])
	}
	return p.Fail("the lab simulates only genrsa, genpkey, ecparam, rsa, ec, pkey, req, x509, verify, s_client, dgst, rand and version")
}

// dashed reads openssl's options, which have one dash each: valued ones take a
// value. What is left over are files.
func dashed(args []string, plain, valued string) (o map[string]string, rest []string, err error) {
	o = map[string]string{}
	for i := 0; i < len(args); i++ {
		name, isOption := strings.CutPrefix(args[i], "-")
		name = strings.TrimPrefix(name, "-")
		switch {
		case !isOption:
			rest = append(rest, args[i])
		case strings.Contains(" "+plain+" ", " "+name+" "):
			o[name] = "yes"
		case !strings.Contains(" "+valued+" ", " "+name+" "):
			return nil, nil, fmt.Errorf("Unknown option: -%s", name)
		case i+1 == len(args):
			return nil, nil, fmt.Errorf("Option -%s needs a value", name)
		case name == "addext" || name == "pkeyopt": // repeatable: one line each
			i++
			o[name] += args[i] + "\n"
		default:
			i++
			o[name] = args[i]
		}
	}
	return o, rest, nil
}

// opensslIgnores prints a notice for each of the listed options that was given.
func opensslIgnores(p *Process, o map[string]string, names string) {
	for _, name := range strings.Fields(names) {
		if o[name] != "" {
			p.Notice("the lab does not simulate openssl's -" + name + "; it has no effect")
		}
	}
}

func opensslX509(p *Process, args []string) int {
	o, _, err := dashed(args, "noout text dates enddate startdate subject issuer serial fingerprint sha256 sha384 sha512 sha1 pubkey modulus email hash subject_hash purpose req CAcreateserial",
		"in CA CAkey key signkey days CAserial set_serial extfile extensions inform outform out checkend ext nameopt certopt dateopt copy_extensions passin")
	if err != nil {
		return opensslMisuse(p, "x509", err)
	}
	opensslIgnores(p, o, "email hash subject_hash purpose nameopt certopt dateopt passin")
	if o["req"] != "" {
		return opensslSign(p, o)
	}
	if o["CA"]+o["signkey"]+o["key"]+o["extfile"] != "" {
		p.notSimulated("signing without -req")
		return 1
	}
	name := o["in"]
	if name == "" {
		name = "-"
	}
	list, err := certificates(p, name)
	if err != nil {
		fmt.Fprintf(p.Stderr, "Could not open file or uri for loading certificate from %s: %s\n", name, files.Reason(err))
		return 1
	}
	if len(list) == 0 {
		fmt.Fprintf(p.Stderr, "Could not read certificate from %s\nUnable to load certificate\n", strings.Replace(name, "-", "<stdin>", oneIf(name == "-")))
		return 1
	}
	c := list[0]
	for _, arg := range args { // each is answered in its turn
		switch what := strings.TrimLeft(arg, "-"); what {
		case "text":
			fmt.Fprint(p.Stdout, certificateText(c))
		case "dates", "startdate", "enddate":
			if what != "enddate" {
				fmt.Fprintln(p.Stdout, "notBefore="+opensslTime(c.NotBefore))
			}
			if what != "startdate" {
				fmt.Fprintln(p.Stdout, "notAfter="+opensslTime(c.NotAfter))
			}
		case "subject":
			fmt.Fprintln(p.Stdout, "subject="+distinguished(c.Subject))
		case "issuer":
			fmt.Fprintln(p.Stdout, "issuer="+distinguished(c.Issuer))
		case "serial":
			fmt.Fprintf(p.Stdout, "serial=%X\n", c.SerialNumber.Bytes())
		case "fingerprint":
			kind, sum := "sha1", fmt.Sprintf("%X", sha1.Sum(c.Raw))
			if o["sha256"] != "" {
				kind, sum = "sha256", fmt.Sprintf("%X", sha256.Sum256(c.Raw))
			}
			fmt.Fprintf(p.Stdout, "%s Fingerprint=%s\n", kind, colons(sum, ":", 100)[0])
		case "modulus":
			printModulus(p, c.PublicKey)
		case "pubkey":
			_ = pem.Encode(p.Stdout, &pem.Block{Type: "PUBLIC KEY", Bytes: c.RawSubjectPublicKeyInfo})
		case "ext":
			fmt.Fprint(p.Stdout, extensions(c.Extensions, 0, o["ext"]))
		}
	}
	code := 0
	if within, ok := o["checkend"]; ok {
		n, err := strconv.Atoi(within)
		if err != nil {
			return opensslMisuse(p, "x509", fmt.Errorf("Can't parse \"%s\" as a number", within))
		}
		if code = oneIf(p.Now().Add(time.Duration(n) * time.Second).After(c.NotAfter)); code == 0 {
			fmt.Fprintln(p.Stdout, "Certificate will not expire")
		} else {
			fmt.Fprintln(p.Stdout, "Certificate will expire")
		}
	}
	if o["noout"] != "" {
		return code
	}
	return max(code, writeEncoded(p, o, "CERTIFICATE", c.Raw, 0o644))
}

func opensslMisuse(p *Process, verb string, err error) int {
	fmt.Fprintf(p.Stderr, "%s: %v\n%s: Use -help for summary.\n", verb, err, verb)
	return 1
}

// certificates reads all certificates of a file.
func certificates(p *Process, name string) (list []*x509.Certificate, err error) {
	r, done, err := p.input(name)
	if err != nil {
		return nil, err
	}
	defer done()
	data := p.slurp(r)
	if c, err := x509.ParseCertificate(data); err == nil { // DER
		return []*x509.Certificate{c}, nil
	}
	for {
		var block *pem.Block
		if block, data = pem.Decode(data); block == nil {
			return list, nil
		}
		if c, err := x509.ParseCertificate(block.Bytes); err == nil && block.Type == "CERTIFICATE" {
			list = append(list, c)
		}
	}
}

func opensslTime(t time.Time) string { return t.UTC().Format("Jan _2 15:04:05 2006 GMT") }

// distinguished writes a name as O = etcd, CN = m1.
func distinguished(name pkix.Name) string {
	var parts []string
	for _, one := range name.Names {
		key := one.Type.String()
		for short, id := range attributes {
			if id.Equal(one.Type) {
				key = short
			}
		}
		parts = append(parts, fmt.Sprintf("%s = %v", key, one.Value))
	}
	return strings.Join(parts, ", ")
}

// colons writes hexadecimal digits in pairs, so many to a line.
func colons(hex, between string, most int) (lines []string) {
	var line []string
	for i := 0; i < len(hex); i += 2 {
		line = append(line, hex[i:i+2])
	}
	for ; len(line) > most; line = line[most:] {
		lines = append(lines, strings.Join(line[:most], between)+between)
	}
	return append(lines, strings.Join(line, between))
}

// textOf is what -text writes.
type textOf struct{ strings.Builder }

func (b *textOf) line(depth int, format string, args ...any) {
	b.WriteString(strings.Repeat(" ", depth))
	fmt.Fprintf(b, format+"\n", args...)
}

func (b *textOf) key(key any, algorithm x509.PublicKeyAlgorithm) {
	b.line(8, "Subject Public Key Info:")
	rows := func(hex string) {
		for _, row := range colons(strings.Repeat("0", len(hex)%2)+hex, ":", 15) {
			b.line(20, "%s", row)
		}
	}
	switch key := key.(type) {
	case *ecdsa.PublicKey:
		b.line(12, "Public Key Algorithm: id-ecPublicKey\n                Public-Key: (%d bit)\n                pub:", key.Curve.Params().BitSize)
		point, _ := key.Bytes() // of a curve that x509 has read
		rows(fmt.Sprintf("%x", point))
		curve := key.Curve.Params()
		b.line(16, "ASN1 OID: %s", strings.Replace(fmt.Sprintf("secp%dr1", curve.BitSize), "secp256r1", "prime256v1", 1))
		b.line(16, "NIST CURVE: %s", curve.Name)
	case *rsa.PublicKey:
		b.line(12, "Public Key Algorithm: rsaEncryption\n                Public-Key: (%d bit)\n                Modulus:", key.N.BitLen())
		rows("00" + key.N.Text(16))
		b.line(16, "Exponent: %d (0x%x)", key.E, key.E)
	default:
		b.line(12, "Public Key Algorithm: %v", algorithm)
	}
}

var algorithms = map[x509.SignatureAlgorithm]string{
	x509.ECDSAWithSHA256: "ecdsa-with-SHA256", x509.SHA256WithRSA: "sha256WithRSAEncryption",
	x509.ECDSAWithSHA384: "ecdsa-with-SHA384", x509.SHA384WithRSA: "sha384WithRSAEncryption",
	x509.ECDSAWithSHA512: "ecdsa-with-SHA512", x509.SHA512WithRSA: "sha512WithRSAEncryption",
	x509.PureEd25519: "ED25519",
}

func (b *textOf) signature(algorithm x509.SignatureAlgorithm, signature []byte) {
	b.line(4, "Signature Algorithm: %s\n    Signature Value:", algorithms[algorithm])
	for _, row := range colons(fmt.Sprintf("%x", signature), ":", 18) {
		b.line(8, "%s", row)
	}
}

// certificateText is x509 -text.
func certificateText(c *x509.Certificate) string {
	var b textOf
	b.line(0, "Certificate:\n    Data:\n        Version: %d (0x%x)", c.Version, c.Version-1)
	if c.SerialNumber.IsInt64() {
		b.line(8, "Serial Number: %d (0x%x)", c.SerialNumber, c.SerialNumber)
	} else {
		digits := c.SerialNumber.Text(16)
		b.line(8, "Serial Number:\n            %s", colons(strings.Repeat("0", len(digits)%2)+digits, ":", 100)[0])
	}
	b.line(8, "Signature Algorithm: %s", algorithms[c.SignatureAlgorithm])
	b.line(8, "Issuer: %s", distinguished(c.Issuer))
	b.line(8, "Validity\n            Not Before: %s\n            Not After : %s", opensslTime(c.NotBefore), opensslTime(c.NotAfter))
	b.line(8, "Subject: %s", distinguished(c.Subject))
	b.key(c.PublicKey, c.PublicKeyAlgorithm)
	if text := extensions(c.Extensions, 12, ""); text != "" {
		b.line(8, "X509v3 extensions:")
		b.WriteString(text)
	}
	b.signature(c.SignatureAlgorithm, c.Signature)
	return b.String()
}

// extensions writes those of a certificate in their order, or only those named.
func extensions(list []pkix.Extension, depth int, only string) string {
	var b strings.Builder
	for _, e := range list {
		title, name, text := pki.DescribeExtension(e)
		if only != "" && !slices.Contains(strings.Split(only, ","), name) {
			continue
		}
		critical := map[bool]string{true: " critical", false: " "}[e.Critical]
		fmt.Fprintf(&b, "%*s%s:%s\n%*s%s\n", depth, "", title, critical, depth+4, "", text)
	}
	return b.String()
}

// opensslVerify is openssl verify -CAfile CA FILE...
func opensslVerify(p *Process, args []string) int {
	o, names, err := dashed(args, "verbose partial_chain no-CApath no-CAfile x509_strict", "CAfile untrusted purpose attime CApath verify_ip verify_hostname")
	if err != nil {
		return opensslMisuse(p, "verify", err)
	}
	opensslIgnores(p, o, "CApath x509_strict")
	now := p.Now()
	if seconds, err := strconv.ParseInt(o["attime"], 10, 64); err == nil {
		now = time.Unix(seconds, 0)
	}
	usage := map[string]x509.ExtKeyUsage{"sslserver": x509.ExtKeyUsageServerAuth, "sslclient": x509.ExtKeyUsageClientAuth}
	roots, ok := certificatePool(p, o["CAfile"])
	between, alsoOK := certificatePool(p, o["untrusted"])
	if !ok || !alsoOK {
		return 1
	}
	code := 0
	for _, name := range names {
		list, err := certificates(p, name)
		if err != nil || len(list) == 0 {
			fmt.Fprintf(p.Stderr, "Could not open file or uri for loading certificate file from %s\nUnable to load certificate file\n", name)
			code = 2
			continue
		}
		c := list[0]
		number, reason, depth := verifyCertificate(c, x509.VerifyOptions{
			Roots: roots, Intermediates: between, CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{usage[o["purpose"]]},
			DNSName: cmp.Or(o["verify_ip"], o["verify_hostname"]),
		})
		if number == 0 {
			fmt.Fprintf(p.Stdout, "%s: OK\n", name)
			continue
		}
		fmt.Fprintf(p.Stderr, "%s\nerror %d at %d depth lookup: %s\nerror %s: verification failed\n", distinguished(c.Subject), number, depth, reason, name)
		code = 2
	}
	return code
}

// certificatePool reads a file of certificates, or returns an empty pool without a name. It reports a failure.
func certificatePool(p *Process, name string) (pool *x509.CertPool, ok bool) {
	if pool = x509.NewCertPool(); name == "" {
		return pool, true
	}
	list, err := certificates(p, name)
	if err != nil || len(list) == 0 {
		fmt.Fprintf(p.Stderr, "Could not open file or uri for loading certs of %s\n", name)
		return nil, false
	}
	for _, c := range list {
		pool.AddCert(c)
	}
	return pool, true
}

const unknownIssuer = 20

// verifyCertificate returns OpenSSL's number and text for the result, which is 0 for a valid certificate.
func verifyCertificate(c *x509.Certificate, options x509.VerifyOptions) (number int, reason string, depth int) {
	_, err := c.Verify(options)
	switch wrong := err.(type) {
	case nil:
		return 0, "ok", 0
	case x509.HostnameError:
		if net.ParseIP(options.DNSName) != nil {
			return 64, "IP address mismatch", 0
		}
		return 62, "hostname mismatch", 0
	case x509.CertificateInvalidError:
		switch {
		case wrong.Reason == x509.IncompatibleUsage:
			return 26, "unsuitable certificate purpose", 0
		case wrong.Reason == x509.Expired && options.CurrentTime.Before(wrong.Cert.NotBefore):
			return 9, "certificate is not yet valid", oneIf(wrong.Cert != c)
		case wrong.Reason == x509.Expired:
			return 10, "certificate has expired", oneIf(wrong.Cert != c)
		}
	}
	if bytes.Equal(c.RawIssuer, c.RawSubject) && c.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil {
		return 18, "self-signed certificate", 0
	}
	return unknownIssuer, "unable to get local issuer certificate", 0
}

// opensslRand is openssl rand [-hex | -base64] BYTES.
func opensslRand(p *Process, args []string) int {
	o, rest, err := dashed(args, "hex base64", "out")
	n := 0
	if err == nil && len(rest) == 1 {
		n, err = strconv.Atoi(rest[0])
	}
	if err != nil || n < 1 || n > MaxValueBytes {
		return opensslMisuse(p, "rand", fmt.Errorf("missing number of bytes; for example: openssl rand -base64 32"))
	}
	data := make([]byte, n)
	_, _ = rand.Read(data)
	switch {
	case o["hex"] != "":
		data = fmt.Appendf(nil, "%x\n", data)
	case o["base64"] != "":
		var b strings.Builder
		writeWrapped(&b, base64.StdEncoding.EncodeToString(data), 64)
		data = []byte(b.String())
	}
	return writeOutput(p, o["out"], data, 0o600)
}

// opensslDigest is openssl dgst [-sha256 | -sha1 | -md5] [-hex | -binary] [FILE]...
func opensslDigest(p *Process, args []string) int {
	o, names, err := dashed(args, "sha256 sha1 md5 hex binary", "")
	if err != nil {
		return opensslMisuse(p, "dgst", err)
	}
	title, algorithm := "SHA2-256", crypto.SHA256
	if o["sha1"] != "" {
		title, algorithm = "SHA1", crypto.SHA1
	} else if o["md5"] != "" {
		title, algorithm = "MD5", crypto.MD5
	}
	return p.eachInput(names, func(name string, r io.Reader) {
		h := algorithm.New()
		h.Write(p.slurp(r))
		if name == "-" {
			name = "stdin"
		}
		if o["binary"] != "" {
			_, _ = p.Stdout.Write(h.Sum(nil))
		} else {
			fmt.Fprintf(p.Stdout, "%s(%s)= %x\n", title, name, h.Sum(nil))
		}
	})
}
