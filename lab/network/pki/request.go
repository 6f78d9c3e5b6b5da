package pki

import (
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"time"
)

// ParseRequest reads what somebody wants signed from its PEM file.
func ParseRequest(text []byte) (*x509.CertificateRequest, error) {
	block, _ := pem.Decode(text)
	if block == nil || block.Type != "CERTIFICATE REQUEST" {
		return nil, errors.New("PEM block type must be CERTIFICATE REQUEST")
	}
	return x509.ParseCertificateRequest(block.Bytes)
}

// Request asks for a certificate of a node, with a key of its own: what somebody else is to sign,
// the key, and whom the certificate will name.
func (c *Certificate) Request(n Node, more []string) (request, key []byte, subject string, err error) {
	k, m := c.kind(n, more), &maker{}
	own := m.newKey()
	t := &x509.CertificateRequest{Subject: pkix.Name{CommonName: k.subject}, DNSNames: k.names, IPAddresses: k.ips}
	if k.organization != "" {
		t.Subject.Organization = []string{k.organization}
	}
	der, err := x509.CreateCertificateRequest(rand.Reader, t, own)
	if err != nil {
		return nil, nil, "", err
	}
	m.keep("", "CERTIFICATE REQUEST", der)
	m.keepKey("", own)
	request, key, err = m.pair()
	return request, key, k.subject, err
}

// keyUsages are the usages that can be asked for which are bits of a certificate's keyUsage; the
// others are extended ones.
var keyUsages = map[string]x509.KeyUsage{
	"digital signature": x509.KeyUsageDigitalSignature, "signing": x509.KeyUsageDigitalSignature,
	"key encipherment": x509.KeyUsageKeyEncipherment, "cert sign": x509.KeyUsageCertSign, "crl sign": x509.KeyUsageCRLSign,
}

// Sign makes the certificate that a request asks for, with these usages.
func (a *Authority) Sign(request []byte, usages []string, now time.Time, life time.Duration) ([]byte, error) {
	r, err := ParseRequest(request)
	if err != nil {
		return nil, err
	}
	if err := r.CheckSignature(); err != nil {
		return nil, fmt.Errorf("unable to verify certificate request signature: %w", err)
	}
	t := &x509.Certificate{
		Subject: r.Subject, DNSNames: r.DNSNames, IPAddresses: r.IPAddresses, BasicConstraintsValid: true,
		NotBefore: now.Add(-early), NotAfter: now.Add(life),
	}
	if life > short {
		t.NotAfter = now.Add(life - early)
	}
	if t.NotAfter.After(a.cert.NotAfter) {
		t.NotAfter = a.cert.NotAfter
	}
	SetUsages(t, usages)
	der, err := certificate(t, a, r.PublicKey)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), err
}

// early is how long before now a certificate begins, for clocks that are late.
// What lasts short is not shortened by that.
const early, short = 5 * time.Minute, 8 * time.Hour

// SetUsages adds key usages to a template, by the names that Kubernetes and cfssl use.
func SetUsages(t *x509.Certificate, usages []string) {
	for _, one := range usages {
		t.KeyUsage |= keyUsages[one]
	}
	for usage, which := range []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth} {
		if slices.Contains(usages, []string{"client auth", "server auth"}[usage]) {
			t.ExtKeyUsage = append(t.ExtKeyUsage, which)
		}
	}
}
