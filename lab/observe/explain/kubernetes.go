package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
)

// adminConfig is a parsed admin.conf, kept for as long as the file stays the same.
type adminConfig struct {
	text    []byte
	context *kubeconfig.Context
}

// whyAPIFails explains why a request from a machine to the server of a kubeconfig can fail.
func (s *survey) whyAPIFails(c *chain, from party, server string, r request) {
	at := parseAddress(server)
	way := s.trace(from.machine, at)
	if s.Fleet.Named(way.Machine) == nil {
		c.blame(cause{
			kind: "endpoint", lesson: onAPIPath, evidence: evidence{member: from.machine},
			clause: fmt.Sprintf("The server in the kubeconfig {is} %s, an address that no machine has", at),
		})
		return
	}
	s.blameRoute(c, capitalized(from.name), at, way, r)
	backends, balanced := s.Backends(way.Machine, at.port)
	switch {
	case !balanced && server == "http://localhost:8080" && !way.Listening:
		c.blame(cause{
			kind: "endpoint", lesson: onAPIPath, evidence: evidence{member: from.machine},
			clause: "Without a kubeconfig, kubectl tries `localhost:8080`, where no API server is listening",
		})
	case !balanced:
		s.whyBackendFails(c, from, at, way, r, fmt.Sprintf("The kubeconfig names the server %s.", at))
	case way.Off:
		c.link(onAPIPath, way.Machine, "Requests reach the API servers through the load balancer on %s.", way.Machine)
		c.blame(s.poweredOff(way.Machine))
	case !s.Fleet.Named(way.Machine).Runs("haproxy"):
		c.link(onAPIPath, way.Machine, "Requests reach the API servers through the load balancer on %s.", way.Machine)
		stopped := s.exited(way.Machine, "haproxy", "HAProxy on "+way.Machine, "stopped")
		stopped.lesson = onAPIPath
		c.blame(stopped)
	default:
		s.whyBalancerFails(c, from, way.Machine, at, backends, r)
	}
}

func (s *survey) blameRoute(c *chain, who string, to address, way route, r request) {
	if obstacles := way.obstacles(); obstacles != nil {
		c.link(onAPIPath, way.Machine, "%s cannot connect to %s on %s.", who, to, way.Machine)
		c.blame(obstacles...)
	}
	if r.took > 0 {
		c.blame(atLeast(way.slow, r.took/roundTrips)...)
	}
}

// whyBalancerFails follows a request through a load balancer. It skips a backend that refuses connections, so such a
// backend matters only if all do.
func (s *survey) whyBalancerFails(c *chain, from party, balancer string, front address, backends []string, r request) {
	accepts := func(backend string) bool {
		way := s.trace(balancer, parseAddress(backend))
		return way.Listening && !way.Off && way.obstacles() == nil
	}
	if slices.ContainsFunc(backends, accepts) {
		backends = slices.DeleteFunc(backends, func(backend string) bool { return !accepts(backend) })
	} else {
		c.link(onAPIPath, balancer, "The load balancer on %s has no API server that accepts connections.", balancer)
	}
	for _, backend := range backends {
		at := parseAddress(backend)
		way := s.trace(balancer, at)
		s.blameRoute(c, "The load balancer", at, way, r)
		s.whyBackendFails(c, from, address{host: front.host, port: at.port}, way, r,
			fmt.Sprintf("`haproxy.cfg` on %s forwards requests to port %d.", balancer, at.port))
	}
}

// whyBackendFails explains the end of a route. at has the host name that the client expects in the certificate.
// source is a sentence that says where the address is configured.
func (s *survey) whyBackendFails(c *chain, from party, at address, way route, r request, source string) {
	var a *APIServer
	if s.Fleet.Named(way.Machine) != nil {
		a = s.apiServer(way.Machine)
	}
	if a == nil || a.Listener != nil && !way.Listening {
		c.blame(cause{
			kind: "endpoint", lesson: onAPIPath, evidence: evidence{member: way.Machine}, lead: source,
			clause: fmt.Sprintf("No API server {is} listening on port %d of %s", at.port, cmp.Or(way.Machine, at.host)),
		})
		return
	}
	if a.Listener != nil && from.config != nil {
		server := party{
			machine: a.Name(), config: a.Listener, name: a.title(), owns: "The serving certificate of " + a.title(),
		}
		refused, _ := s.handshake(from, server, at.host)
		c.blame(refused...)
	}
	s.whyAPIServerFails(c, a, r)
}

// kubeClient returns the client that a kubeconfig describes. Credentials that cannot be loaded are not examined.
func kubeClient(name, host string, at *kubeconfig.Context) party {
	config, _ := at.TLS(parseAddress(at.Server).host)
	return party{machine: host, config: config, name: name, owns: "The client certificate in the kubeconfig"}
}

// adminContext returns the administrator's kubeconfig and the machine that has it, or nil.
func (s *survey) adminContext() (*kubeconfig.Context, string) {
	for _, a := range s.apiServers() {
		text, err := a.Files().ReadFile("/etc/kubernetes/admin.conf")
		if err != nil {
			continue
		}
		if !bytes.Equal(text, s.admin.text) {
			s.admin = adminConfig{text: text}
			if config, err := kubeconfig.Parse(text); err == nil {
				s.admin.context, _ = config.Context("", a.Files().ReadFile) // an invalid file describes no path
			}
		}
		return s.admin.context, a.Name()
	}
	return nil, ""
}

// whatIsWrongWithKubernetes examines each API server, and the administrator's way to them.
func (s *survey) whatIsWrongWithKubernetes(c *chain) {
	for _, a := range s.apiServers() {
		s.whyAPIServerFails(c, a, request{})
	}
	for _, m := range s.Fleet.All() {
		for _, program := range staticPods {
			if refusal := s.ProbeRefusal(m.Name(), program); refusal != "" {
				c.blame(cause{
					kind: "probe", lesson: onStaticPods, evidence: evidence{member: m.Name()},
					lead: fmt.Sprintf("The kubelet on %s reports %s, and restarts the container if that continues.",
						m.Name(), code(refusal)),
					clause: fmt.Sprintf("%s on %s {is} not listening at the address of its probes", program, m.Name()),
				})
			}
		}
	}
	if at, host := s.adminContext(); at != nil && s.Fleet.Named(host).Powered() {
		path, client := &chain{}, kubeClient("kubectl", host, at)
		if s.whyAPIFails(path, client, at.Server, request{}); c.lacksAny(path.causes) {
			s.whyAPIFails(c, client, at.Server, request{})
		}
	}
}

// workloadHost is the machine of an incident's application.
const workloadHost = "node01"

// workloadRequest explains a request of an incident's application that failed or was slow.
func (s *survey) workloadRequest(result *event.Event) *chain {
	c, took := &chain{}, time.Duration(result.LatencyMicros)*time.Microsecond
	if result.OK {
		c.say(roleSymptom, onAPIPath, evidence{member: workloadHost}, "A request of the application took %s.", duration(took))
	} else {
		c.say(roleSymptom, onAPIPath, evidence{member: workloadHost}, "A request of the application %s.",
			howItFailed(event.Cause(result.Why), result.Error))
	}
	if at, _ := s.adminContext(); at != nil {
		// It has its own copy of the credentials, and it reads and writes, so a delay hits it twice as often.
		r := request{grows: true, took: took / 2, answered: isFromEtcd(result.Error)}
		s.whyAPIFails(c, party{machine: workloadHost, name: "the application"}, at.Server, r)
	}
	s.concludeAPI(c, result.T-result.LatencyMicros, result.Error)
	return c
}
