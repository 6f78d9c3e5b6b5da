package apiserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/rest"
)

// hooks are what a server has begun, in the order in which it tells of them.
const hooks = "start-apiserver-admission-initializer generic-apiserver-start-informers priority-and-fairness-config-consumer priority-and-fairness-filter " +
	"storage-object-count-tracker-hook start-apiextensions-informers start-apiextensions-controllers crd-informer-synced start-system-namespaces-controller " +
	"start-cluster-authentication-info-controller start-kube-apiserver-identity-lease-controller start-kube-apiserver-identity-lease-garbage-collector " +
	"start-legacy-token-tracking-controller start-service-ip-repair-controllers rbac/bootstrap-roles scheduling/bootstrap-system-priority-classes " +
	"priority-and-fairness-config-producer bootstrap-controller start-kubernetes-service-cidr-controller aggregator-reload-proxy-client-cert " +
	"start-kube-aggregator-informers apiservice-status-local-available-controller apiservice-status-remote-available-controller " +
	"apiservice-registration-controller apiservice-discovery-controller kube-apiserver-autoregistration autoregister-completion " +
	"apiservice-openapi-controller apiservice-openapiv3-controller"

// checks are those of /livez, /readyz or /healthz.
func checks(kind string) []string {
	all := []string{"ping", "log", "etcd"}
	if kind == "readyz" {
		all = append(all, "etcd-readiness", "informer-sync")
	}
	for _, hook := range strings.Fields(hooks) {
		if hook != "autoregister-completion" {
			hook = "poststarthook/" + hook
		}
		all = append(all, hook)
	}
	if kind == "readyz" {
		all = append(all, "shutdown")
	}
	return all
}

// healthKey is asked for to see whether etcd answers. Nothing lies there.
const healthKey = registry + "health"

// healthPatience is how long etcd may take for it (--etcd-healthcheck-timeout).
const healthPatience = 2 * time.Second

// Ready returns an error if one of the server's etcd clusters does not respond.
func (s *Server) Ready(ctx context.Context) error { return s.checkEtcd(ctx, s.Options.healthTimeout) }

func (s *Server) checkEtcd(ctx context.Context, timeout time.Duration) error {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err := s.read(limited, healthKey)
	for _, c := range s.cache[1:] {
		err = cmp.Or(err, c.reach(limited))
	}
	if err == nil {
		return nil
	}
	if limited.Err() != nil {
		err = context.DeadlineExceeded
	}
	return fmt.Errorf("error getting data from etcd: %w", err)
}

// Informed returns an error while a cache is not filled, or holds objects that cannot be decrypted.
func (s *Server) Informed() error {
	for _, c := range s.cache {
		if !c.usable() {
			return errors.New("informers have not synced yet")
		}
	}
	return nil
}

func (c *cache) usable() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, one := range c.objects {
		if one.closed != nil {
			return false
		}
	}
	return c.synced
}

// failing tells why a check fails.
func (s *Server) failing(check string, etcd error) error {
	switch check {
	case "etcd", "etcd-readiness":
		return etcd
	case "informer-sync":
		return s.Informed()
	case "poststarthook/rbac/bootstrap-roles":
		s.access.mu.Lock()
		defer s.access.mu.Unlock()
		if !s.access.known {
			return fmt.Errorf("not finished")
		}
	}
	return nil
}

// health answers for /livez, /readyz, /healthz and the checks below them.
func (s *Server) health(ctx context.Context, path string, r *rest.Request) *rest.Answer {
	kind, single, _ := strings.Cut(path, "/")
	all := checks(kind)
	excluded := r.Query["exclude"]
	var etcd error
	if (single == "" || strings.HasPrefix(single, "etcd")) && !slices.Contains(excluded, "etcd") {
		timeout := s.Options.healthTimeout
		if single == "etcd-readiness" {
			timeout = s.Options.readyTimeout
		} else if path == "readyz" {
			timeout = min(timeout, s.Options.readyTimeout)
		}
		etcd = s.checkEtcd(ctx, timeout)
	}
	if single != "" {
		if !slices.Contains(all, single) {
			return refuse(errNoSuch)
		}
		if err := s.failing(single, etcd); err != nil {
			return plainText(500, "internal server error: "+err.Error()+"\n")
		}
		return plainText(200, "ok")
	}
	var b strings.Builder
	failed := false
	for _, check := range all {
		switch err := s.failing(check, etcd); {
		case slices.Contains(excluded, check):
			fmt.Fprintf(&b, "[+]%s excluded: ok\n", check)
		case err != nil:
			failed = true
			fmt.Fprintf(&b, "[-]%s failed: reason withheld\n", check)
		default:
			fmt.Fprintf(&b, "[+]%s ok\n", check)
		}
	}
	_, verbose := r.Query["verbose"]
	switch {
	case failed:
		if client.DirectFrom(ctx) == nil {
			s.Log("I", "healthz.go:280", fmt.Sprintf("etcd check failed: %s\n[-]etcd failed: %v", kind, etcd))
		}
		return plainText(500, b.String()+kind+" check failed\n")
	case verbose:
		return plainText(200, b.String()+kind+" check passed\n")
	}
	return plainText(200, "ok")
}

func plainText(code int, text string) *rest.Answer {
	return &rest.Answer{Code: code, Type: "text/plain; charset=utf-8", Body: []byte(text)}
}
