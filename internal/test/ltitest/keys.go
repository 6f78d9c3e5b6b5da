package ltitest

import (
	"cmp"
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

func newKey() jose.JSONWebKey {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		panic(err)
	}
	return jose.JSONWebKey{Key: key, KeyID: rand.Text(), Algorithm: string(jose.RS256), Use: "sig"}
}

// firstKey is the key with which every platform starts, because generating one takes longer than most tests.
var firstKey = sync.OnceValue(newKey)

// RotateKey replaces the signing key. The old key is no longer published.
func (p *Platform) RotateKey() {
	defer p.lock()()
	p.key = newKey()
}

func (p *Platform) serveKeys(w http.ResponseWriter, _ *http.Request) error {
	return writeJSON(w, http.StatusOK, "application/json", jose.JSONWebKeySet{Keys: []jose.JSONWebKey{p.key.Public()}})
}

func sign(key jose.JSONWebKey, claims object) (string, error) {
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: key}, new(jose.SignerOptions).WithType("JWT"))
	if err != nil {
		return "", err
	}
	return jwt.Signed(signer).Claims(claims).Serialize()
}

// verify checks the signature, times and audience of a JWT from the tool that its iss claim names. It also decodes the
// claims into each of extra.
func (p *Platform) verify(raw, audience string, extra ...any) (tool Tool, claims jwt.Claims, err error) {
	token, err := jwt.ParseSigned(raw, []jose.SignatureAlgorithm{jose.RS256})
	if err != nil {
		return tool, claims, err
	}
	if err := token.UnsafeClaimsWithoutVerification(&claims); err != nil {
		return tool, claims, err
	}
	tool, known := p.tool(claims.Issuer)
	if !known {
		return tool, claims, fmt.Errorf("iss %q is not a client ID", claims.Issuer)
	}
	key, err := p.fetchKey(tool, token.Headers[0].KeyID)
	if err != nil {
		return tool, claims, fmt.Errorf("the tool's key set: %w", err)
	}
	expected := jwt.Expected{AnyAudience: jwt.Audience{audience}, Time: p.options.Now()}
	return tool, claims, cmp.Or(
		token.Claims(key, extra...),
		require(claims.Expiry != nil && claims.IssuedAt != nil, "exp and iat are required"),
		claims.ValidateWithLeeway(expected, time.Minute),
	)
}

func (p *Platform) fetchKey(tool Tool, id string) (key jose.JSONWebKey, err error) {
	response, err := p.options.Client.Get(tool.JWKSURL)
	if err != nil {
		return key, err
	}
	defer response.Body.Close()
	var set jose.JSONWebKeySet
	if err := json.NewDecoder(response.Body).Decode(&set); err != nil {
		return key, fmt.Errorf("%s: %w", response.Status, err)
	}
	for _, key := range set.Key(id) {
		if id != "" && key.IsPublic() && key.Algorithm == string(jose.RS256) && key.Use == "sig" {
			return key, nil
		}
	}
	return key, fmt.Errorf("no public key has kid %q, alg RS256 and use sig", id)
}

// useOnce refuses a claim that is empty, or whose value has been seen before.
func (p *Platform) useOnce(claim, value string) error {
	seen := p.used[claim+" "+value]
	p.used[claim+" "+value] = true
	return require(value != "" && !seen, claim+" is missing or was used before")
}
