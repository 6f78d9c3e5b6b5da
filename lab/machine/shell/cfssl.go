package shell

import (
	"cmp"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/network/pki"
)

// cfsslRequest is cfssl's JSON form of a certificate request.
type cfsslRequest struct {
	CN    string
	Hosts []string
	Key   struct {
		Algo string
		Size int
	}
	Names []map[string]string
	CA    cfsslProfile
}

// cfsslProfile is a signing profile.
type cfsslProfile struct {
	Expiry   string
	Backdate string // how long before now the validity starts
	Usages   []string
}

// cfsslUtility is cfssl gencert, which etcd's documentation uses to create certificates.
func cfsslUtility(p *Process) int {
	o, args, err := ParseOptions(p.Args[1:], "initca", "ca=", "ca-key=", "config=", "profile=", "hostname=", "cn=")
	switch {
	case err != nil:
		return p.Misuse("%v", err)
	case slices.Equal(args, []string{"version"}):
		fmt.Fprintln(p.Stdout, "Version: 1.6.5")
		return 0
	case len(args) != 2 || args[0] != "gencert":
		return p.Fail("the lab simulates only version and gencert [FLAG]... CSRJSON")
	case !o.Has("initca") && (o["ca"] == "" || o["ca-key"] == ""):
		return p.Fail("need a CA certificate and key (provide them with -ca and -ca-key)")
	}
	var r cfsslRequest
	if err := decodeJSONFile(p, args[1], &r); err != nil {
		return p.Fail("%v", err)
	}
	t, err := r.template(p, o)
	if err != nil {
		return p.Fail("%v", err)
	}
	algorithm, size := r.Key.Algo, strconv.Itoa(r.Key.Size)
	if algorithm == "" || algorithm == "ecdsa" {
		algorithm, size = "ec", fmt.Sprint("P-", cmp.Or(r.Key.Size, 256))
	}
	key, err := generateKey(algorithm, size)
	if err != nil {
		return p.Fail("%v", err)
	}
	issuer, signer := t, key
	if !t.IsCA {
		if issuer, signer = readCA(p, o["ca"], o["ca-key"]); signer == nil {
			return 1
		}
	}
	unsigned := &x509.CertificateRequest{RawSubject: t.RawSubject, DNSNames: t.DNSNames, IPAddresses: t.IPAddresses}
	csr, csrErr := x509.CreateCertificateRequest(rand.Reader, unsigned, key)
	cert, certErr := x509.CreateCertificate(rand.Reader, t, issuer, key.Public(), signer)
	private, keyErr := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(csrErr, certErr, keyErr); err != nil {
		return p.Fail("%v", err)
	}
	encode := func(kind string, der []byte) []byte { return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}) }
	fmt.Fprintf(p.Stdout, `{"cert":%q,"csr":%q,"key":%q}`+"\n",
		encode("CERTIFICATE", cert), encode("CERTIFICATE REQUEST", csr), encode("PRIVATE KEY", private))
	return 0
}

// profile returns the signing profile that the flags select. Like cfssl, it falls back to the default profile.
func (r *cfsslRequest) profile(p *Process, o OptionSet) (profile cfsslProfile, err error) {
	if o.Has("initca") {
		return cfsslProfile{cmp.Or(r.CA.Expiry, "43800h"), r.CA.Backdate, []string{"cert sign", "crl sign"}}, nil
	}
	if !o.Has("config") {
		return cfsslProfile{"8760h", "", []string{"signing", "key encipherment", "server auth", "client auth"}}, nil
	}
	var config struct {
		Signing struct {
			Default  cfsslProfile
			Profiles map[string]cfsslProfile
		}
	}
	if err := decodeJSONFile(p, o["config"], &config); err != nil {
		return profile, err
	}
	profile, ok := config.Signing.Profiles[o["profile"]]
	if !ok {
		profile = config.Signing.Default
	}
	if profile.Expiry = cmp.Or(profile.Expiry, config.Signing.Default.Expiry); len(profile.Usages) == 0 {
		err = errors.New("invalid policy: no key usage available")
	}
	return profile, err
}

func (r *cfsslRequest) template(p *Process, o OptionSet) (*x509.Certificate, error) {
	profile, err := r.profile(p, o)
	if err != nil {
		return nil, err
	}
	life, err := time.ParseDuration(profile.Expiry)
	if err != nil {
		return nil, err
	}
	backdate, err := time.ParseDuration(cmp.Or(profile.Backdate, "5m"))
	if err != nil {
		return nil, err
	}
	start := p.Now().Round(time.Minute).Add(-backdate)
	t := &x509.Certificate{NotBefore: start, NotAfter: start.Add(life), IsCA: o.Has("initca"), BasicConstraintsValid: true}
	pki.SetUsages(t, profile.Usages)
	if o["hostname"] != "" {
		r.Hosts = strings.Split(o["hostname"], ",")
	}
	for _, host := range r.Hosts {
		if ip := net.ParseIP(host); ip != nil {
			t.IPAddresses = append(t.IPAddresses, ip)
		} else if host != "" {
			t.DNSNames = append(t.DNSNames, host)
		}
	}
	name := "/"
	for _, part := range append(r.Names, map[string]string{"CN": cmp.Or(o["cn"], r.CN)}) {
		for _, field := range []string{"C", "ST", "L", "O", "OU", "CN"} {
			if part[field] != "" {
				name += field + "=" + part[field] + "/"
			}
		}
	}
	t.RawSubject, err = subject(p, name)
	return t, err
}

// cfssljsonUtility is cfssljson -bare NAME, which saves cfssl's output as NAME.pem, NAME-key.pem and NAME.csr.
func cfssljsonUtility(p *Process) (code int) {
	o, args, err := ParseOptions(p.Args[1:], "bare", "f=")
	if err != nil || !o.Has("bare") {
		return p.Misuse("the lab simulates only -bare [-f FILE] NAME")
	}
	var output struct{ Cert, CSR, Key string }
	if err := decodeJSONFile(p, cmp.Or(o["f"], "-"), &output); err != nil {
		return p.Fail("Failed to parse input: %v", err)
	}
	name := append(args, "cert")[0]
	return max(writeOutput(p, name+".pem", []byte(output.Cert), 0o644),
		writeOutput(p, name+".csr", []byte(output.CSR), 0o644),
		writeOutput(p, name+"-key.pem", []byte(output.Key), 0o600))
}

func decodeJSONFile(p *Process, name string, into any) error {
	r, done, err := p.input(name)
	if err != nil {
		return err
	}
	defer done()
	return json.Unmarshal(p.slurp(r), into)
}
