// Command fakelms serves the fake LTI platform of package ltitest for browser tests, and prints its URL once it is
// listening. It has one course, course-1, with the users instructor-1, assistant-1, learner-1 and learner-2.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"quorumlab/internal/test/ltitest"
)

func main() {
	mode := flag.String("mode", "moodle", "the platform to imitate: moodle or canvas")
	addr := flag.String("addr", "127.0.0.1:0", "the loopback address to listen on")
	cert := flag.String("tls-cert", "", "the certificate file, which is also trusted when fetching a tool's keys")
	key := flag.String("tls-key", "", "the private key file")
	public := flag.String("url", "", "the public URL; without a port, it gets the listening port (default https://ADDR)")
	flag.Parse()
	log.Fatal(serve(ltitest.Mode(*mode), *addr, *cert, *key, *public))
}

func serve(mode ltitest.Mode, addr, certFile, keyFile, public string) error {
	if mode != ltitest.Moodle && mode != ltitest.Canvas {
		return errors.New("--mode must be moodle or canvas")
	}
	if host, _, _ := net.SplitHostPort(addr); !net.ParseIP(host).IsLoopback() {
		return errors.New("--addr must be a loopback IP address and a port")
	}
	cert, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return fmt.Errorf("--tls-cert and --tls-key: %w", err)
	}
	listener, err := tls.Listen("tcp", addr, &tls.Config{Certificates: []tls.Certificate{cert}})
	if err != nil {
		return err
	}
	base := &url.URL{Scheme: "https", Host: listener.Addr().String()}
	if public != "" {
		if base, err = url.Parse(public); err != nil {
			return fmt.Errorf("--url: %w", err)
		}
	}
	if base.Port() == "" {
		base.Host = net.JoinHostPort(base.Hostname(), strconv.Itoa(listener.Addr().(*net.TCPAddr).Port))
	}

	p := ltitest.New(mode)
	p.Set(func(o *ltitest.Options) {
		o.URL, o.Issuer, o.Client = "https://"+base.Host, "https://"+listener.Addr().String(), loopbackClient(cert.Leaf)
	})
	course := p.AddCourse("Course One")
	for _, m := range []ltitest.Member{
		{ID: "instructor-1", Name: "Instructor One", Role: ltitest.Instructor},
		{ID: "assistant-1", Name: "Assistant One", Role: ltitest.Assistant},
		{ID: "learner-1", Name: "Learner One", Role: ltitest.Learner},
		{ID: "learner-2", Name: "Learner Two", Role: ltitest.Learner},
	} {
		m.Email = m.ID + "@lms.test"
		p.SetMember(course, m)
	}
	fmt.Println("https://" + base.Host)
	return http.Serve(listener, p)
}

// loopbackClient connects to 127.0.0.1 whatever the host is, so a tool can have a name that only the browser resolves.
func loopbackClient(trusted *x509.Certificate) *http.Client {
	roots := x509.NewCertPool()
	roots.AddCert(trusted)
	return &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
			_, port, _ := net.SplitHostPort(addr)
			return new(net.Dialer).DialContext(ctx, network, net.JoinHostPort("127.0.0.1", port))
		},
	}}
}
