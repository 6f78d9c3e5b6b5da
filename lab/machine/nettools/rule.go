package nettools

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/network"
)

// rule is one iptables rule.
type rule struct {
	conditions         []condition // in the order of conditionKinds
	target, rejectWith string
	counters
}

// condition is one match of a rule, such as --dport 2380.
type condition struct {
	option, value string // in canonical form
	negated       bool
	test          func(network.Packet) bool
}

// conditionKind describes an option: its match extension, and its format in the output of iptables -L.
type conditionKind struct{ option, module, listed string }

var conditionKinds = []conditionKind{
	{option: "-s"}, {option: "-d"}, {option: "-i"}, {option: "-o"}, {option: "-p"},
	{"--sport", "tcp", "spt:%s"}, {"--dport", "tcp", "dpt:%s"},
	{"--sports", "multiport", "multiport sports %s"}, {"--dports", "multiport", "multiport dports %s"},
	{"--ports", "multiport", "multiport ports %s"},
	{"--state", "state", "state %s"}, {"--ctstate", "conntrack", "ctstate %s"}, {"--comment", "comment", "/* %s */"},
}

func kindIndex(option string) int {
	return slices.IndexFunc(conditionKinds, func(k conditionKind) bool { return k.option == option })
}

func (r *rule) matches(p network.Packet) bool {
	return !slices.ContainsFunc(r.conditions, func(c condition) bool { return c.test(p) == c.negated })
}

// value returns the argument of an option as iptables -L shows it, or "".
func (r *rule) value(option string) string {
	for _, c := range r.conditions {
		if value := strings.TrimSuffix(c.value, "/32"); c.option == option && c.negated {
			return "!" + value
		} else if c.option == option {
			return value
		}
	}
	return ""
}

// String returns the rule as iptables -S prints it, with a leading space.
func (r *rule) String() (text string) {
	loaded := ""
	for _, c := range r.conditions {
		if module := conditionKinds[kindIndex(c.option)].module; module != loaded {
			loaded = module
			text += " -m " + strings.Replace(module, "tcp", r.value("-p"), 1)
		}
		if c.negated {
			text += " !"
		}
		if strings.Contains(c.value, " ") {
			c.value = `"` + c.value + `"`
		}
		text += " " + c.option + " " + c.value
	}
	if r.target != "" {
		text += " -j " + r.target
	}
	if r.rejectWith != "" {
		text += " --reject-with " + r.rejectWith
	}
	return text
}

// details returns the last column of iptables -L.
func (r *rule) details() (text string) {
	if r.value("--sport")+r.value("--dport") != "" {
		text = " " + r.value("-p")
	}
	for _, kind := range conditionKinds {
		if value := r.value(kind.option); value != "" && kind.listed != "" {
			text += " " + fmt.Sprintf(kind.listed, value)
		}
	}
	if r.rejectWith != "" {
		text += " reject-with " + r.rejectWith
	}
	return text
}

var protocolNumbers = map[string]string{"all": "0", "icmp": "1", "tcp": "6", "udp": "17", "vrrp": "112"}

// newCondition parses the argument of one of conditionKinds.
func (s *Stack) newCondition(option, value string) (condition, error) {
	c := condition{option: option, value: value}
	end := func(p network.Packet) network.Addr {
		if strings.TrimLeft(option, "-")[0] == 's' {
			return p.Source
		}
		return p.Destination
	}
	switch option {
	case "-s", "-d":
		ip, _ := s.resolve(value)
		prefix, err := parsePrefix(cmp.Or(ip, value))
		if err != nil {
			return c, badUsage("host/network `%s' not found", value)
		}
		c.value, c.test = prefix.Masked().String(), func(p network.Packet) bool { return contains(prefix, end(p).IP) }
	case "-i", "-o":
		prefix, wildcard := strings.CutSuffix(value, "+")
		c.test = func(p network.Packet) bool {
			return interfaceOf(p) == value || wildcard && strings.HasPrefix(interfaceOf(p), prefix)
		}
	case "-p":
		if value = strings.ToLower(value); protocolNumbers[value] == "" {
			return c, badUsage("unknown protocol %q specified", value)
		}
		c.value = value
		c.test = func(p network.Packet) bool {
			return value == "all" || value == "icmp" && p.ICMP || value == "tcp" && !p.ICMP
		}
	case "--state", "--ctstate":
		value = strings.ToUpper(value)
		given := strings.Split(value, ",")
		states := slices.DeleteFunc(strings.Fields("INVALID NEW RELATED ESTABLISHED UNTRACKED"),
			func(state string) bool { return !slices.Contains(given, state) })
		if len(states) != len(given) {
			return c, badUsage("Bad ctstate %q", value)
		}
		isNew, established := slices.Contains(states, "NEW"), slices.Contains(states, "ESTABLISHED")
		c.value = strings.Join(states, ",")
		c.test = func(p network.Packet) bool { return p.New && isNew || !p.New && established }
	case "--comment":
		c.test = func(network.Packet) bool { return true }
	default:
		c.value = strings.NewReplacer("ssh", "22", "https", "443", "http", "80").Replace(value)
		includes := parsePorts(c.value)
		if includes == nil || strings.Contains(value, ",") && !strings.HasSuffix(option, "s") {
			return c, badUsage("invalid port/service `%s' specified", value)
		}
		c.test = func(p network.Packet) bool {
			return includes(end(p).Port) || option == "--ports" && includes(p.Source.Port)
		}
	}
	return c, nil
}

// parsePorts parses a list of ports and ranges, such as 22,2379:2380. It returns nil if the list is invalid.
func parsePorts(list string) (includes func(port int) bool) {
	var ranges [][2]int
	for item := range strings.SplitSeq(list, ",") {
		first, last, ok := parsePortRange(item, ":")
		if !ok {
			return nil
		}
		ranges = append(ranges, [2]int{first, last})
	}
	return func(port int) bool {
		return slices.ContainsFunc(ranges, func(r [2]int) bool { return r[0] <= port && port <= r[1] })
	}
}

func parsePortRange(text, separator string) (first, last int, ok bool) {
	from, to, _ := strings.Cut(text, separator)
	low, lowErr := strconv.ParseUint(from, 10, 16)
	high, highErr := strconv.ParseUint(cmp.Or(to, from), 10, 16)
	return int(low), int(high), lowErr == nil && highErr == nil && low <= high
}
