// Package pki makes the certificates of a world that speaks TLS: two
// authorities, what members show each other and their clients, what a client
// shows, and for each of them what goes wrong in real clusters.
package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"strings"
	"time"
)

// File is one PEM file.
type File struct {
	Name string // ca.crt; of a kubeconfig: admin.conf.crt
	Data []byte
}

// Make makes the files of a world at a time, for machines with these addresses
// and names. All keys are ECDSA P-256. Their randomness is crypto/rand's, in a
// world that of its seed or its secret.
func Make(now time.Time, addresses, names []string) ([]File, error) {
	m := &maker{addresses: addresses, names: names, life: lives(now)}
	ca, other := m.authority("ca", "lab-ca"), m.authority("other-ca", "other-ca")
	for _, kind := range kinds {
		by := ca
		if kind.stranger {
			by = other
		}
		m.leaf(kind, by)
	}
	return m.files, m.err
}

// kind is one certificate to make.
type kind struct {
	name, subject string
	life          string
	stranger      bool // signed by the other authority
	elsewhere     bool // for another host
	organization  string
	server        bool // has the addresses and names of the machines, and serves
	usage         []x509.ExtKeyUsage
	names         []string // that it serves under, besides
	ips           []net.IP
}

var (
	both       = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	clientOnly = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	serverOnly = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
)

var kinds = []kind{
	{name: "server", subject: "server", server: true, usage: both},
	{name: "server-expired", subject: "server", server: true, usage: both, life: "expired"},
	{name: "server-notyet", subject: "server", server: true, usage: both, life: "notyet"},
	{name: "server-wrong-san", subject: "server", elsewhere: true, usage: both},
	{name: "server-other-ca", subject: "server", server: true, usage: both, stranger: true},
	{name: "peer", subject: "peer", server: true, usage: both},
	{name: "peer-expired", subject: "peer", server: true, usage: both, life: "expired"},
	{name: "peer-other-ca", subject: "peer", server: true, usage: both, stranger: true},
	{name: "client", subject: "lab-client", usage: clientOnly},
	{name: "client-expired", subject: "lab-client", usage: clientOnly, life: "expired"},
	{name: "client-notyet", subject: "lab-client", usage: clientOnly, life: "notyet"},
	{name: "client-other-ca", subject: "lab-client", usage: clientOnly, stranger: true},
	{name: "client-server-eku", subject: "lab-client", usage: serverOnly},
	{name: "root", subject: "root", usage: clientOnly},
	{name: "server-tonight", subject: "server", server: true, usage: both, life: "tonight"},
	{name: "peer-tonight", subject: "peer", server: true, usage: both, life: "tonight"},
}

type span struct{ from, to time.Time }

// lives are the spans of validity: the authorities' ten years, a year for what
// is in order, last year for what has expired, until the
// next midnight for what expires tonight, and a year far off; kubeadm counts days.
func lives(now time.Time) map[string]span {
	year := func(y int) time.Time { return time.Date(now.Year()+y, 1, 1, 0, 0, 0, 0, time.UTC) }
	day := now.UTC().Truncate(24 * time.Hour)
	return map[string]span{
		"":        {day, day.AddDate(1, 0, 0)},
		"ca":      {year(-2), year(20)},
		"expired": {year(-1), year(0)},
		"tonight": {day.AddDate(-1, 0, 1), day.AddDate(0, 0, 1)},
		"notyet":  {year(14), year(15)},
		"kubeadm": {day, day.AddDate(0, 0, 365)},
		"decade":  {day, day.AddDate(0, 0, 3650)},
	}
}

type maker struct {
	addresses, names []string
	life             map[string]span
	serial           int64
	files            []File
	err              error
}

// Authority is a certificate that signs others.
type Authority struct {
	cert *x509.Certificate
	key  crypto.Signer // ours are ecdsa, those that people bring may be others
}

func (m *maker) template(subject string, life string) *x509.Certificate {
	m.serial++
	return &x509.Certificate{
		SerialNumber: big.NewInt(m.serial), Subject: pkix.Name{CommonName: subject},
		NotBefore: m.life[life].from, NotAfter: m.life[life].to, BasicConstraintsValid: true,
	}
}

func (m *maker) authority(name, subject string) *Authority {
	return m.authorityFor(name, subject, "ca", false)
}

// authorityFor makes an authority that lives so long, and keeps its key if somebody is
// to sign with it.
func (m *maker) authorityFor(name, subject, life string, withKey bool) *Authority {
	t := m.template(subject, life)
	t.IsCA, t.KeyUsage = true, x509.KeyUsageCertSign|x509.KeyUsageCRLSign|x509.KeyUsageDigitalSignature
	if withKey {
		t.DNSNames = []string{subject} // kubeadm's have
	}
	key := m.newKey()
	a := &Authority{cert: t, key: key}
	if der := m.sign(t, a, key); m.err == nil {
		a.cert, m.err = x509.ParseCertificate(der)
		m.keep(name+".crt", "CERTIFICATE", der)
	}
	if withKey {
		m.keepKey(name+".key", key)
	}
	return a
}

func (m *maker) leaf(k kind, by *Authority) {
	t := m.template(k.subject, k.life)
	if k.organization != "" {
		t.Subject.Organization = strings.Split(k.organization, ",")
	}
	t.KeyUsage, t.ExtKeyUsage, t.DNSNames, t.IPAddresses = x509.KeyUsageDigitalSignature, k.usage, k.names, k.ips
	switch {
	case k.elsewhere:
		t.IPAddresses, t.DNSNames = []net.IP{net.IPv4(10, 9, 9, 9)}, []string{"etcd.example.com"}
	case k.server:
		for _, a := range m.addresses {
			t.IPAddresses = append(t.IPAddresses, net.ParseIP(a))
		}
		t.DNSNames = m.names
	}
	key := m.newKey()
	der := m.sign(t, by, key)
	if m.err != nil {
		return
	}
	m.keep(k.name+".crt", "CERTIFICATE", der)
	m.keepKey(k.name+".key", key)
}

func (m *maker) keepKey(name string, key *ecdsa.PrivateKey) {
	if m.err != nil {
		return
	}
	private, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		m.err = err
		return
	}
	m.keep(name, "EC PRIVATE KEY", private)
}

func (m *maker) newKey() *ecdsa.PrivateKey {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil && m.err == nil {
		m.err = fmt.Errorf("pki: %w", err)
	}
	return key
}

func (m *maker) sign(t *x509.Certificate, by *Authority, key *ecdsa.PrivateKey) []byte {
	if m.err != nil {
		return nil
	}
	der, err := certificate(t, by, &key.PublicKey)
	if err != nil {
		m.err = fmt.Errorf("pki: %s: %w", t.Subject.CommonName, err)
	}
	return der
}

func (m *maker) keep(name, kind string, der []byte) {
	m.files = append(m.files, File{Name: name, Data: pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})})
}
