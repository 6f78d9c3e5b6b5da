package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/internal/readable"
	"quorumlab/internal/saved"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/sso"
)

const (
	oidcSecretVariable = "QUORUMLAB_OIDC_CLIENT_SECRET"
	// oidcCredential is the name under which quorumlab.service passes /etc/quorumlab/oidc-secret.
	oidcCredential = "oidc-secret"
	maxSecretBytes = 64 << 10
)

// oidcOptions has no flag for the secret itself, which other users could read in the process list.
type oidcOptions struct {
	issuer, clientID, secretFile string
	instructors                  []string
	trustEmail                   bool
}

func (o *oidcOptions) register(flags *pflag.FlagSet) {
	flags.StringVar(&o.issuer, "oidc-issuer", "", "let people sign in with the OpenID Connect provider at this `URL`")
	flags.StringVar(&o.clientID, "oidc-client-id", "", "this server's client `ID` at the provider")
	flags.StringVar(&o.secretFile, "oidc-client-secret-file", "",
		"`FILE` that contains the client secret (default: the value of $"+oidcSecretVariable+
			", or else systemd's credential "+oidcCredential+")")
	flags.StringSliceVar(&o.instructors, "oidc-instructor", nil,
		"give this verified email `ADDRESS`, or everyone at @DOMAIN, an instructor account when they sign in")
	flags.BoolVar(&o.trustEmail, "oidc-trust-email", false,
		"accept the email addresses of --oidc-issuer even if it does not mark them as verified")
}

var addressOrDomain = regexp.MustCompile(`^[^@\s]*@[^@\s]+$`)

// provider returns nil if single sign-on is off.
func (o *oidcOptions) provider(hasWorkshops bool) (*sso.Provider, error) {
	switch {
	case o.issuer == "" && (o.clientID != "" || o.secretFile != "" || len(o.instructors) > 0 || o.trustEmail):
		return nil, errors.New("the other --oidc flags require --oidc-issuer")
	case o.issuer == "":
		return nil, nil
	case !hasWorkshops:
		return nil, errors.New("--oidc-issuer requires --data or --database")
	case o.clientID == "":
		return nil, errors.New("--oidc-issuer requires --oidc-client-id")
	}
	if err := remote.CheckURL(o.issuer); err != nil {
		return nil, fmt.Errorf("--oidc-issuer: %w", err)
	}
	for i, allowed := range o.instructors {
		if o.instructors[i] = strings.TrimSpace(allowed); !addressOrDomain.MatchString(o.instructors[i]) {
			return nil, fmt.Errorf("--oidc-instructor: expected an email address or @DOMAIN, not %q", allowed)
		}
	}
	secret, err := o.secret()
	if err != nil {
		return nil, err
	}
	return &sso.Provider{
		Issuer: o.issuer, ClientID: o.clientID, ClientSecret: secret, Instructors: o.instructors, TrustEmail: o.trustEmail,
	}, nil
}

// secret reads the client secret from the flag's file, the environment or systemd's credentials, in that order.
func (o *oidcOptions) secret() (string, error) {
	secret := os.Getenv(oidcSecretVariable)
	credentials := os.Getenv("CREDENTIALS_DIRECTORY")
	switch {
	case o.secretFile != "":
		text, err := readSecret(o.secretFile)
		if errors.Is(err, fs.ErrPermission) && credentials != "" {
			err = fmt.Errorf("%w; under systemd, remove this flag and put the secret in /etc/quorumlab/oidc-secret", err)
		}
		if err != nil {
			return "", fmt.Errorf("--oidc-client-secret-file: %w", err)
		}
		secret = text
	case secret == "" && credentials != "":
		text, err := readSecret(filepath.Join(credentials, oidcCredential))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", fmt.Errorf("the client secret of --oidc-issuer: %w", err)
		}
		secret = text
	}
	secret = strings.TrimSpace(secret)
	if secret == "" || strings.Contains(secret, "\n") {
		return "", errors.New("--oidc-issuer requires the client secret, as one line of UTF-8 in " +
			"--oidc-client-secret-file, in $" + oidcSecretVariable + " or, under systemd, in /etc/quorumlab/oidc-secret")
	}
	return secret, nil
}

func readSecret(path string) (string, error) {
	var data []byte
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
		data, err = io.ReadAll(io.LimitReader(file, maxSecretBytes+1))
	}
	if err != nil {
		return "", fmt.Errorf("cannot read %s: %w", path, readable.WithoutPath(err))
	} else if len(data) > maxSecretBytes {
		return "", fmt.Errorf("%s is larger than %d KiB", path, maxSecretBytes>>10)
	}
	text, err := saved.Text(data)
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return string(text), nil
}
