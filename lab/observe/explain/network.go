package explain

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/lab"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// Links and disks below these values are not mentioned.
const (
	notableDelay        = 40 * time.Millisecond
	notableLossPermille = 20
)

// address is a parsed endpoint or peer URL.
type address struct {
	scheme, host string
	port         int
}

func parseAddress(text string) (a address) {
	if !strings.Contains(text, "://") {
		text = "//" + text
	}
	if u, err := url.Parse(text); err == nil {
		a.scheme, a.host = u.Scheme, u.Hostname()
		a.port, _ = strconv.Atoi(u.Port()) // without a port, nothing is found listening
	}
	return a
}

func (a address) String() string { return code(fmt.Sprint(a.host, ":", a.port)) }

// route is what the network does to a connection.
type route struct {
	network.Route
	severed  []cause // no packet passes
	filtered []cause // a machine's own configuration stops these packets
	slow     []cause
}

func (r route) obstacles() []cause { return slices.Concat(r.severed, r.filtered) }

func (s *survey) trace(from string, to address) (r route) {
	r.Route = s.Host(from).Trace(to.host, to.port)
	if r.Machine == "" {
		return r
	}
	if r.Blocked {
		r.filtered = append(r.filtered, s.firewall(r.Machine, to.port))
	}
	if r.Withheld {
		r.filtered = append(r.filtered, s.firewall(from, to.port))
	}
	for _, leg := range r.Legs {
		if leg.Link.Cut {
			r.severed = append(r.severed, s.cut(leg))
		}
		r.filtered = slices.Concat(r.filtered, s.blockers(leg.From, "OUTPUT", leg, to.port), s.blockers(leg.To, "INPUT", leg, to.port))
		for _, c := range slices.Concat(s.impairedLink(leg), s.shaping(leg)) {
			if c.delay == 0 {
				r.severed = append(r.severed, c)
			} else {
				r.slow = append(r.slow, c)
			}
		}
	}
	return r
}

func (s *survey) firewall(host string, port int) cause {
	what := fmt.Sprint(" dropping traffic to port ", port)
	return cause{
		kind: "firewall", lesson: onPorts, evidence: evidence{member: host},
		origin: s.originOf(host, event.ChangedNetwork, "port", fmt.Sprint(port)),
	}.about(host, "The firewall of %s {is}"+what, "The firewalls of %s {are}"+what)
}

func (s *survey) blockers(host, hook string, leg network.Leg, port int) (causes []cause) {
	m := s.Fleet.Named(host)
	if m == nil {
		return nil
	}
	for _, b := range m.Network().Blockers(hook, leg.Packet) {
		c := cause{
			kind: "interface", lesson: onPartitions, evidence: evidence{member: host},
			origin: s.originOf(host, event.ChangedNetwork, string(b.Kind), b.Text),
		}
		switch b.Kind {
		case nettools.Rule:
			c.kind, c.lesson = "firewall", onFirewalls
			if port == recording.ClientPort {
				c.lesson = onPorts
			}
			c.clause = fmt.Sprintf("The iptables rule %s on %s {is} blocking traffic on port %d", code(b.Text), host, port)
		case nettools.Blackhole:
			c.kind, c.clause = "route", fmt.Sprintf("A route on %s {is} discarding packets for %s", host, code(b.Text))
		case nettools.LinkDown:
			c.clause = fmt.Sprintf("The network interface of %s {is} down", host)
		default:
			c.clause = fmt.Sprintf("The network interface of %s {is} without an IP address", host)
		}
		causes = append(causes, c)
	}
	return causes
}

// shaping returns the effects of tc on a leg.
func (s *survey) shaping(leg network.Leg) []cause {
	if leg.Shaping == (network.LinkState{}) {
		return nil
	}
	setting := nettools.ShapingOf(leg.Shaping)
	return impairments(leg.Shaping, leg.From, func(string) (string, origin) {
		return "A `tc` rule on " + leg.From + " {is}",
			s.originOf(leg.From, event.ChangedNetwork, string(setting.Kind), setting.Text)
	})
}

// impairedLink returns the effects of `lab latency` and `lab loss` on a leg.
func (s *survey) impairedLink(leg network.Leg) []cause {
	state := leg.Link
	if state.Latency+state.Jitter <= s.healthyLatency(leg.From, leg.To) {
		state.Latency, state.Jitter = 0, 0
	}
	return impairments(state, leg.From, func(kind string) (string, origin) {
		o := s.originOf(leg.From, event.ChangedNetwork, kind, leg.To)
		links := s.linksWith(kind, o)
		if len(links) > 2 {
			return "The network between " + readable.List(endsOf(links)) + " {is}", o
		}
		return "The link between " + min(leg.From, leg.To) + " and " + max(leg.From, leg.To) + " {is}", o
	})
}

