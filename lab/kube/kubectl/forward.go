package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/network/http1"
)

// serve opens a port and answers its connections, until ctx ends.
func (f *factory) serve(ctx context.Context, port int, each func(net.Conn)) error {
	l, err := f.from.Listen(port)
	if err != nil {
		return fmt.Errorf("listen tcp 127.0.0.1:%d: bind: address already in use", port)
	}
	context.AfterFunc(ctx, func() { _ = l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			stop := context.AfterFunc(ctx, func() { _ = c.Close() })
			go func() {
				defer stop()
				each(c)
			}()
		}
	}()
	return nil
}

// forwarded is LOCAL:REMOTE of port-forward.
type forwarded struct{ local, remote int }

// patience is how long a connection to a pod may take.
const patience = 30 * time.Second

func portForward(f *factory) *cobra.Command {
	c := &cobra.Command{
		Use: "port-forward TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]", Short: "Forward one or more local ports to a pod",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) < 2 {
				return wrong(c, "TYPE/NAME and list of ports are required for port-forward")
			}
			arg := args[0]
			if !strings.Contains(arg, "/") {
				arg = "pod/" + arg
			}
			items, err := f.find(c.Context(), &query{args: []string{arg}})
			if err != nil {
				return alone(err)
			}
			i := items[0]
			selector := i.object.Map("spec", "selector")
			switch {
			case i.Kind == "Service" && len(selector) == 0:
				return fmt.Errorf("cannot attach to *v1.Service: invalid service '%s': Service is defined without a selector", i.name)
			case i.Kind != "Pod" && selector == nil:
				return fmt.Errorf("cannot attach to *%s.%s: selector for *%[1]s.%[2]s not implemented", i.Version, i.Kind)
			}
			pod, err := f.podOf(c.Context(), arg)
			if err != nil {
				return err
			}
			var ports []forwarded
			for _, one := range args[1:] {
				p, err := portsOf(one, i, pod)
				if err != nil {
					return err
				}
				ports = append(ports, p)
			}
			if phase := pod.object.Text("status", "phase"); phase != "Running" {
				return fmt.Errorf("unable to forward port because pod is not running. Current status=%s", phase)
			}
			return f.forward(pod, ports)
		},
	}
	c.Flags().StringSlice("address", []string{"localhost"}, "Addresses to listen on (comma separated). Only accepts IP addresses or localhost as a value.")
	c.Flags().Duration("pod-running-timeout", time.Minute, "The length of time (like 5s, 2m, or 3h, higher than zero) to wait until at least one pod is running")
	return c
}

// portsOf reads [LOCAL:]REMOTE. The remote one is a service's, or may be the name of one.
func portsOf(arg string, of, pod *item) (p forwarded, err error) {
	local, remote, two := strings.Cut(arg, ":")
	if !two {
		remote = local
	}
	if of.Kind == "Service" {
		found := false
		for _, one := range of.object.Items("spec", "ports") {
			if port := fmt.Sprint(one.Int("port")); port == remote || one.Text("name") == remote {
				if found = true; !two {
					local = port
				}
				if remote = fmt.Sprint(one["targetPort"]); of.object.Text("spec", "clusterIP") == "None" {
					remote = port
				}
				break
			}
		}
		if !found {
			return p, fmt.Errorf("Service %s does not have a service port %s", of.name, remote)
		}
	}
	if _, err := strconv.Atoi(remote); err != nil {
		name := remote
		for _, container := range pod.object.Items("spec", "containers") {
			for _, one := range container.Items("ports") {
				if one.Text("name") == name {
					remote = fmt.Sprint(one.Int("containerPort"))
				}
			}
		}
		if remote == name {
			return p, fmt.Errorf("Pod '%s' does not have a named port '%s'", pod.name, name)
		}
		if !two && of.Kind != "Service" {
			local = remote
		}
	}
	if p.local, err = strconv.Atoi(cmp.Or(local, "0")); err != nil || p.local > 65535 {
		return p, fmt.Errorf("error parsing local port '%s'", local)
	}
	if p.remote, err = strconv.Atoi(remote); err != nil || p.remote < 1 || p.remote > 65535 {
		return p, fmt.Errorf("remote port must be > 0")
	}
	return p, nil
}

// freely is the first port for those who do not mind which.
const freely = 40000

