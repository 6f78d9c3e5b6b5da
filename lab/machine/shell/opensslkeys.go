package shell

//lint:file-ignore ST1005 openssl's own words

import (
	"cmp"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"quorumlab/lab/network/pki"
)

// opensslGenrsa is openssl genrsa [-out FILE] [BITS].
func opensslGenrsa(p *Process, args []string) int {
	o, rest, err := dashed(args, "traditional aes128 aes256 des3", "out passout")
	bits := 2048
	if err == nil && len(rest) > 0 {
		if bits, err = strconv.Atoi(rest[0]); err != nil {
			err = fmt.Errorf("Can't parse \"%s\" as a number", rest[0])
		} else if len(rest) > 1 {
			err = fmt.Errorf("Extra arguments given.")
		}
	}
	if err != nil {
		return opensslMisuse(p, "genrsa", err)
	}
	opensslIgnores(p, o, "aes128 aes256 des3 passout")
	key := newKey(bits)
	if key == nil {
		return p.Fail("the lab generates only keys of 2048, 3072 or 4096 bits")
	}
	if o["traditional"] != "" {
		return writePEM(p, o["out"], "RSA PRIVATE KEY", x509.MarshalPKCS1PrivateKey(key), 0o600)
	}
	return writeKey(p, o["out"], key)
}

func writeKey(p *Process, name string, key crypto.Signer) int {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return p.Fail("%v", err)
	}
	return writePEM(p, name, "PRIVATE KEY", der, 0o600)
}

// writePEM writes a file, or to the output if it has no name.
func writePEM(p *Process, name, kind string, der []byte, mode fs.FileMode) int {
	text := pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
	return writeOutput(p, name, text, mode)
}

// writeOutput writes to a file, or to standard output if name is empty.
func writeOutput(p *Process, name string, text []byte, mode fs.FileMode) int {
	if name == "" || name == "-" {
		_, _ = p.Stdout.Write(text)
		return 0
	}
	if err := p.FS.WriteFile(p.Path(name), text, mode); err != nil {
		return p.fileFail(name, err)
	}
	return 0
}

// printModulus tells which key of a pair belongs to which certificate.
func printModulus(p *Process, key crypto.PublicKey) {
	if public, ok := key.(*rsa.PublicKey); ok {
		fmt.Fprintf(p.Stdout, "Modulus=%X\n", public.N)
	} else {
		fmt.Fprintln(p.Stdout, "Modulus=No modulus for this public key type")
	}
}

// generateKey creates an RSA key of a number of bits, or an EC key on a named curve.
func generateKey(algorithm, size string) (crypto.Signer, error) {
	switch strings.ToLower(algorithm) + ":" + size {
	case "rsa:2048", "rsa:3072", "rsa:4096":
		bits, _ := strconv.Atoi(size)
		return newKey(bits), nil
	case "ec:prime256v1", "ec:secp256r1", "ec:P-256":
		return ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	case "ec:secp384r1", "ec:P-384":
		return ecdsa.GenerateKey(elliptic.P384(), rand.Reader)
	}
	return nil, errors.New("the lab generates RSA keys of 2048, 3072 and 4096 bits, and EC keys on P-256 and P-384")
}

// keySize returns the bits or the curve that -pkeyopt selects, or "".
func keySize(p *Process, o map[string]string) (size string) {
	for _, option := range strings.Fields(o["pkeyopt"]) {
		if name, value, _ := strings.Cut(option, ":"); name == "rsa_keygen_bits" || name == "ec_paramgen_curve" {
			size = value
		} else {
			p.notSimulated("-pkeyopt " + name)
		}
	}
	return size
}

// opensslGenpkey is openssl genpkey -algorithm NAME, and openssl ecparam -genkey -name CURVE.
func opensslGenpkey(p *Process, verb string, args []string) int {
	o, _, err := dashed(args, "genkey noout quiet", "algorithm pkeyopt name out")
	if err != nil {
		return opensslMisuse(p, verb, err)
	}
	if verb == "ecparam" {
		if o["algorithm"] = "ec"; o["genkey"] == "" {
			p.notSimulated("ecparam without -genkey")
			return 1
		}
	}
	key, err := generateKey(o["algorithm"], cmp.Or(o["name"], keySize(p, o), "2048"))
	if err != nil {
		return p.Fail("%v", err)
	}
	return writeKey(p, o["out"], key)
}

// readPEM returns the first block of a file, or of standard input, whose type ends in kind. It reports errors.
func readPEM(p *Process, name, kind string) []byte {
	r, done, err := p.input(cmp.Or(name, "-"))
	if err != nil {
		fmt.Fprintf(p.Stderr, "Could not open file or uri for loading %s from %s\n", kind, name)
		return nil
	}
	defer done()
	for block, rest := pem.Decode(p.slurp(r)); block != nil; block, rest = pem.Decode(rest) {
		if strings.HasSuffix(block.Type, strings.ToUpper(kind)) {
			return block.Bytes
		}
	}
	fmt.Fprintf(p.Stderr, "Could not read %s from %s\n", kind, cmp.Or(name, "<stdin>"))
	return nil
}

// readKey reads a private key. It reports errors and then returns nil.
func readKey(p *Process, name string) crypto.Signer {
	der := readPEM(p, name, "private key")
	key, err := pki.ParseKey(der)
	if err != nil && der != nil {
		fmt.Fprintf(p.Stderr, "Could not read private key from %s\n", name)
	}
	return key
}

// opensslKey is openssl rsa, ec and pkey, which inspect and convert keys.
func opensslKey(p *Process, verb string, args []string) int {
	o, _, err := dashed(args, "noout modulus pubin pubout check", "in out outform")
	if err != nil {
		return opensslMisuse(p, verb, err)
	}
	var private crypto.Signer
	var public crypto.PublicKey
	if o["pubin"] != "" {
		public, _ = x509.ParsePKIXPublicKey(readPEM(p, o["in"], "public key"))
	} else if private = readKey(p, o["in"]); private != nil {
		public = private.Public()
	}
	if public == nil {
		return 1
	}
	if o["modulus"] != "" {
		printModulus(p, public)
	}
	if o["check"] != "" {
		fmt.Fprintln(p.Stdout, "RSA key ok")
	}
	if o["noout"] != "" {
		return 0
	}
	if verb != "pkey" {
		fmt.Fprintf(p.Stderr, "writing %s key\n", strings.ToUpper(verb))
	}
	kind, mode := "PUBLIC KEY", fs.FileMode(0o644)
	der, err := x509.MarshalPKIXPublicKey(public)
	if private != nil && o["pubout"] == "" {
		kind, mode = "PRIVATE KEY", 0o600
		der, err = x509.MarshalPKCS8PrivateKey(private)
	}
	if err != nil {
		return p.Fail("%v", err)
	}
	return writeEncoded(p, o, kind, der, mode)
}

// writeEncoded writes to -out in the format of -outform.
func writeEncoded(p *Process, o map[string]string, kind string, der []byte, mode fs.FileMode) int {
	if strings.EqualFold(o["outform"], "der") {
		return writeOutput(p, o["out"], der, mode)
	}
	return writePEM(p, o["out"], kind, der, mode)
}