// impairments describes a delay and a loss. subject returns how the clause starts.
func impairments(l network.LinkState, host string, subject func(kind string) (string, origin)) (all []cause) {
	add := func(kind string, delay time.Duration, effect string) {
		start, o := subject(kind)
		all = append(all, cause{
			kind: kind, clause: start + effect, origin: o, delay: delay, lesson: onSlowNetworks,
			evidence: evidence{member: host, what: "chart", key: "peer-rtt"},
		})
	}
	if d := l.Latency + l.Jitter; d >= notableDelay {
		add("latency", d, " delaying packets by "+duration(d))
	}
	if l.LossPermille >= notableLossPermille {
		retransmissions := time.Duration(l.LossPermille%1000) * 5 * time.Millisecond
		add("loss", retransmissions,
			fmt.Sprintf(" dropping %g%% of the packets", float64(l.LossPermille)/10))
	}
	return all
}

// linksWith returns the directed links between members that got a setting at the same time.
func (s *survey) linksWith(kind string, o origin) (links [][2]string) {
	for _, a := range s.nodes {
		for _, b := range s.nodes {
			l := s.Fleet.Net.LinkState(a.Name(), b.Name())
			holds := kind == "cut" && l.Cut || kind == "loss" && l.LossPermille > 0 ||
				kind == "latency" && l.Latency+l.Jitter > s.healthyLatency(a.Name(), b.Name())
			if a != b && holds && s.originOf(a.Name(), event.ChangedNetwork, kind, b.Name()) == o {
				links = append(links, [2]string{a.Name(), b.Name()})
			}
		}
	}
	return links
}

func endsOf(links [][2]string) (names []string) {
	for _, l := range links {
		names = append(names, l[0], l[1])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// cut describes a cut link. Links that one command cut are one cause, if they split the members into groups.
func (s *survey) cut(leg network.Leg) cause {
	if whole := s.siteCut(s.Fleet.Sites.Of(leg.From), s.Fleet.Sites.Of(leg.To)); len(whole) > 0 {
		return whole[0]
	}
	o := s.originOf(leg.From, event.ChangedNetwork, "cut", leg.To)
	if c, known := s.partitions[o]; known {
		return c
	}
	c := cause{kind: "partition", lesson: onPartitions, origin: o, evidence: evidence{member: leg.From}}
	links := s.linksWith("cut", o)
	switch groups := groupsOf(links); {
	case len(links) > 2 && len(groups) == 2:
		c.clause = fmt.Sprintf("%s {are} cut off from %s", groups[0], groups[1])
		c.evidence.member, _, _ = strings.Cut(strings.ReplaceAll(groups[0], ",", ""), " ")
		if !strings.Contains(groups[0], " ") {
			c.clause = fmt.Sprintf("%s {is} cut off from %s", groups[0], groups[1])
		}
		s.partitions[o] = c
	case len(groups) > 2:
		c.clause = "The network {is} split into the groups (" + strings.Join(groups, "), (") + ")"
		s.partitions[o] = c
	case slices.Contains(links, [2]string{leg.To, leg.From}):
		c.clause = fmt.Sprintf("The link between %s and %s {is} cut", min(leg.From, leg.To), max(leg.From, leg.To))
	default:
		c.clause = fmt.Sprintf("The link from %s to %s {is} cut in that direction", leg.From, leg.To)
	}
	return c
}

// groupsOf returns the groups that cut links separate, or nil unless exactly the links between groups are cut.
func groupsOf(cut [][2]string) (described []string) {
	var groups [][]string
	names, group := endsOf(cut), map[string]int{}
	for _, name := range names {
		i := slices.IndexFunc(groups, func(g []string) bool { return !slices.Contains(cut, [2]string{g[0], name}) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i], group[name] = append(groups[i], name), i
	}
	for _, a := range names {
		for _, b := range names {
			if slices.Contains(cut, [2]string{a, b}) != (group[a] != group[b]) {
				return nil
			}
		}
	}
	lab.SortStable(groups, func(a, b []string) int { return len(a) - len(b) })
	for _, g := range groups {
		described = append(described, readable.List(g))
	}
	return described
}
