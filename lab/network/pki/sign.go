package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"io"
)

// signer signs what x509.CreateCertificate gives it, keeps both, and says that it has failed:
// that function would otherwise check the signature, which takes a browser longer than all
// the rest of a certificate.
type signer struct {
	*ecdsa.PrivateKey
	text, signature []byte
}

var errSigned = errors.New("pki: signed, and not checked")

// SignMessage implements crypto.MessageSigner.
func (s *signer) SignMessage(random io.Reader, text []byte, _ crypto.SignerOpts) (_ []byte, err error) {
	digest := sha256.Sum256(text)
	s.text = text
	if s.signature, err = ecdsa.SignASN1(random, s.PrivateKey, digest[:]); err == nil {
		err = errSigned
	}
	return nil, err
}

// certificate signs a template. It is what x509.CreateCertificate makes, byte for byte.
func certificate(template *x509.Certificate, by *Authority, key crypto.PublicKey) ([]byte, error) {
	own, is := by.key.(*ecdsa.PrivateKey)
	if !is {
		return x509.CreateCertificate(rand.Reader, template, by.cert, key, by.key)
	}
	s := &signer{PrivateKey: own}
	if _, err := x509.CreateCertificate(rand.Reader, template, by.cert, key, s); !errors.Is(err, errSigned) {
		return nil, err
	}
	return asn1.Marshal(struct {
		Text      asn1.RawValue
		By        struct{ Algorithm asn1.ObjectIdentifier }
		Signature asn1.BitString
	}{
		asn1.RawValue{FullBytes: s.text},
		struct{ Algorithm asn1.ObjectIdentifier }{asn1.ObjectIdentifier{1, 2, 840, 10045, 4, 3, 2}}, // ecdsa-with-SHA256
		asn1.BitString{Bytes: s.signature, BitLength: 8 * len(s.signature)},
	})
}
