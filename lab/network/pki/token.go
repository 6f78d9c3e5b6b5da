package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"strings"
)

var inToken = base64.RawURLEncoding

// Token signs claims with the key of a PEM file: a JSON Web Token (RFC 7519) with RS256 or ES256.
func Token(key, claims []byte) (string, error) {
	block, _ := pem.Decode(key)
	if block == nil {
		return "", errors.New("the token signing key is not a PEM file")
	}
	by, err := ParseKey(block.Bytes)
	if err != nil {
		return "", err
	}
	public, err := x509.MarshalPKIXPublicKey(by.Public())
	if err != nil {
		return "", err
	}
	algorithm := "RS256"
	ec, isEC := by.(*ecdsa.PrivateKey)
	if isEC {
		if algorithm = "ES256"; ec.Params().BitSize != 8*half {
			return "", errors.New("the lab signs tokens only with RSA and P-256 keys")
		}
	}
	id := sha256.Sum256(public)
	header := fmt.Appendf(nil, `{"alg":%q,"kid":%q}`, algorithm, inToken.EncodeToString(id[:]))
	text := inToken.EncodeToString(header) + "." + inToken.EncodeToString(claims)
	sum := sha256.Sum256([]byte(text))
	if !isEC {
		signature, err := by.Sign(rand.Reader, sum[:], crypto.SHA256)
		return text + "." + inToken.EncodeToString(signature), err
	}
	r, s, err := ecdsa.Sign(rand.Reader, ec, sum[:])
	if err != nil {
		return "", err
	}
	return text + "." + inToken.EncodeToString(append(r.FillBytes(make([]byte, half)), s.FillBytes(make([]byte, half))...)), nil
}

// half is the length of each of the two numbers that a signature consists of.
const half = 32

// errToken is a token that was not signed with this key.
var errToken = errors.New("invalid bearer token")

// Claims reads a token that was signed with the other half of a public key.
func Claims(public []byte, token string) ([]byte, error) {
	block, _ := pem.Decode(public)
	if block == nil {
		return nil, errToken
	}
	end := strings.LastIndexByte(token, '.')
	_, claims, _ := strings.Cut(token[:max(end, 0)], ".")
	signature, err := inToken.DecodeString(token[end+1:])
	sum, valid := sha256.Sum256([]byte(token[:max(end, 0)])), false
	switch key := publicKeyOf(block.Bytes).(type) {
	case *rsa.PublicKey:
		valid = rsa.VerifyPKCS1v15(key, crypto.SHA256, sum[:], signature) == nil
	case *ecdsa.PublicKey:
		valid = len(signature) == 2*half &&
			ecdsa.Verify(key, sum[:], new(big.Int).SetBytes(signature[:half]), new(big.Int).SetBytes(signature[half:]))
	}
	if err != nil || !valid {
		return nil, errToken
	}
	return inToken.DecodeString(claims)
}

// publicKeyOf reads a public key, a certificate or a private key. It returns nil for anything else.
func publicKeyOf(der []byte) crypto.PublicKey {
	if key, err := x509.ParsePKIXPublicKey(der); err == nil {
		return key
	}
	if cert, err := x509.ParseCertificate(der); err == nil {
		return cert.PublicKey
	}
	if key, err := ParseKey(der); err == nil {
		return key.Public()
	}
	return nil
}
