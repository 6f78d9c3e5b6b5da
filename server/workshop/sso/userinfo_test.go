package sso

import (
	"crypto"
	"crypto/ed25519"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"golang.org/x/oauth2"
)

func sign(t *testing.T, key ed25519.PrivateKey, claims string) string {
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: key}, nil)
	if err != nil {
		t.Fatal(err)
	}
	signed, err := signer.Sign([]byte(claims))
	if err != nil {
		t.Fatal(err)
	}
	token, err := signed.CompactSerialize()
	if err != nil {
		t.Fatal(err)
	}
	return token
}

func TestUserInfoIsReadWhateverTheTypesOfItsClaims(t *testing.T) {
	const plain, signed = "application/json", "application/jwt; charset=utf-8"
	public, key, _ := ed25519.GenerateKey(nil)
	_, otherKey, _ := ed25519.GenerateKey(nil)
	with := func(claim string) string { return `{"sub":"s","name":"Ada","email":"ada@example.edu",` + claim + `}` }
	for _, test := range []struct{ mediaType, body, name, email, problem string }{
		{plain, with(`"email_verified":1`), "Ada", "ada@example.edu", ""},
		{plain, with(`"email_verified":"True"`), "Ada", "ada@example.edu", ""},
		{plain, with(`"email_verified":0`), "Ada", "", ""},
		{plain, with(`"email_verified":null`), "Ada", "", ""},
		{plain, with(`"profile":{}`), "Ada", "", ""},
		{signed, sign(t, key, with(`"email_verified":1`)), "Ada", "ada@example.edu", ""},
		{signed, sign(t, otherKey, with(`"email_verified":true`)), "", "", "invalid signature"},
		{plain, `{"sub":7,"name":"Ada"}`, "", "", "not a string"},
		{plain, `null`, "", "", "sub is missing"},
		{plain, `<html>`, "", "", "could not be read"},
	} {
		endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "Bearer access" {
				w.WriteHeader(http.StatusUnauthorized)
			}
			w.Header().Set("Content-Type", test.mediaType)
			_, _ = io.WriteString(w, test.body)
		}))
		d := &discovered{
			Provider: (&oidc.ProviderConfig{UserInfoURL: endpoint.URL}).NewProvider(t.Context()),
			keys:     &oidc.StaticKeySet{PublicKeys: []crypto.PublicKey{public}},
		}
		var result Result
		err := result.readUserInfo(t.Context(), d, &oauth2.Token{AccessToken: "access"}, "s")
		endpoint.Close()
		who := (&Provider{}).Policy().Identify(nil, result.UserInfo)
		if err != nil || who.Name != test.name || who.Email != test.email {
			t.Errorf("%s: got %q <%s>, error %v", test.body, who.Name, who.Email, err)
		}
		if got := result.UserInfoProblem; !strings.Contains(got, test.problem) || (got == "") != (test.problem == "") {
			t.Errorf("%s: the problem is %q, want %q", test.body, got, test.problem)
		}
	}
}
