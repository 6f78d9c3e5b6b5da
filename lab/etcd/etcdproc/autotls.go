package etcdproc

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"net"
	"path"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/network/secure"
)

// selfSign implements --auto-tls and --peer-auto-tls. It points files at a self-signed certificate in the data
// directory, which it creates on first use. kind is "client" or "peer".
func (rt *Runtime) selfSign(s *service, files *secure.Files, kind, urls string) error {
	dir := path.Join(s.DataDir, "fixtures", kind)
	files.Cert, files.Key = path.Join(dir, "cert.pem"), path.Join(dir, "key.pem")
	files.TrustedCA, files.ClientAuth = "", false
	if _, err := files.Read(files.Cert); err == nil {
		return nil
	}
	if s.SelfSignedYears == 0 {
		return errors.New("selfSignedCertValidity is invalid,it should be greater than 0")
	}
	now := s.node.host.Now()
	template := &x509.Certificate{
		Subject:   pkix.Name{Organization: []string{"etcd"}},
		NotBefore: now, NotAfter: now.AddDate(0, 0, 365*int(s.SelfSignedYears)),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	for _, listen := range etcdconfig.Split(urls) {
		ip, _ := member.BindAddress(listen)
		template.IPAddresses = append(template.IPAddresses, net.ParseIP(ip))
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	certDER, certErr := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	keyDER, keyErr := x509.MarshalECPrivateKey(key)
	if err := cmp.Or(certErr, keyErr, rt.files.MkdirAll(s.locate(dir), 0o700)); err != nil {
		return err
	}
	write := func(name, block string, der []byte) error {
		return rt.files.WriteFile(s.locate(name), pem.EncodeToMemory(&pem.Block{Type: block, Bytes: der}), 0o600)
	}
	return cmp.Or(write(files.Key, "EC PRIVATE KEY", keyDER), write(files.Cert, "CERTIFICATE", certDER))
}
