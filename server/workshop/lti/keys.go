package lti

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"maps"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// Keys are the tool's private keys in PKCS #1 form: the previous one if there is one, the current one, and the next.
// Platforms cache the key set, so they must know a key before its first use and after its last.
type Keys [][]byte

// NewKey generates a private key.
func NewKey() ([]byte, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	return x509.MarshalPKCS1PrivateKey(key), nil
}

func parseKey(der []byte) (jose.JSONWebKey, error) {
	private, err := x509.ParsePKCS1PrivateKey(der)
	if err != nil {
		return jose.JSONWebKey{}, err
	}
	key := jose.JSONWebKey{Key: private, Algorithm: string(jose.RS256), Use: "sig"}
	thumbprint, err := key.Thumbprint(crypto.SHA256)
	key.KeyID = base64.RawURLEncoding.EncodeToString(thumbprint)
	return key, err
}

func (k Keys) current() (jose.JSONWebKey, error) { return parseKey(k[len(k)-2]) }

// PublicSet returns all public keys.
func (k Keys) PublicSet() (set jose.JSONWebKeySet, err error) {
	for _, der := range k {
		key, err := parseKey(der)
		if err != nil {
			return set, err
		}
		set.Keys = append(set.Keys, key.Public())
	}
	return set, nil
}

// Pasteable returns the current public key as a JWK and as PEM, for a platform that cannot fetch the key set.
func (k Keys) Pasteable() (asJWK, asPEM []byte, err error) {
	key, err := k.current()
	if err != nil {
		return nil, nil, err
	}
	public := key.Public()
	der, err := x509.MarshalPKIXPublicKey(public.Key)
	if err != nil {
		return nil, nil, err
	}
	asJWK, err = public.MarshalJSON()
	return asJWK, pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}), err
}

// sign returns a JWT from the tool to a platform that is valid for five minutes.
func (t *Tool) sign(ctx context.Context, p *Platform, audience string, claims map[string]any) (string, error) {
	keys, err := t.host.LTIKeys(ctx)
	if err != nil {
		return "", err
	}
	key, err := keys.current()
	if err != nil {
		return "", err
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: key}, (&jose.SignerOptions{}).WithType("JWT"))
	if err != nil {
		return "", err
	}
	// Platforms refuse a token from the future, so it allows for a clock that is slightly behind.
	issued := t.host.Now().Add(-30 * time.Second)
	all := map[string]any{"iss": p.ClientID, "aud": audience, "iat": issued.Unix(), "exp": issued.Add(5 * time.Minute).Unix()}
	maps.Copy(all, claims)
	return jwt.Signed(signer).Claims(all).Serialize()
}
