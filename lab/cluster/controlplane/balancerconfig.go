package controlplane

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
)

// proxy is a frontend, backend or listen section of haproxy.cfg.
type proxy struct {
	kind, name  string
	ports       []int
	backendName string
	backend     *proxy // the section itself, unless it names another
	servers     []backendServer
	httpCheck   string // the path of an HTTP health check; "" checks only the TCP connection
	httpMode    bool
	tlsCheck    bool // health checks of all servers use TLS

	turn atomic.Int64 // for round robin
	open atomic.Int64 // connections
}

type backendServer struct {
	name, ip           string
	port               int
	checked, backup    bool
	disabled, tlsCheck bool
}

func (s backendServer) String() string {
	if s.backup {
		return fmt.Sprintf("%s:%d(backup)", s.ip, s.port)
	}
	return fmt.Sprint(s.ip, ":", s.port)
}

// balancerConfig is a parsed haproxy.cfg.
type balancerConfig struct {
	proxies []*proxy
	ignored []string // directives that have no effect
	down    []string // servers whose health check can never pass
}

func parseBalancerConfig(file, text string, resolve func(string) (string, bool)) (*balancerConfig, error) {
	c, defaults := &balancerConfig{}, &proxy{}
	section := defaults
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		words := append(strings.Fields(line), "", "", "")
		switch words[0] {
		case "":
		case "global", "defaults":
			section = defaults
		case "frontend", "backend", "listen":
			section = &proxy{kind: words[0], name: words[1], httpMode: defaults.httpMode, httpCheck: defaults.httpCheck}
			section.tlsCheck = defaults.tlsCheck
			c.proxies = append(c.proxies, section)
		default:
			known, err := section.set(words, resolve)
			if err != nil {
				return nil, fmt.Errorf("parsing [%s:%d] : '%s' : %w", file, i+1, words[0], err)
			}
			if !known && !slices.Contains(c.ignored, words[0]) {
				c.ignored = append(c.ignored, words[0])
			}
		}
	}
	for _, p := range c.proxies {
		c.dropUnusable(p)
		if p.backend = p; p.backendName == "" {
			continue
		}
		i := slices.IndexFunc(c.proxies, func(b *proxy) bool { return b.kind != "frontend" && b.name == p.backendName })
		if i < 0 {
			return nil, fmt.Errorf("proxy '%s': unable to find required default_backend: '%s'", p.name, p.backendName)
		}
		p.backend = c.proxies[i]
	}
	return c, nil
}

// dropUnusable removes disabled servers, and API servers that would get a plain HTTP health check on their TLS port.
func (c *balancerConfig) dropUnusable(p *proxy) {
	const apiServerPort = 6443
	p.servers = slices.DeleteFunc(p.servers, func(s backendServer) bool {
		down := s.port == apiServerPort && s.checked && p.httpCheck != "" && !p.tlsCheck && !s.tlsCheck
		if down {
			c.down = append(c.down, p.name+"/"+s.name)
		}
		return down || s.disabled
	})
}

// setOptions applies the options of a server line, and reports whether all of them are simulated.
func (s *backendServer) setOptions(options []string) (known bool) {
	known = true
	for _, option := range options {
		switch option {
		case "check":
			s.checked = true
		case "backup":
			s.backup = true
		case "disabled":
			s.disabled = true
		case "check-ssl":
			s.tlsCheck = true
		case "", "verify", "none":
		default:
			known, s.tlsCheck = false, s.tlsCheck || option == "ssl"
		}
	}
	return known
}

// set applies one directive. words is padded with empty strings.
func (p *proxy) set(words []string, resolve func(string) (string, bool)) (known bool, err error) {
	if slices.Contains([]string{"option", "http-check", "default-server"}, words[0]) {
		p.tlsCheck = p.tlsCheck || slices.ContainsFunc(words, func(w string) bool { return strings.Contains(w, "ssl") })
	}
	switch words[0] {
	case "bind":
		port, err := strconv.Atoi(words[1][strings.LastIndexByte(words[1], ':')+1:])
		if err != nil {
			return true, fmt.Errorf("missing port in '%s'", words[1])
		}
		if !slices.Contains(p.ports, port) {
			p.ports = append(p.ports, port)
		}
	case "server":
		host, port, _ := strings.Cut(words[2], ":")
		s := backendServer{name: words[1]}
		if s.ip, known = resolve(host); !known {
			return true, fmt.Errorf("could not resolve address '%s'", host)
		}
		s.port, err = strconv.Atoi(cmp.Or(port, "0"))
		known = s.setOptions(words[3:])
		p.servers = append(p.servers, s)
		return known, err
	case "default_backend", "use_backend":
		p.backendName = words[1]
		return words[2] == "", nil
	case "mode":
		p.httpMode = words[1] == "http"
	case "balance":
		return words[1] == "roundrobin", nil
	case "option", "http-check":
		if words[1] != "httpchk" && words[1] != "send" {
			return words[1] == "tcp-check", nil
		}
		if p.httpCheck = "/livez"; slices.Contains(words, "/readyz") {
			p.httpCheck = "/readyz"
		}
	default:
		return false, nil
	}
	return true, err
}
