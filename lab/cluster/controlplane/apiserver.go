package controlplane

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/apiserver"
	"quorumlab/lab/kube/encryption"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/secure"
	"quorumlab/lab/recording"
)

// apiServer is the process of a machine's kube-apiserver: its flags, its port and its way to
// etcd. What it answers is package apiserver's.
type apiServer struct {
	node    *Node
	flags   map[string]string
	options *apiserver.Options
	version string
	place   func(string) string
	log     func(string)
	server  *apiserver.Server
	etcd    client.Client
	stores  []*heard           // every etcd cluster that it uses
	sealing *encryption.Config // as read at startup
	tls     *tls.Config        // of its port
	clients *x509.CertPool     // who may show a certificate
	tries   atomic.Int64       // to connect to etcd
}

func (n *Node) runAPIServer(s shell.ProgramStart) shell.Program {
	a := &apiServer{node: n, place: s.Path, log: s.Log, version: "v" + s.Version}
	if packages.Minor(a.version) == "" { // an image without a version
		a.version = packages.Kubernetes
	}
	return machine.Go(s, a.healthy, func(ctx context.Context) int {
		var exit int
		parsing, lastLine := s, ""
		parsing.Log = func(line string) { lastLine = line; s.Log(line) }
		if a.flags, exit = n.parse(parsing); exit != 0 {
			_, message, _ := strings.Cut(lastLine, "] ")
			n.lastAPI.Store(&apiAttempt{failure: cmp.Or(message, lastLine)})
			return exit
		}
		n.lastAPI.Store(&apiAttempt{server: a})
		if err := a.run(ctx); err != nil && ctx.Err() == nil {
			n.lastAPI.Store(&apiAttempt{server: a, failure: err.Error(), cause: event.CauseOf(err)})
			return a.fail(err)
		}
		return 0
	})
}

// fatal is an error that ends the process as a failed klog.Fatal does.
type fatal struct{ where, text string }

// Error implements error.
func (f fatal) Error() string { return f.text }

func noStorage(err error) error {
	return fatal{"instance.go:233", "Error creating leases: error creating storage factory: " + err.Error()}
}

func (a *apiServer) fail(err error) int {
	var f fatal
	if errors.As(err, &f) {
		klog(a.log, "F", f.where, f.text)
		return 255
	}
	klog(a.log, "E", "run.go:74", fmt.Sprintf(`"command failed" err=%q`, err))
	return 1
}

// syncPatience is how long a server that has reached etcd waits for its first answer.
const syncPatience = 55 * time.Second

func (a *apiServer) run(ctx context.Context) error {
	select {
	case <-a.node.rt.Filled: // the cluster is older than the world
	case <-ctx.Done():
		return nil
	}
	if err := a.configure(); err != nil {
		return err
	}
	dialed, err := a.connect(ctx, strings.Split(a.flags["etcd-servers"], ","))
	if err != nil {
		return err
	}
	a.etcd = dialed
	etcd := &heard{Client: dialed}
	defer etcd.Close()
	a.stores = []*heard{etcd}
	for i := range a.options.Overrides {
		override := &a.options.Overrides[i]
		other := &heard{}
		if other.Client, err = a.connect(ctx, override.Servers); err != nil {
			return err
		}
		defer other.Close()
		override.Client = other
		a.stores = append(a.stores, other)
	}
	first := !a.node.rt.Ready() && a.node.Role == recording.ControlPlane
	a.server = apiserver.New(etcd, apiserver.Config{
		Name: a.node.Name(), Address: a.advertised(), Version: a.version, Options: a.options,
		Log:       func(level, where, text string) { klog(a.log, level, where, text) },
		Defaults:  a.defaults,
		Component: a.component,
		Kubelet:   a.kubelet,
		Settled:   first,
		Issuer:    a.flags["service-account-issuer"],
		Sign:      a.signToken,
		Claims:    a.claims,

		Encryption: a.sealing,
	})
	if err := a.listen(ctx); err != nil {
		return err
	}
	klog(a.log, "I", "secure_serving.go:211", fmt.Sprintf("Serving securely on %s:%d", cmp.Or(a.bound(), "[::]"), a.options.Port))
	a.node.api.Store(a)
	defer a.node.api.CompareAndSwap(a, nil)
	ended := make(chan struct{})
	running, stop := context.WithCancel(ctx)
	go func() {
		defer close(ended)
		a.server.Run(running)
	}()
	defer func() { stop(); <-ended }()
	late, enough := context.WithTimeout(ctx, syncPatience)
	defer enough()
	if a.server.Synced(late) != nil && ctx.Err() == nil {
		const text = `PostStartHook "start-service-ip-repair-controllers" failed: ` +
			"unable to perform initial IP and Port allocation check"
		return event.CauseTimeout.Wrap(fatal{"hooks.go:204", text})
	}
	a.tellHealth(ctx, etcd)
	return nil
}

