package kubelet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/event"
)

// podSandbox is what `crictl pods` lists. A pod gets a new one after the previous one was stopped.
type podSandbox struct {
	id               string
	created          time.Time
	attempt          int
	stopped, removed bool
}

// replaceSandbox gives a pod whose containers have all exited a new sandbox; mu is held.
func (k *Kubelet) replaceSandbox(p *pod, now time.Time) {
	if slices.ContainsFunc(p.containers, (*container).running) {
		return
	}
	_ = k.machine.Files().RemoveAll(p.own()) // it may not exist
	p.former, p.podSandbox = p.podSandbox, &podSandbox{id: k.newID(), created: now, attempt: p.attempt + 1}
	time.AfterFunc(sandbox, k.look)
}

// sandboxes returns the newest first. The kubelet keeps one stopped sandbox for each pod; mu is held.
func (p *pod) sandboxes() []*podSandbox {
	return slices.DeleteFunc([]*podSandbox{p.podSandbox, p.former}, func(s *podSandbox) bool { return s == nil || s.removed })
}

func (c *crictl) pods() int {
	named, err := regexp.Compile(c.given["name"])
	if err != nil {
		return c.Fail("--name: %v", err)
	}
	rows := [][]string{{"POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"}}
	var ids []string
	c.k.mu.Lock()
	for _, p := range slices.Backward(c.k.pods) {
		for _, s := range p.sandboxes() {
			state := map[bool]string{false: "Ready", true: "NotReady"}[s.stopped]
			if !named.MatchString(p.name) || !strings.Contains(p.Metadata.Namespace, c.given["namespace"]) ||
				c.given.Has("state") && !strings.EqualFold(state, c.given["state"]) {
				continue
			}
			ids = append(ids, s.id+"\n")
			rows = append(rows, []string{
				s.id[:13], ago(time.Since(s.created)), state, p.name, p.Metadata.Namespace, fmt.Sprint(s.attempt), "(default)",
			})
		}
	}
	c.k.mu.Unlock()
	if c.given.Has("q") {
		fmt.Fprint(c.Stdout, strings.Join(ids, ""))
	} else {
		columns(c.Stdout, rows)
	}
	return 0
}

// stopPods is `crictl stopp`.
func (c *crictl) stopPods() int {
	return c.eachSandbox("stopping", c.stopSandbox)
}

// removePods is `crictl rmp`.
func (c *crictl) removePods() int {
	if c.given.Has("a") {
		c.k.mu.Lock()
		for _, p := range c.k.pods {
			for _, s := range p.sandboxes() {
				c.args = append(c.args, s.id)
			}
		}
		c.k.mu.Unlock()
	}
	return c.eachSandbox("removing", func(name string, p *pod, s *podSandbox) error {
		c.k.mu.Lock()
		ready := !s.stopped
		c.k.mu.Unlock()
		if ready && !c.given.Has("f") {
			return fmt.Errorf("pod sandbox %q is running, please stop it first", name)
		} else if ready {
			if err := c.stopSandbox(name, p, s); err != nil {
				return err
			}
		}
		c.k.mu.Lock()
		s.removed = true
		c.k.mu.Unlock()
		fmt.Fprintln(c.Stdout, "Removed sandbox", name)
		return nil
	})
}

// eachSandbox finds each argument, which is an ID or its beginning.
func (c *crictl) eachSandbox(doing string, do func(name string, p *pod, s *podSandbox) error) (status int) {
	if len(c.args) == 0 && !c.given.Has("a") {
		return c.Fail("ID cannot be empty: crictl pods lists pods")
	}
	pods, sandboxes := make([]*pod, len(c.args)), make([]*podSandbox, len(c.args))
	for i, name := range c.args { // first, because the kubelet forgets an old sandbox when it replaces the current one
		pods[i], sandboxes[i] = c.k.findSandbox(name)
	}
	for i, name := range c.args {
		err := fmt.Errorf("%s the pod sandbox %q: rpc error: code = NotFound desc = not found", doing, name)
		if sandboxes[i] != nil {
			err = do(name, pods[i], sandboxes[i])
		}
		if c.Ctx.Err() != nil {
			return 130
		} else if err != nil {
			fmt.Fprintln(c.Stderr, "FATA[0000]", err)
			status = 1
		}
	}
	return status
}

func (k *Kubelet) isRemoved(s *podSandbox) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return s.removed
}

func (k *Kubelet) findSandbox(prefix string) (*pod, *podSandbox) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		for _, s := range p.sandboxes() {
			if prefix != "" && strings.HasPrefix(s.id, prefix) {
				return p, s
			}
		}
	}
	return nil, nil
}

// stopSandbox kills a sandbox's containers without a grace period, as containerd does.
func (c *crictl) stopSandbox(name string, p *pod, s *podSandbox) error {
	var running []*container
	c.k.mu.Lock()
	if !s.stopped {
		s.stopped, running = true, slices.Clone(p.containers)
	}
	c.k.mu.Unlock()
	for _, one := range running {
		if one.running() {
			c.Changed(event.ChangedStop, one.Name)
			one.program.Kill()
		}
	}
	for slices.ContainsFunc(running, (*container).running) {
		if err := c.Sleep(10 * time.Millisecond); err != nil {
			return err
		}
	}
	fmt.Fprintln(c.Stdout, "Stopped sandbox", name)
	return nil
}
