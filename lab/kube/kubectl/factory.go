package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
)

// factory is what the commands of one call work with: the flags that all have, the kubeconfig,
// and a connection that is made when somebody first asks.
type factory struct {
	*shell.Process
	kubeconfig, context, server, namespace, as, timeout, token string
	cluster, user, ca, cert, key                               string
	groups                                                     []string
	insecure                                                   bool

	at    *kubeconfig.Context
	conn  conn
	from  *network.Host // where it runs
	open  func(*kubeconfig.Context) conn
	minds bool // it ends by itself at Ctrl-C, with 1
	met   bool // what the server has is known
	fails int  // what it ends with after an error, if that is more than 1

	found []*resource.Type // that definitions have made
	asked bool             // found is known

	verbose int   // -v
	pid     int64 // in the log

	inOrder []*cobra.Command // those of the root, which cobra sorts by name when it is asked for them
	top     *cobra.Command
}

// conn is the way to a server.
type conn interface {
	rest.Asker
	Close()
}

// dial makes one from a host.
func dial(from *network.Host) func(*kubeconfig.Context) conn {
	return func(at *kubeconfig.Context) conn {
		return kubeconfig.Keep(func(ctx context.Context) (*rest.Conn, error) { return at.Dial(ctx, from) })
	}
}

func (f *factory) flags(set *pflag.FlagSet) {
	set.StringVar(&f.kubeconfig, "kubeconfig", "", "Path to the kubeconfig file to use for CLI requests.")
	set.StringVar(&f.context, "context", "", "The name of the kubeconfig context to use")
	set.StringVarP(&f.server, "server", "s", "", "The address and port of the Kubernetes API server")
	set.StringVarP(&f.namespace, "namespace", "n", "", "If present, the namespace scope for this CLI request")
	set.StringVar(&f.as, "as", "", "Username to impersonate for the operation.")
	set.StringArrayVar(&f.groups, "as-group", nil, "Group to impersonate for the operation, this flag can be repeated to specify multiple groups.")
	set.StringVar(&f.cluster, "cluster", "", "The name of the kubeconfig cluster to use")
	set.StringVar(&f.user, "user", "", "The name of the kubeconfig user to use")
	set.StringVar(&f.ca, "certificate-authority", "", "Path to a cert file for the certificate authority")
	set.StringVar(&f.cert, "client-certificate", "", "Path to a client certificate file for TLS")
	set.StringVar(&f.key, "client-key", "", "Path to a client key file for TLS")
	set.StringVar(&f.token, "token", "", "Bearer token for authentication to the API server")
	set.StringVar(&f.timeout, "request-timeout", "0", "The length of time to wait before giving up on a single server request.")
	set.IntVarP(&f.verbose, "v", "v", 0, "number for the log level verbosity")
	set.BoolVar(&f.insecure, "insecure-skip-tls-verify", false, "If true, the server's certificate will not be checked for validity.")
}

func (f *factory) read(name string) ([]byte, error) { return f.FS.ReadFile(f.Path(name)) }

// global gives a flag that all commands have.
func (f *factory) global(name string) *pflag.Flag {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	(&factory{}).flags(set)
	return set.Lookup(name)
}

// connect reads how to reach the server; nothing is sent yet.
func (f *factory) connect() error {
	if f.at != nil {
		return nil
	}
	config, err := f.config()
	if err != nil {
		return err
	}
	if name := cmp.Or(f.context, config.Text("current-context")); f.cluster+f.user != "" && name != "" {
		for field, value := range map[string]string{"cluster": f.cluster, "user": f.user} {
			if value != "" {
				config.Put("contexts", "context", name, object.Map{field: value})
			}
		}
	}
	who := config.Named("contexts", cmp.Or(f.context, config.Text("current-context"))).Text("user")
	user := config.Named("users", who)
	if who != "" && user == nil && f.user == "" {
		return f.login()
	}
	if len(f.groups) > 0 && f.as == "" {
		return fmt.Errorf("requesting uid, groups or user-extra for %s without impersonating a user", who)
	}
	var twice kubeconfig.Wrong
	if f.cert != "" && user["client-certificate-data"] != nil {
		twice = append(twice, fmt.Errorf("client-cert-data and client-cert are both specified for %s. client-cert-data will override.", who))
	}
	if f.key != "" && user["client-key-data"] != nil {
		twice = append(twice, fmt.Errorf("client-key-data and client-key are both specified for %s; client-key-data will override", who))
	}
	if len(twice) > 0 {
		return twice
	}
	at, err := config.Context(f.context, f.read)
	if errors.Is(err, kubeconfig.ErrEmpty) {
		at, err = &kubeconfig.Context{Server: "http://localhost:8080"}, nil
	}
	if err != nil {
		return err
	}
	for _, one := range []struct {
		name string
		to   *[]byte
	}{{f.ca, &at.CA}, {f.cert, &at.Cert}, {f.key, &at.Key}} {
		if one.name != "" {
			if *one.to, err = f.read(one.name); err != nil {
				return fmt.Errorf("unable to read %s: %w", one.name, err)
			}
		}
	}
	at.Server = strings.TrimSuffix(cmp.Or(f.server, at.Server), "/")
	if !strings.Contains(at.Server, "://") {
		at.Server = "http://" + at.Server
	}
	at.Insecure = at.Insecure || f.insecure
	at.Token = cmp.Or(f.token, at.Token)
	f.at = at
	f.conn = f.open(at)
	return nil
}