// configure is the part of a start that precedes any connection.
func (a *apiServer) configure() (err error) {
	if err := a.readOptions(); err != nil {
		return err
	}
	if err := a.checkBindAddress(); err != nil {
		return err
	}
	a.sealing, err = a.encryption()
	return err
}

func (a *apiServer) readOptions() (err error) {
	if a.flags["etcd-servers"] == "" {
		return errors.New("--etcd-servers must be specified")
	}
	// Guides often show only the etcd flags, so the lab starts where kube-apiserver would exit.
	if a.flags["service-account-issuer"] == "" || a.flags["service-account-signing-key-file"] == "" || a.flags["service-account-key-file"] == "" {
		a.log("kube-apiserver: the lab starts without service account tokens; a real API server exits unless it has " +
			"--service-account-issuer, --service-account-key-file and --service-account-signing-key-file")
	}
	a.options, err = apiserver.ReadOptions(a.flags, a.read)
	return err
}

// advertised is the address in the endpoints of the kubernetes Service.
func (a *apiServer) advertised() string {
	if address := a.flags["advertise-address"]; address != "" && address != "0.0.0.0" {
		return address
	}
	if ip := a.bound(); ip != "" && !strings.HasPrefix(ip, "127.") {
		return ip
	}
	return a.node.Address()
}

// connect returns a client once an etcd cluster has responded.
func (a *apiServer) connect(ctx context.Context, servers []string) (client.Client, error) {
	etcd, err := a.dialEtcd(servers)
	if err != nil {
		return nil, noStorage(err)
	}
	limited, cancel := context.WithTimeout(ctx, apiServerPatience)
	defer cancel()
	if _, err := etcd.Status(limited, &api.StatusRequest{}); err != nil {
		etcd.Close()
		return nil, event.CauseTimeout.Wrap(noStorage(context.DeadlineExceeded))
	}
	return etcd, nil
}

// AwaitAPI waits until the API servers of a fresh world know what there is.
func (rt *Runtime) AwaitAPI() {
	ctx, cancel := context.WithTimeout(context.Background(), apiServerPatience)
	defer cancel()
	for _, c := range rt.nodes {
		if c.Role != recording.ControlPlane {
			continue
		}
		for c.api.Load() == nil && ctx.Err() == nil {
			lab.Sleep(ctx, recording.TickMicros*time.Microsecond)
		}
		if a := c.api.Load(); a != nil {
			_ = a.server.Synced(ctx) // whoever asks reads what is wrong
		}
	}
}

// dialEtcd makes the client that the flags describe. Its requests are many, and nobody's that
// the learner has made: no events tell of them.
func (a *apiServer) dialEtcd(servers []string) (client.Client, error) {
	config := client.Config{Endpoints: servers, Lost: a.lost, RedialMost: 2 * time.Minute, PingEvery: 30 * time.Second, PingPatience: 10 * time.Second}
	var err error
	if config.TLS, err = a.EtcdTLS(); err != nil {
		return nil, err
	}
	origin := a.node.rt.Origin(a.node.Name())
	origin.Emit = func(event.Event) {}
	return client.NewDialer(origin)(config), nil
}

// EtcdTLS returns the TLS settings of the --etcd-* flags, or nil if there are none.
func (a *apiServer) EtcdTLS() (*tls.Config, error) {
	files := secure.Files{
		Cert: a.flags["etcd-certfile"], Key: a.flags["etcd-keyfile"], TrustedCA: a.flags["etcd-cafile"], Read: a.read,
	}
	if files.Cert == "" && files.TrustedCA == "" {
		return nil, nil
	}
	return files.Client()
}

