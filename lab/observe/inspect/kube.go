package inspect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/kubectl"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
)

// anyServer is the host name in the grader's kubeconfig. It stands for the first API server that works.
const (
	anyServer    = "kubernetes"
	anyServerURL = "https://" + anyServer + ":6443"
)

// graderFiles holds only the grader's kubeconfig, so the learner's current context and namespace have no effect.
var graderFiles = sync.OnceValue(func() *files.FS {
	const config = `{"current-context":"grader","contexts":[{"name":"grader","context":{"cluster":"c","user":"u"}}],
"clusters":[{"name":"c","cluster":{"server":"` + anyServerURL + `"}}],
"users":[{"name":"u","user":{"token":"grader"}}]}`
	fs := files.New(time.Now)
	err := errors.Join(fs.Mkdir("/root/.kube", 0o700), fs.WriteFile("/root/.kube/config", []byte(config), 0o600))
	if err != nil {
		panic(err) // the filesystem is empty
	}
	return fs.ReadOnly()
})

// kubectl has administrator access, unless the script names a kubeconfig to test its credentials.
func (r *run) kubectl(p *shell.Process) int {
	process := *p
	admin := p.Getenv("KUBECONFIG") == "" &&
		!slices.ContainsFunc(p.Args, func(arg string) bool { return strings.HasPrefix(arg, "--kubeconfig") })
	if admin {
		process.FS = graderFiles()
	}
	return kubectl.CommandVia(func(config *kubeconfig.Context) rest.Asker {
		return &apiClient{run: r, from: p.Host, config: config, admin: admin, sessions: map[APIServer]rest.Server{}}
	})(&process)
}

// apiClient passes kubectl's requests straight to an API server.
type apiClient struct {
	*run
	from     string
	config   *kubeconfig.Context
	admin    bool
	sessions map[APIServer]rest.Server // certificates are verified once per server
}

func (c *apiClient) Watch(context.Context, *rest.Request, func(string, object.Object) error) error {
	c.stop(errWaited)
	return errWaited
}

func (c *apiClient) Ask(_ context.Context, request *rest.Request) (*rest.Answer, error) {
	if !isReadOnly(request) {
		err := fmt.Errorf("%s %s is not allowed: checks are read-only", request.Method, request.Path)
		c.stop(err)
		return nil, err
	}
	repeated := *request
	before, err := c.send(&repeated)
	c.watch(func() bool {
		now, _ := c.send(&repeated)
		return !bytes.Equal(content(now), content(before))
	})
	// An outage must not pass for the absence of something, as in `if kubectl get ... | grep ...; then fail; fi`.
	if c.admin && c.config.Server == anyServerURL {
		if err != nil {
			c.stop(err)
		} else if before.Code >= 500 {
			c.stop(fmt.Errorf("the API server is not working: %s returned status %d", request.Path, before.Code))
		}
	}
	return before, err
}

func isReadOnly(r *rest.Request) bool {
	if r.Method == "POST" { // kubectl auth can-i and whoami
		return strings.HasPrefix(r.Path, "/apis/auth") && strings.HasPrefix(path.Base(r.Path), "selfsubject")
	}
	_, pod, _ := strings.Cut(r.Path, "/pods/")
	_, subresource, _ := strings.Cut(pod, "/")
	return r.Method == "GET" && (subresource == "" || subresource == "log" || subresource == "status")
}

// send tries each API server behind the configured address until one can reach etcd.
func (c *apiClient) send(request *rest.Request) (answer *rest.Answer, err error) {
	address, err := url.Parse(c.config.Server)
	if err != nil {
		return nil, err
	}
	if address.Scheme != "https" {
		return nil, fmt.Errorf("no API server listens at %s", c.config.Server)
	}
	host, machines := address.Hostname(), c.cluster.Machines()
	anywhere := c.admin && host == anyServer
	balancer := slices.IndexFunc(machines, func(m Machine) bool {
		return m.LoadBalancer && addresses(c.cluster, host, c.from, m.Name, m.IP)
	})
	balanced := anywhere || balancer >= 0
	port, _ := strconv.Atoi(address.Port()) // without one, nothing accepts the connection
	accepts := func(m Machine) bool {
		if balancer >= 0 {
			return c.cluster.Accepts(machines[balancer].Name, m.IP, port)
		}
		return anywhere || c.cluster.Accepts(c.from, host, port)
	}
	ctx, cancel := context.WithTimeout(context.Background(), waitLimit)
	defer cancel()
	for _, m := range machines {
		if m.API == nil || !balanced && !addresses(c.cluster, host, c.from, m.Name, m.IP) || !accepts(m) {
			continue
		}
		server, err := c.connect(m.API, host)
		if err != nil {
			return nil, err
		}
		if answer = server.Answer(client.WithDirect(ctx, etcdFrom(c.cluster, m.Name)), request); answer.Code < 500 {
			break
		}
	}
	if answer == nil {
		if !balanced && slices.ContainsFunc(machines, func(m Machine) bool {
			return m.API != nil && addresses(c.cluster, host, c.from, m.Name, m.IP)
		}) {
			return nil, fmt.Errorf("no API server accepts connections at %s", c.config.Server)
		}
		return nil, errors.New("the API server is not running")
	}
	return answer, nil
}

func (c *apiClient) connect(api APIServer, host string) (server rest.Server, err error) {
	if c.admin {
		return api.Connect(nil, host)
	}
	if c.sessions[api] == nil {
		c.sessions[api], err = api.Connect(c.config, host)
	}
	return c.sessions[api], err
}

// content is a response without a list's own metadata, whose resourceVersion changes with every unrelated write.
func content(answer *rest.Answer) []byte {
	if answer == nil {
		return nil
	}
	kind, _, _ := bytes.Cut(answer.Body, []byte(","))
	if _, items, ok := bytes.Cut(answer.Body, []byte(`,"items":[`)); ok && bytes.HasSuffix(kind, []byte(`List"`)) {
		return items
	}
	return answer.Body
}
