package kubelet

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
)

// withListeners are the programs whose probed ports the lab simulates. Others are probed at any port.
var withListeners = []string{"etcd", "kube-apiserver", "haproxy"}

// probe asks a container how it is, and has it started again if it fails too often.
func (k *Kubelet) probe(c *container, spec object.Object) {
	listens := slices.Contains(withListeners, programOf(spec))
	for _, one := range []struct {
		*manifest.Probe
		kind string
		once bool
	}{{c.Startup, "startup", true}, {c.Liveness, "liveness", false}} {
		if one.Probe == nil {
			continue
		}
		if !c.wait(time.Duration(one.InitialDelay) * time.Second) {
			return
		}
		for failures := 0; ; {
			healthy, refusal := k.ask(c, spec, listens, one.kind, one.Probe)
			if healthy && one.once {
				break
			}
			if failures++; healthy {
				failures = 0
			}
			ready := healthy
			if healthy && c.Ready != nil {
				ready, refusal = k.ask(c, spec, listens, "readiness", c.Ready)
			}
			if c.fails(!ready, refusal) {
				k.changed()
			}
			if failures >= max(one.Failures, 1) {
				k.mu.Lock()
				k.say("I", "kuberuntime_container.go:808", fmt.Sprintf(`"Killing container with a grace period" `+
					`containerName=%q reason="Container %s failed %s probe, will be restarted"`, c.Name, c.Name, one.kind))
				k.mu.Unlock()
				c.stop(grace)
				return
			}
			if !c.wait(one.Every()) {
				return
			}
		}
	}
}

// ask runs one probe without sending packets. refusal is the message of the Unhealthy event, if the program is healthy
// but does not listen at the probe's address. listens means that the program is one of withListeners.
func (k *Kubelet) ask(c *container, spec object.Object, listens bool, kind string, probe *manifest.Probe) (passed bool, refusal string) {
	address, own, listening := k.probeAddress(c, spec, listens, kind, probe)
	if !own || !c.program.Healthy(probe.HTTPGet.Path) {
		return false, ""
	}
	if listening {
		return true, ""
	}
	get := object.Object(spec.Map(kind+"Probe", "httpGet"))
	url := strings.ToLower(cmp.Or(get.Text("scheme"), "http")) + "://" + address + probe.HTTPGet.Path
	return false, fmt.Sprintf("%s probe failed: Get %q: dial tcp %s: connect: connection refused",
		strings.ToUpper(kind[:1])+kind[1:], url, address)
}

// probeAddress returns where a probe connects, whether that is on this machine, and whether it finds a listener there.
func (k *Kubelet) probeAddress(
	c *container, spec object.Object, listens bool, kind string, probe *manifest.Probe,
) (address string, own, listening bool) {
	m, ok := k.machine.(interface {
		HasAddress(ip string) bool
		Listens(host string, port int) bool
	})
	host, port := cmp.Or(spec.Text(kind+"Probe", "httpGet", "host"), k.machine.Address()), c.Port(probe)
	address, target := net.JoinHostPort(host, fmt.Sprint(port)), host
	switch ip, _ := netip.ParseAddr(host); { // the zero value for a name
	case ip.IsUnspecified() || host == "::1" || host == "localhost":
		target = "127.0.0.1"
	case ok && ip.Is4() && !m.HasAddress(host):
		return address, false, false
	}
	return address, true, !ok || port == 0 || !listens || m.Listens(target, port)
}

// MisdirectedProbe returns the address of a probe that cannot reach the serving container of a static Pod, or "".
func (k *Kubelet) MisdirectedProbe(name string) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		c := p.last(name)
		if c == nil || !p.Static() || p.ending || !c.running() {
			continue
		}
		spec := p.workload.container(name)
		for i, probe := range []*manifest.Probe{c.Startup, c.Liveness, c.Ready} {
			if probe == nil {
				continue
			}
			kind := []string{"startup", "liveness", "readiness"}[i]
			if address, _, listening := k.probeAddress(c, spec, true, kind, probe); !listening {
				return address
			}
		}
	}
	return ""
}

// ProbeRefusal returns the message of the latest probe of a static Pod's container, if that found nothing listening.
func (k *Kubelet) ProbeRefusal(container string) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		for _, c := range p.containers { // the previous attempt counts until the latest is ready
			if c.Name == container && p.Static() && !p.ending && c.refusal() != "" && !p.last(container).ready() {
				return c.refusal()
			}
		}
	}
	return ""
}

// programOf returns the name of a container's command, or of its image if that command may be a wrapper script.
func programOf(spec object.Object) string {
	if args := commandOf(spec); len(args) > 0 && slices.Contains(withListeners, path.Base(args[0])) {
		return path.Base(args[0])
	}
	image, _, _ := strings.Cut(path.Base(spec.Text("image")), ":")
	return image
}

// noticeProbeTLS warns where TLS could fail a real probe of etcd: the kubelet has no client certificate for it.
func noticeProbeTLS(c *container, spec object.Object) {
	if programOf(spec) == "etcd" && (spec.Text("livenessProbe", "httpGet", "scheme") == "HTTPS" ||
		strings.Contains(strings.Join(commandOf(spec), " "), "listen-metrics-urls=https:")) {
		c.print("a real probe fails if it uses the wrong scheme or needs a client certificate: " +
			"the lab does not simulate TLS in probes")
	}
}