// lost writes down why etcd could not be connected to, as grpc does.
func (a *apiServer) lost(endpoint string, why error) {
	klog(a.log, "W", "logging.go:55", fmt.Sprintf(`[core] [Channel #1 SubChannel #%d]grpc: addrConn.createTransport failed to connect to {Addr: %q, ServerName: %q, `+
		`BalancerAttributes: {"<%%!p(pickfirstleaf.managedByPickfirstKeyType={})>": "<%%!p(bool=true)>" }}. Err: connection error: desc = %q`, a.tries.Add(1)+1, endpoint, endpoint, why))
	if a.tries.Load() == 2 {
		a.log("kube-apiserver: a real gRPC varies its pauses between attempts by 20%; the lab does not simulate that")
	}
}

// encryption reads how etcd is to get the objects.
func (a *apiServer) encryption() (*encryption.Config, error) {
	name := a.flags["encryption-provider-config"]
	if name == "" {
		return nil, nil
	}
	text, err := a.read(name)
	if err != nil {
		return nil, fmt.Errorf("error while parsing file: error while loading file: error reading encryption provider configuration file %q: %w", name, err)
	}
	c, err := encryption.Read(text, name)
	if err != nil {
		return nil, fmt.Errorf("error while parsing file: %w", err)
	}
	return c, nil
}

func (a *apiServer) read(name string) ([]byte, error) {
	text, err := a.node.Files().ReadFile(a.place(name))
	if err != nil {
		return nil, secure.OpenError(name, err)
	}
	return text, nil
}

// component tells why another program of this machine does not answer.
func (a *apiServer) component(name string) error {
	if a.node.Runs(name) {
		return nil
	}
	port := map[string]int{"kube-controller-manager": 10257, "kube-scheduler": 10259}[name]
	refused := fmt.Errorf("dial tcp 127.0.0.1:%d: connect: connection refused", port)
	return &url.Error{Op: "Get", URL: fmt.Sprintf("https://127.0.0.1:%d/healthz", port), Err: refused}
}

// healthy is what the kubelet's probes hear.
func (a *apiServer) healthy(path string) bool {
	return a.node.api.Load() == a && a.server.Ready(context.Background()) == nil && (path != "/readyz" || a.server.Informed() == nil)
}

// whoever tells who asks on a connection; ok is false for a certificate that is not accepted.
func (a *apiServer) whoever(state tls.ConnectionState, log func(string)) (u apiserver.User, ok bool) {
	if len(state.PeerCertificates) == 0 {
		return apiserver.User{Name: apiserver.Anonymous, Groups: []string{"system:unauthenticated"}}, true
	}
	cert := state.PeerCertificates[0]
	_, err := cert.Verify(x509.VerifyOptions{Roots: a.clients, CurrentTime: a.node.Now(), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	if err != nil {
		klog(log, "E", "authentication.go:75", fmt.Sprintf(`"Unable to authenticate the request" err="[%v, verifying certificate SN=%v, SKID=, AKID=%s failed: %v]"`, err, cert.SerialNumber, colons(cert.AuthorityKeyId), err))
	}
	sum := sha256.Sum256(cert.Raw)
	return apiserver.User{Name: cert.Subject.CommonName, Groups: append(cert.Subject.Organization, "system:authenticated"), Credential: "X509SHA256=" + hex.EncodeToString(sum[:])}, err == nil
}

// signToken makes a token of its claims; claims reads them again.
func (a *apiServer) signToken(claims []byte) (string, error) {
	key, err := a.read(a.flags["service-account-signing-key-file"])
	if err != nil {
		return "", err
	}
	return pki.Token(key, claims)
}

func (a *apiServer) claims(token string) ([]byte, error) {
	key, err := a.read(a.flags["service-account-key-file"])
	if err != nil {
		return nil, err
	}
	return pki.Claims(key, token)
}

func colons(b []byte) string {
	var parts []string
	for _, one := range b {
		parts = append(parts, fmt.Sprintf("%02X", one))
	}
	return strings.Join(parts, ":")
}
