package pki

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"testing"
	"time"
)

// TestCertificate holds our way to make certificates to that of package x509.
func TestCertificate(t *testing.T) {
	m := &maker{life: lives(time.Now()), addresses: []string{"10.0.0.11", "::1"}, names: []string{"m1"}}
	ca := m.authority("ca", "lab-ca")
	template := m.template("m1", "")
	template.DNSNames, template.ExtKeyUsage = m.names, both
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	der, err := certificate(template, ca, &key.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	want, err := x509.CreateCertificate(rand.Reader, template, ca.cert, &key.PublicKey, ca.key)
	if err != nil {
		t.Fatal(err)
	}
	ours, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	theirs, err := x509.ParseCertificate(want)
	if err != nil {
		t.Fatal(err)
	}
	if err := ours.CheckSignatureFrom(ca.cert); err != nil {
		t.Error(err)
	}
	if !bytes.Equal(ours.RawTBSCertificate, theirs.RawTBSCertificate) {
		t.Errorf("% x\nexpected\n% x", ours.RawTBSCertificate, theirs.RawTBSCertificate)
	}
}
