package crowd

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// FindNginx returns the path of nginx, which Debian installs outside a normal user's PATH.
func FindNginx() (string, error) {
	if path, err := exec.LookPath("nginx"); err == nil {
		return path, nil
	}
	return exec.LookPath("/usr/sbin/nginx")
}

var nginxAddress = regexp.MustCompile(`(?m)^\s*(?:listen|server|proxy_pass) ([^{;\s]+)`)

// localNginxConfig changes only the addresses and directories of the documented configuration.
func localNginxConfig(documented, dir, front string, servers []string) (string, error) {
	temporary := ""
	for _, name := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		temporary += fmt.Sprintf(" %s_temp_path %[1]s;", name)
	}
	config := strings.NewReplacer(
		"listen 443", "listen "+front, "server1:8080", servers[0], "server2:8080", servers[1],
		"/etc/ssl/quorumlab", dir, "/var/log/nginx", dir, "http {", "http {"+temporary,
	).Replace(documented)
	for _, match := range nginxAddress.FindAllStringSubmatch(config, -1) {
		if address := strings.TrimPrefix(match[1], "http://"); !strings.HasPrefix(address, "127.0.0.1:") &&
			match[1] != "http://quorumlab" {
			return "", fmt.Errorf("nginx must stay on loopback, but its configuration has %s", match[1])
		}
	}
	return config, nil
}

// startNginx runs nginx as a single process, and returns when it accepts connections.
func startNginx(ctx context.Context, configFile, dir, front string, servers []string) (*Server, error) {
	program, err := FindNginx()
	if err != nil {
		return nil, err
	}
	documented, err := os.ReadFile(configFile)
	if err != nil {
		return nil, err
	}
	config, err := localNginxConfig(string(documented), dir, front, servers)
	if err != nil {
		return nil, err
	}
	roots, err := writeCertificate(dir)
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "nginx.conf"), []byte(config), 0o600)); err != nil {
		return nil, err
	}
	// Without a master process, nginx ignores worker_rlimit_nofile.
	s, _, err := launch(ctx, "sh", "-c", `ulimit -Sn 16384; exec "$@"`, "sh", program, "-p", dir, "-c", "nginx.conf",
		"-g", "daemon off; master_process off; pid nginx.pid; error_log stderr crit;")
	if err != nil {
		return nil, err
	}
	s.URL, s.tls = "https://"+front, &tls.Config{RootCAs: roots}
	for {
		select {
		case <-s.logged:
			return nil, s.exitError()
		case <-time.After(pollInterval):
		}
		if _, err := os.Stat(filepath.Join(dir, "nginx.pid")); err == nil { // written after the port is open
			return s, nil
		}
	}
}

// writeCertificate creates a self-signed certificate for 127.0.0.1, and returns a pool that trusts it.
func writeCertificate(dir string) (*x509.CertPool, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{NotAfter: time.Now().Add(24 * time.Hour), IPAddresses: []net.IP{{127, 0, 0, 1}}}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	certificate = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
	private = pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate)
	return roots, errors.Join(
		os.WriteFile(filepath.Join(dir, "fullchain.pem"), certificate, 0o600),
		os.WriteFile(filepath.Join(dir, "privkey.pem"), private, 0o600))
}
