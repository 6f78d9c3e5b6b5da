package pki

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"math/big"
	"slices"
	"time"
)

// ExactTemplate describes a certificate to sign.
type ExactTemplate struct {
	ExtensionContext
	Subject             []byte // DER
	Serial              *big.Int
	NotBefore, NotAfter time.Time
	Extensions          []pkix.Extension
	Hash                crypto.Hash // SHA-256, SHA-384 or SHA-512
}

// Sign returns the certificate in DER. Like OpenSSL 3.0, it creates a version 1 certificate if there are no
// extensions, which x509.CreateCertificate cannot. Guides rely on that: it is a valid CA without basicConstraints.
func (t ExactTemplate) Sign(key crypto.Signer) ([]byte, error) {
	public, err := x509.MarshalPKIXPublicKey(t.Key)
	if err != nil {
		return nil, err
	}
	size := int(t.Hash - crypto.SHA256)
	algorithm := pkix.AlgorithmIdentifier{Algorithm: asn1.ObjectIdentifier{1, 2, 840, 10045, 4, 3, 2 + size}}
	if _, isRSA := key.(*rsa.PrivateKey); isRSA {
		algorithm.Algorithm, algorithm.Parameters = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 1, 11 + size}, asn1.NullRawValue
	}
	raw := func(der []byte) asn1.RawValue { return asn1.RawValue{FullBytes: der} }
	body := struct {
		Version      int `asn1:"optional,explicit,default:0,tag:0"`
		Serial       *big.Int
		Algorithm    pkix.AlgorithmIdentifier
		Issuer       asn1.RawValue
		Validity     []time.Time
		Subject, Key asn1.RawValue
		Extensions   []pkix.Extension `asn1:"omitempty,optional,explicit,tag:3"`
	}{
		Serial: t.Serial, Algorithm: algorithm, Issuer: raw(t.Subject), Subject: raw(t.Subject), Key: raw(public),
		Validity: []time.Time{t.NotBefore.UTC(), t.NotAfter.UTC()},
	}
	if t.Issuer != nil {
		body.Issuer = raw(t.Issuer.RawSubject)
	}
	if len(t.Extensions) > 0 {
		body.Version, body.Extensions = 2, t.withKeyIDs()
	}
	der, err := asn1.Marshal(body)
	if err != nil {
		return nil, err
	}
	signature, err := crypto.SignMessage(key, rand.Reader, der, t.Hash)
	if err != nil {
		return nil, err
	}
	return asn1.Marshal([]any{raw(der), algorithm, asn1.BitString{Bytes: signature, BitLength: 8 * len(signature)}})
}

// withKeyIDs returns the extensions with the key identifiers that OpenSSL adds by default.
func (t ExactTemplate) withKeyIDs() []pkix.Extension {
	list, defaults := slices.Clone(t.Extensions), []Setting{{"subjectKeyIdentifier", "hash"}}
	if t.Issuer != nil {
		defaults = append(defaults, Setting{"authorityKeyIdentifier", "keyid"})
	}
	for _, s := range defaults {
		e, _ := t.Extension(s) // these settings are valid
		if !slices.ContainsFunc(list, func(given pkix.Extension) bool { return given.Id.Equal(e.Id) }) {
			list = append(list, e)
		}
	}
	return WithoutEmptyExtensions(list)
}

// WithoutEmptyExtensions removes the extensions that have no value.
func WithoutEmptyExtensions(list []pkix.Extension) []pkix.Extension {
	return slices.DeleteFunc(list, func(e pkix.Extension) bool { return e.Value == nil })
}