// login asks for a name and a password, as kubectl does of a user that the file does not have.
// No API server takes them any more.
func (f *factory) login() error {
	for _, what := range []string{"Username", "Password"} {
		fmt.Fprintf(f.Stdout, "Please enter %s: ", what)
		if what == "Password" {
			f.HideTyping(true)
			defer f.HideTyping(false)
		}
		var text string
		if _, err := fmt.Fscanln(f.Stdin, &text); errors.Is(err, io.EOF) {
			return err
		}
	}
	return object.Refuse(401, "Unauthorized", "Unauthorized")
}

func (f *factory) close() {
	if f.conn != nil {
		f.conn.Close()
	}
}

// ns is the namespace to work in.
func (f *factory) ns() string {
	if f.at != nil && f.namespace == "" {
		return cmp.Or(f.at.Namespace, "default")
	}
	return cmp.Or(f.namespace, "default")
}

// Ask implements rest.Asker with the flags that each request obeys.
func (f *factory) Ask(ctx context.Context, r *rest.Request) (*rest.Answer, error) {
	ctx, cancel, err := f.prepare(ctx, r)
	if err != nil {
		return nil, err
	}
	defer cancel()
	began := f.Now()
	a, err := f.conn.Ask(ctx, r)
	if errors.Is(err, rpc.ErrClosed) && r.Method == "GET" && ctx.Err() == nil {
		// The server went away before it had answered: kubectl asks once more.
		if a, err = f.conn.Ask(ctx, r); err != nil {
			return nil, several{fmt.Errorf("%w - error from a previous attempt: unexpected EOF", f.unreached(r, err))}
		}
	}
	if errors.Is(err, kubeconfig.ErrPlain) {
		a, err = &rest.Answer{Code: 400, Body: []byte(err.Error())}, nil
	}
	if err != nil {
		return nil, f.unreached(r, err)
	}
	if f.verbose > 5 {
		f.klog("I", "round_trippers.go:632", fmt.Sprintf(`"Response" verb=%q url=%q status="%d %s" milliseconds=%d`, r.Method, f.address(r), a.Code, http1.StatusText(a.Code), f.Now().Sub(began).Milliseconds()))
	}
	explained(r, a)
	for _, text := range a.Warnings {
		fmt.Fprintln(f.Stderr, "Warning:", text)
	}
	return a, nil
}

// Watch implements rest.Asker.
func (f *factory) Watch(ctx context.Context, r *rest.Request, each func(string, object.Object) error) error {
	ctx, cancel, err := f.prepare(ctx, r)
	if err != nil {
		return err
	}
	defer cancel()
	return f.conn.Watch(ctx, r, each)
}

func (f *factory) prepare(ctx context.Context, r *rest.Request) (context.Context, context.CancelFunc, error) {
	if err := f.connect(); err != nil {
		return nil, nil, err
	}
	r.As, r.Groups, r.Token = f.as, f.groups, f.at.Token
	limit, err := f.limit()
	if err != nil {
		return nil, nil, err
	}
	if limit == 0 {
		return ctx, func() {}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	return ctx, cancel, nil
}

// address is the URL of a request.
func (f *factory) address(r *rest.Request) string {
	query := maps.Clone(r.Query)
	if limit, err := f.limit(); err == nil && limit > 0 {
		if query == nil {
			query = url.Values{}
		}
		query.Set("timeout", limit.String())
	}
	if len(query) == 0 {
		return f.at.Server + r.Path
	}
	return f.at.Server + r.Path + "?" + query.Encode()
}

// klog writes a line of the log, which goes to stderr.
func (f *factory) klog(level, place, text string) {
	now := f.Now().UTC()
	if f.pid == 0 {
		f.pid = 1000 + now.UnixMilli()%30000 // any that is the same on each line
	}
	fmt.Fprintf(f.Stderr, "%s%s %7d %s] %s\n", level, now.Format("0102 15:04:05.000000"), f.pid, place, text)
}

// unreached names the request that got no answer.
func (f *factory) unreached(r *rest.Request, err error) error {
	if _, ok := err.(*object.Status); ok {
		return err
	}
	switch {
	case errors.Is(err, rpc.ErrClosed):
		err = errors.New("EOF")
	case errors.Is(err, context.DeadlineExceeded):
		err = fmt.Errorf("%w (Client.Timeout exceeded while awaiting headers)", context.DeadlineExceeded)
	}
	return &unreachable{r.Method, f.address(r), err}
}

// limit is --request-timeout; 0 is none.
func (f *factory) limit() (time.Duration, error) {
	text := f.timeout
	if strings.Trim(text, "0123456789") == "" {
		text += "s"
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		return 0, fmt.Errorf("invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)")
	}
	return d, nil
}

// client asks for objects.
func (f *factory) client() rest.Client { return rest.Client{Asker: f} }
