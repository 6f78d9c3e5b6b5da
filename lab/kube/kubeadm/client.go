package kubeadm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/network/secure"
)

// The kinds that kubeadm asks for.
var (
	secrets     = resource.Of("", "secrets")
	configMaps  = resource.Of("", "configmaps")
	nodes       = resource.Of("", "nodes")
	pods        = resource.Of("", "pods")
	daemonSets  = resource.Of("apps", "daemonsets")
	deployments = resource.Of("apps", "deployments")
	jobs        = resource.Of("batch", "jobs")

	clusterRoleBindings = resource.Of("rbac.authorization.k8s.io", "clusterrolebindings")
)

const (
	system    = "kube-system"
	adminConf = "/etc/kubernetes/admin.conf"
	patience  = 10 * time.Second // of one request
	callLimit = time.Minute      // timeouts.kubernetesAPICall

	superAdminConf = "/etc/kubernetes/super-admin.conf"
)

// server is an API server that somebody is known to.
type server struct {
	asked func(*kubeconfig.Context, *rest.Request, error) // may be nil
	rest.Client
	context *kubeconfig.Context
	keeper  *kubeconfig.Keeper
}

func (t *tool) read(name string) ([]byte, error) {
	text, err := t.FS.ReadFile(t.Path(name))
	if err != nil {
		return nil, secure.OpenError(name, err)
	}
	return text, nil
}

// api reads a kubeconfig; nothing is asked yet.
func (t *tool) api(file string) (*server, error) {
	text, err := t.read(file)
	if err != nil {
		return nil, fmt.Errorf("failed to load admin kubeconfig: %w", err)
	}
	config, err := kubeconfig.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("failed to load admin kubeconfig: %w", err)
	}
	at, err := config.Context("", t.read)
	if err != nil {
		return nil, fmt.Errorf("failed to create API client configuration from kubeconfig: %w", err)
	}
	return t.reach(at), nil
}

// admin is api for --kubeconfig, or for admin.conf if the command has no such flag.
func (t *tool) admin() (*server, error) { return t.api(cmp.Or(t.text("kubeconfig"), adminConf)) }

func (t *tool) reach(at *kubeconfig.Context) *server {
	a := &server{context: at, asked: t.Asked}
	a.keeper = kubeconfig.Keep(func(ctx context.Context) (*rest.Conn, error) { return at.Dial(ctx, t.From) })
	a.Client = rest.Client{Asker: a}
	return a
}

func (a *server) close() { a.keeper.Close() }

// Ask implements rest.Asker. What is no answer reads as it does from package net/http.
func (a *server) Ask(ctx context.Context, r *rest.Request) (*rest.Answer, error) {
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	answer, err := a.keeper.Ask(limited, r)
	if failure := err; a.asked != nil {
		if err == nil && answer.Code >= 500 {
			failure = fmt.Errorf("HTTP status %d", answer.Code)
		}
		a.asked(a.context, r, failure)
	}
	if err != nil {
		at := a.context.Server + r.Path
		query := r.Query.Encode()
		if r.Method != "GET" {
			query = "timeout=10s"
		}
		if query != "" {
			at += "?" + query
		}
		err = &url.Error{Op: r.Method[:1] + strings.ToLower(r.Method[1:]), URL: at, Err: err}
	}
	return answer, err
}

// Watch implements rest.Asker.
func (a *server) Watch(ctx context.Context, r *rest.Request, each func(string, object.Object) error) error {
	return a.keeper.Watch(ctx, r, each)
}

// put makes an object, or puts it in the place of the one that is there.
func (a *server) put(ctx context.Context, t *resource.Type, o object.Object) error {
	_, err := a.Create(ctx, t, o)
	if object.IsReason(err, "AlreadyExists") {
		_, err = a.Update(ctx, t, o, "")
	}
	return err
}

// putLines makes objects that are written in JSON, one a line.
func (a *server) putLines(ctx context.Context, text string) error {
	for line := range strings.Lines(text) {
		o, err := object.Parse([]byte(line))
		if err == nil {
			err = a.put(ctx, resource.OfKind(o.APIVersion(), o.Kind()), o)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// change changes an object, again if somebody else was quicker.
func (a *server) change(ctx context.Context, t *resource.Type, namespace, name string, do func(object.Object)) error {
	for {
		o, err := a.Get(ctx, t, namespace, name)
		if err != nil {
			return err
		}
		do(o)
		if _, err = a.Update(ctx, t, o, ""); !object.IsReason(err, "Conflict") {
			return err
		}
	}
}

// again tries something until it works or time is up. A refusal of the API server is final.
func (t *tool) again(limit, every time.Duration, try func() error) error {
	for began := t.Now(); ; {
		err := try()
		var refused *object.Status
		if err == nil || t.Now().Sub(began) >= limit || errors.As(err, &refused) && refused.Code < 500 && refused.Code != 404 && refused.Code != 403 {
			return err
		}
		if t.Sleep(every) != nil {
			return err
		}
	}
}

// fresh makes an object of a few words.
func fresh(t *resource.Type, namespace, name string) object.Object {
	o := object.Object{"apiVersion": t.APIVersion(), "kind": t.Kind, "metadata": object.Map{"name": name}}
	if namespace != "" {
		o.Set(namespace, "metadata", "namespace")
	}
	return o
}