// forward carries connections to the ports of a pod, until one cannot be.
func (f *factory) forward(pod *item, ports []forwarded) error {
	ctx, cancel := context.WithCancel(f.Ctx)
	defer cancel()
	lost := make(chan error, 1)
	var telling sync.Mutex
	tell := func(say func()) {
		telling.Lock()
		defer telling.Unlock()
		say()
	}
	for _, p := range ports {
		carry := func(c net.Conn) {
			defer c.Close()
			tell(func() { _ = f.say("Handling connection for %d", p.local) })
			err := f.reach(pod, p.remote, c)
			if err != nil {
				tell(func() {
					f.klog("E", "portforward.go:424", fmt.Sprintf(`"Unhandled Error" err="an error occurred forwarding %d -> %d: error forwarding port %[2]d to pod %s: %v"`, p.local, p.remote, pod.name, err))
				})
				select {
				case lost <- errors.New("lost connection to pod"):
				default:
				}
			}
		}
		whichever := p.local == 0
		if whichever {
			p.local = freely
		}
		err := f.serve(ctx, p.local, carry)
		for ; whichever && err != nil && p.local < freely+100; err = f.serve(ctx, p.local, carry) {
			p.local++
		}
		if err != nil {
			fmt.Fprintf(f.Stderr, "Unable to listen on port %d: Listeners failed to create with the following errors: [unable to create listener: Error %v]\n", p.local, strings.Replace(err.Error(), "tcp", "tcp4", 1))
			return fmt.Errorf("unable to listen on any of the requested ports: [{%d %d}]", p.local, p.remote)
		}
		if err := f.say("Forwarding from 127.0.0.1:%d -> %d\nForwarding from [::1]:%[1]d -> %[2]d", p.local, p.remote); err != nil {
			return err
		}
	}
	select {
	case err := <-lost:
		return err
	case <-f.Ctx.Done():
		return f.Ctx.Err()
	}
}

// reach carries what a connection says to a port of a pod and back. Programs listen only in
// static pods, which have the network of their machine.
func (f *factory) reach(pod *item, port int, c net.Conn) error {
	if !pod.object.True("spec", "hostNetwork") {
		_, _ = c.Read(make([]byte, 4096)) // so that the connection ends, and is not reset
		return fmt.Errorf("failed to connect to localhost:%d inside namespace: connect: connection refused (the lab "+
			"does not simulate this container's server)", port)
	}
	there, err := f.from.Tunnel(pod.object.Text("status", "hostIP"), port, patience)
	if err != nil {
		return err
	}
	defer there.Close()
	go func() {
		_, _ = io.Copy(there, c)
		there.Close()
	}()
	_, _ = io.Copy(c, there) // either end may end it
	return nil
}

// proxy serves the API without asking who somebody is: that is known from the kubeconfig.
func proxy(f *factory) *cobra.Command {
	var port int
	c := &cobra.Command{Use: "proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix]", Short: "Run a proxy to the Kubernetes API server", RunE: func(*cobra.Command, []string) error {
		if port < 0 || port > 65535 {
			return fmt.Errorf("listen tcp: address %d: invalid port", port)
		}
		if err := f.connect(); err != nil {
			return err
		}
		if port == 0 {
			port = freely
		}
		err := f.serve(f.Ctx, port, func(c net.Conn) {
			http1.Serve(f.Ctx, c, nil, func(ctx context.Context, w *http1.Response, q *http1.Request) {
				if strings.Contains(q.Path, "/pods/") && (strings.HasSuffix(q.Path, "/exec") || strings.HasSuffix(q.Path, "/attach")) {
					w.Status(403)
					w.WriteString("Forbidden")
					return
				}
				rest.HTTP(ctx, relay{f.conn}, w, q)
			})
		})
		if err != nil {
			return err
		}
		if err := f.say("Starting to serve on 127.0.0.1:%d", port); err != nil {
			return err
		}
		<-f.Ctx.Done()
		return f.Ctx.Err()
	}}
	c.Flags().IntVarP(&port, "port", "p", 8001, "The port on which to run the proxy. Set to 0 to pick a random port.")
	c.Flags().String("address", "127.0.0.1", "The IP address on which to serve on.")
	return c
}

// relay answers with what another server says.
type relay struct{ to rest.Asker }

func (r relay) Answer(ctx context.Context, q *rest.Request) *rest.Answer {
	a, err := r.to.Ask(ctx, q)
	if err != nil {
		return &rest.Answer{Code: 502, Type: "text/plain", Body: []byte("Error trying to reach service: '" + err.Error() + "'")}
	}
	return a
}

func (r relay) Watch(ctx context.Context, q *rest.Request, send func(string, []byte) error) *rest.Answer {
	err := r.to.Watch(ctx, q, func(kind string, o object.Object) error { return send(kind, o.Encode()) })
	if refused, ok := err.(*object.Status); ok {
		return &rest.Answer{Code: refused.Code, Type: "application/json", Body: refused.Object().Encode()}
	}
	return nil
}
