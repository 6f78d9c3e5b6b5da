package kubeadm

//lint:file-ignore ST1005 kubeadm's own words

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/network/pki"
)

// PKI is the folder of certificates.
const PKI = "/etc/kubernetes/pki"

const folder = "/etc/kubernetes"

// ModeOf gives the mode of a file of PKI: who can read a key is who it names.
func ModeOf(file string) fs.FileMode {
	if strings.HasSuffix(file, ".crt") {
		return 0o644
	}
	return 0o600
}

// Kubeconfig makes the file of a user, who is the one in the certificate.
func Kubeconfig(at string, ca, cert, key []byte) []byte {
	user := ""
	if c, err := pki.Parse(cert); err == nil {
		user = c.Subject.CommonName
	}
	return kubeconfig.Write("https://"+at, user, ca, cert, key)
}

// write makes a file with the folders above it.
func (t *tool) write(name string, data []byte) error {
	return errors.Join(t.FS.MkdirAll(path.Dir(name), 0o755), t.FS.WriteFile(name, data, ModeOf(name)))
}

// authority reads one of the authorities; nil if its key lies elsewhere.
func (s *setup) authority(ca *pki.CA) (*pki.Authority, error) {
	cert, err := s.read(path.Join(s.pki(), ca.File+".crt"))
	if err != nil {
		return nil, err
	}
	key, err := s.read(path.Join(s.pki(), ca.File+".key"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return pki.Load(cert, key)
}

func caOf(name string) *pki.CA {
	for i := range pki.CAs {
		if pki.CAs[i].Name == name {
			return &pki.CAs[i]
		}
	}
	return nil
}

// text gives the certificate as it is on this machine.
func (s *setup) certificate(c *pki.Certificate) ([]byte, error) {
	if !c.Config() {
		return s.read(path.Join(s.pki(), c.File+".crt"))
	}
	at, err := s.config(c)
	if err != nil {
		return nil, err
	}
	return at.Cert, nil
}

// configs is the folder of kubeconfigs.
func (s *setup) configs() string { return cmp.Or(s.text("kubeconfig-dir"), folder) }

func (s *setup) config(c *pki.Certificate) (*kubeconfig.Context, error) {
	text, err := s.read(path.Join(s.configs(), c.File))
	if err != nil {
		return nil, err
	}
	config, err := kubeconfig.Parse(text)
	if err != nil {
		return nil, err
	}
	return config.Context("", s.read)
}

// tended are the certificates that kubeadm looks after: those of an etcd elsewhere are not
// among them.
func (s *setup) tended() (all []*pki.Certificate) {
	for i := range pki.Certificates {
		if c := &pki.Certificates[i]; c.Authority != "etcd-ca" || !s.outside() {
			all = append(all, c)
		}
	}
	return all
}

// external tells whether an authority signs elsewhere: its key is not on this machine.
func (s *setup) external(ca *pki.CA) (bool, error) {
	by, err := s.authority(ca)
	if err != nil {
		return false, fmt.Errorf("Error checking external CA condition for %s certificate authority: failure loading certificate for CA: couldn't load the certificate file %s: %w", ca.File, path.Join(s.pki(), ca.File+".crt"), err)
	}
	return by == nil, nil
}

// expiration is how long a certificate lasts, as -o shows it.
type expiration struct {
	Name     string  `json:"name"`
	Date     *string `json:"expirationDate"`
	Left     int64   `json:"residualTime"` // seconds
	External bool    `json:"externallyManaged"`
	Missing  bool    `json:"missing"`

	until time.Time
	by    string
}

// expires looks at a certificate; text and err are what reading it gave.
func (s *setup) expires(name string, ca *pki.CA, text []byte, err error) (expiration, error) {
	if errors.Is(err, fs.ErrNotExist) {
		return expiration{Name: name, Missing: true}, nil
	}
	external, bad := s.external(ca)
	if bad != nil {
		return expiration{}, bad
	}
	cert, bad := pki.Parse(text)
	if err = errors.Join(err, bad); err != nil {
		return expiration{}, fmt.Errorf("failed to load certificate %s: %w", name, err)
	}
	date := object.Seconds(cert.NotAfter)
	return expiration{name, &date, int64(cert.NotAfter.Sub(s.Now()).Seconds()), external, false, cert.NotAfter, ca.Name}, nil
}

func checkExpiration(t *tool, _ []string) error {
	print, err := t.printer()
	if err != nil {
		return err
	}
	if print != nil { // only what was asked for
		quiet := *t.Process
		quiet.Stdout = io.Discard
		t = &tool{Process: &quiet, Machine: t.Machine, set: t.set}
	}
	s, err := t.byEither("check-expiration")
	if err != nil {
		return err
	}
	var found struct {
		typed
		Certificates []expiration `json:"certificates"`
		Authorities  []expiration `json:"certificateAuthorities"`
	}
	for _, c := range s.tended() {
		text, err := s.certificate(c)
		one, err := s.expires(c.Name, caOf(c.Authority), text, err)
		if err != nil {
			return err
		}
		found.Certificates = append(found.Certificates, one)
	}
	for i := range pki.CAs {
		ca := &pki.CAs[i]
		if ca.Name == "etcd-ca" && s.outside() {
			continue
		}
		text, err := s.read(path.Join(s.pki(), ca.File+".crt"))
		one, err := s.expires(ca.Name, ca, text, err)
		if err != nil {
			return err
		}
		found.Authorities = append(found.Authorities, one)
	}
	if print != nil {
		found.typed = printed("CertificateExpirationInfo")
		return print(found)
	}
	w := tabwriter.NewWriter(t.Stdout, 10, 4, 3, ' ', 0)
	rows := func(all []expiration, signed bool) {
		for _, one := range all {
			by := ""
			if signed {
				by = one.by + "\t"
			}
			if one.Missing {
				fmt.Fprintf(w, "!MISSING! %s\t\t\t%s\n", one.Name, by)
				continue
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%s%-8s\n", one.Name, one.until.UTC().Format("Jan 02, 2006 15:04 MST"), short(one.until.Sub(t.Now())), by, map[bool]string{true: "yes", false: "no"}[one.External])
		}
	}
	fmt.Fprintln(w, "CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED")
	rows(found.Certificates, true)
	fmt.Fprintln(w, "\nCERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED")
	rows(found.Authorities, false)
	return w.Flush()
}

// short says how long something lasts, as Kubernetes' tables do.
func short(d time.Duration) string {
	switch seconds := int(d.Seconds()); {
	case seconds < -1:
		return "<invalid>"
	case seconds < 0:
		return "0s"
	case seconds < 60:
		return fmt.Sprintf("%ds", seconds)
	case d < time.Hour:
		return fmt.Sprintf("%dm", int(d.Minutes()))
	case d < day:
		return fmt.Sprintf("%dh", int(d.Hours()))
	case d < 365*day:
		return fmt.Sprintf("%dd", int(d/day))
	}
	return fmt.Sprintf("%dy", int(d/day/365))
}

// renewing makes the command that renews one certificate, or all.
func renewing(names ...string) func(*tool, []string) error {
	return func(t *tool, _ []string) error {
		s, err := t.byEither("renew")
		if err != nil {
			return err
		}
		for _, c := range s.tended() {
			if names == nil || names[0] == c.Name {
				if err := s.renew(c, true); err != nil {
					return err
				}
			}
		}
		if names == nil {
			t.say("\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.")
		}
		return nil
	}
}

func (s *setup) renew(c *pki.Certificate, aloud bool) error {
	say := func(format string, args ...any) {
		if aloud {
			s.say(format, args...)
		}
	}
	text, err := s.certificate(c)
	if errors.Is(err, fs.ErrNotExist) {
		say("MISSING! %s", c.Purpose)
		return nil
	}
	ca := caOf(c.Authority)
	external, bad := s.external(ca)
	if bad != nil {
		return bad
	}
	old, bad := pki.Parse(text)
	if err = errors.Join(err, bad); err != nil {
		return fmt.Errorf("failed to load existing certificate %s: %w", c.Name, err)
	}
	if external {
		say("Detected external %s, %s can't be renewed", ca.File, c.Purpose)
		return nil
	}
	life, err := s.life("c")
	if err != nil {
		return err
	}
	by, err := s.authority(ca)
	if err != nil {
		return err
	}
	cert, key, err := by.Renew(old, s.Now(), life)
	if err != nil {
		return fmt.Errorf("failed to renew certificate %s: %w", c.Name, err)
	}
	if c.Config() {
		at, err := s.config(c)
		if err != nil {
			return err
		}
		err = s.write(path.Join(folder, c.File), Kubeconfig(strings.TrimPrefix(at.Server, "https://"), at.CA, cert, key))
		if err != nil {
			return err
		}
	} else if err := s.pair(c.File, cert, key); err != nil {
		return err
	}
	say("%s renewed", c.Purpose)
	return nil
}

// pair writes a certificate and its key.
func (s *setup) pair(file string, cert, key []byte) error {
	return errors.Join(s.write(path.Join(s.pki(), file+".crt"), cert), s.write(path.Join(s.pki(), file+".key"), key))
}

func certificateKey(t *tool, _ []string) error {
	t.say("%s", newKey())
	return nil
}

// newKey makes what `kubeadm init phase upload-certs` encrypts with.
func newKey() string {
	key := make([]byte, 32)
	_, _ = rand.Read(key) // it never fails
	return hex.EncodeToString(key)
}
