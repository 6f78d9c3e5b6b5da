package pki

import (
	"crypto"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"math/big"
	"time"
)

// Load reads an authority from its two files.
func Load(cert, key []byte) (*Authority, error) {
	by, err := Parse(cert)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(key)
	if block == nil {
		return nil, errors.New("the CA key is not a PEM file")
	}
	signs, err := ParseKey(block.Bytes)
	if err != nil {
		return nil, err
	}
	if public, ok := signs.Public().(interface{ Equal(crypto.PublicKey) bool }); !ok || !public.Equal(by.PublicKey) {
		return nil, errors.New("the CA key does not match the CA certificate")
	}
	return &Authority{by, signs}, nil
}

// ParseKey reads a private key as kubeadm writes it, or openssl.
func ParseKey(der []byte) (crypto.Signer, error) {
	key, err := x509.ParseECPrivateKey(der)
	if err == nil {
		return key, nil
	}
	if other, err := x509.ParsePKCS1PrivateKey(der); err == nil {
		return other, nil
	}
	if wrapped, bad := x509.ParsePKCS8PrivateKey(der); bad == nil {
		if key, is := wrapped.(crypto.Signer); is {
			return key, nil
		}
	}
	return nil, err
}

// New makes an authority that signs itself, valid for so long: its certificate and its key.
func (ca *CA) New(now time.Time, life time.Duration) (cert, key []byte, err error) {
	m := &maker{life: map[string]span{"": {now, now.Add(life)}}, serial: now.UnixNano()}
	m.authorityFor(ca.File, ca.subject, "", true)
	return m.pair()
}

// Issue makes a certificate for a node, with a key of its own.
func (a *Authority) Issue(c *Certificate, n Node, more []string, now time.Time, life time.Duration) (cert, key []byte, err error) {
	return a.issue(c.kind(n, more), now, life)
}

// IssueFor makes one for a client that is no part of a node; commas part several organizations.
func (a *Authority) IssueFor(subject, organization string, now time.Time, life time.Duration) (cert, key []byte, err error) {
	return a.issue(kind{subject: subject, organization: organization, usage: clientOnly}, now, life)
}

func (a *Authority) issue(k kind, now time.Time, life time.Duration) (cert, key []byte, err error) {
	m := &maker{life: map[string]span{"": {now, now.Add(life)}}, serial: now.UnixNano()}
	m.leaf(k, a)
	return m.pair()
}

// Renew makes a certificate anew, with a key of its own: for the same subject, names and
// uses, and valid for so long.
func (a *Authority) Renew(old *x509.Certificate, now time.Time, life time.Duration) (cert, key []byte, err error) {
	m := &maker{}
	t := &x509.Certificate{
		SerialNumber: new(big.Int).Add(old.SerialNumber, big.NewInt(1<<32)), Subject: old.Subject,
		NotBefore: now, NotAfter: now.Add(life), BasicConstraintsValid: true,
		KeyUsage: old.KeyUsage, ExtKeyUsage: old.ExtKeyUsage, DNSNames: old.DNSNames, IPAddresses: old.IPAddresses,
	}
	own := m.newKey()
	m.keep("", "CERTIFICATE", m.sign(t, a, own))
	m.keepKey("", own)
	return m.pair()
}

// Account makes the keys that tokens of service accounts are signed with: sa.key and sa.pub.
func Account() (key, public []byte, err error) {
	m := &maker{}
	m.account()
	return m.pair()
}

func (m *maker) account() {
	key := m.newKey()
	m.keepKey("sa.key", key)
	der, err := x509.MarshalPKIXPublicKey(&key.PublicKey)
	if err != nil {
		m.err = errors.Join(m.err, err)
	}
	m.keep("sa.pub", "PUBLIC KEY", der)
}

// pair gives the two files that were made.
func (m *maker) pair() (first, second []byte, err error) {
	if m.err != nil {
		return nil, nil, m.err
	}
	return m.files[0].Data, m.files[1].Data, nil
}

// Parse reads a certificate from its PEM file.
func Parse(text []byte) (*x509.Certificate, error) {
	block, _ := pem.Decode(text)
	if block == nil || block.Type != "CERTIFICATE" {
		return nil, errors.New("not a PEM-encoded certificate")
	}
	return x509.ParseCertificate(block.Bytes)
}

// Pin is what `kubeadm join` knows an authority by: the hash of its public key.
func Pin(cert *x509.Certificate) string {
	sum := sha256.Sum256(cert.RawSubjectPublicKeyInfo)
	return "sha256:" + hex.EncodeToString(sum[:])
}

// SelfSigned creates an API server's serving certificate, followed by the single-use CA that signed it.
func SelfSigned(n Node, now time.Time) (chain, key []byte, err error) {
	m := &maker{life: map[string]span{"": {now.Add(-time.Hour), now.AddDate(1, 0, 0)}}}
	by := m.authorityFor("ca", n.IP+"-ca", "", false)
	m.leaf(Find("apiserver").kind(n, []string{"127.0.0.1"}), by)
	if m.err != nil {
		return nil, nil, m.err
	}
	return append(m.files[1].Data, m.files[0].Data...), m.files[2].Data, nil
}
