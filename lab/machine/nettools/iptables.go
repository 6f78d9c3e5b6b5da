package nettools

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab"
	"quorumlab/lab/machine/shell"
)

const iptablesVersion = "iptables v1.8.10 (nf_tables)"

const iptablesUsage = `Usage: iptables -A|-C|-D CHAIN RULE         append, check or delete a rule
       iptables -I|-R|-D CHAIN [NUMBER] [RULE]
       iptables -L|-S|-F|-Z [CHAIN] [-n] [-v] [--line-numbers]
       iptables -N|-X CHAIN
       iptables -P CHAIN ACCEPT|DROP
RULE:  [!] -p -s -d -i -o --sport --dport --sports --dports --state --ctstate --comment
       -j ACCEPT|DROP|REJECT|RETURN|CHAIN
`

var (
	errNoChain = failure{1, "iptables: No chain/target/match by that name."}
	errNoRule  = failure{1, "iptables: Bad rule (does a matching rule exist in that chain?)."}
)

func badUsage(format string, args ...any) error {
	const hint = "\nTry `iptables -h' or 'iptables --help' for more information."
	return failure{2, iptablesVersion + ": " + fmt.Sprintf(format, args...) + hint}
}

var iptablesAliases = map[string]string{
	"--append": "-A", "--check": "-C", "--delete": "-D", "--insert": "-I", "--replace": "-R", "--list": "-L",
	"--list-rules": "-S", "--flush": "-F", "--zero": "-Z", "--new-chain": "-N", "--delete-chain": "-X", "--policy": "-P",
	"--protocol": "-p", "--source": "-s", "--src": "-s", "--destination": "-d", "--dst": "-d", "--in-interface": "-i",
	"--out-interface": "-o", "--jump": "-j", "--match": "-m", "--table": "-t", "--numeric": "-n", "--verbose": "-v",
	"--wait": "-w", "--exact": "-x", "--help": "-h", "--version": "-V", "--source-port": "--sport",
	"--destination-port": "--dport", "--source-ports": "--sports", "--destination-ports": "--dports",
	"--line-number": "--line-numbers", "--line": "--line-numbers",
}

// request is a parsed iptables command line.
type request struct {
	action                        string // such as -A
	operands                      words  // the chain, and a rule number or policy
	rules                         []rule // more than one if -s or -d lists several addresses
	numeric, verbose, lineNumbers bool
}

// Iptables is the iptables command, for the filter table.
func (s *Stack) Iptables(p *shell.Process) int {
	code := s.configure(p, func(out io.Writer) error { return s.iptables(&s.firewall, p.Args[1:], out) })
	if r, err := s.parseRequest(p.Args[1:]); err == nil && code == 0 {
		s.notice(r, p)
	}
	return code
}

const noKubeProxyRules = "a real Kubernetes node also has the rules of kube-proxy, which the lab does not simulate"

// notice says where the outcome of a request differs from that on a real machine.
func (s *Stack) notice(r *request, p *shell.Process) {
	switch one := &r.rules[0]; {
	case s.KubernetesNode && (r.action == "-L" || r.action == "-S"):
		p.Notice(noKubeProxyRules)
	case r.action != "-A" && r.action != "-I":
	case strings.Contains(one.value("--ctstate")+one.value("--state"), "ESTABLISHED"):
		p.Notice("the lab does not simulate untracked connections; on a real machine, a connection that is older than " +
			"the first conntrack rule may not match ESTABLISHED, so also allow your clients by address")
	case one.target != "DROP" && one.target != "REJECT":
	case one.value("-p") == "vrrp":
		p.Notice("the lab does not simulate VRRP packets, so this rule does not affect keepalived")
	}
}

func (s *Stack) iptables(f *firewall, args words, out io.Writer) error {
	r, err := s.parseRequest(args)
	if err != nil {
		return err
	}
	name, selected := r.operands.next(), *f
	if c := f.chain(name); c != nil {
		selected = firewall{c}
	} else if name != "" && r.action != "-N" {
		return errNoChain
	}
	switch {
	case r.action == "":
		return badUsage("no command specified")
	case name == "" && strings.Contains("-A-C-D-I-R-N-P", r.action):
		return badUsage("option %q requires an argument", r.action)
	case f.size()+len(r.rules) > maxEntries && strings.Contains("-A-I-N", r.action):
		return errTooMany
	}
	switch r.action {
	case "-h":
		fmt.Fprint(out, iptablesUsage)
	case "-V":
		fmt.Fprintln(out, iptablesVersion)
	case "-L":
		f.list(out, selected, r)
	case "-S":
		selected.printCommands(out)
	case "-N":
		if _, reserved := verdicts[name]; reserved || f.chain(name) != nil {
			return failure{1, "iptables: Chain already exists."}
		}
		*f = append(*f, &chain{name: name})
	case "-F", "-Z", "-X", "-P":
		for _, c := range slices.Clone(selected) {
			err = cmp.Or(err, f.editChain(c, r))
		}
	default:
		for _, one := range r.rules {
			err = cmp.Or(err, f.editRule(selected[0], r.action, r.operands, &one))
		}
	}
	return err
}

func (s *Stack) parseRequest(args words) (*request, error) {
	r := &request{rules: []rule{{}}}
	var target, rejectWith string
	for negated := false; len(args) > 0; {
		arg := args.next()
		if option, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(arg, "--") {
			arg, args = option, append(words{value}, args...)
		} else if len(arg) > 2 && arg[0] == '-' && strings.Contains("nvx", arg[1:2]) { // as in -nvL
			arg, args = arg[:2], append(words{"-" + arg[2:]}, args...)
		}
		var err error
		switch arg = cmp.Or(iptablesAliases[arg], arg); arg {
		case "-A", "-C", "-D", "-I", "-R", "-L", "-S", "-F", "-Z", "-N", "-X", "-P", "-h", "-V":
			if r.action != "" {
				err = badUsage("Cannot use %s with %s", arg, r.action)
			}
			r.action = arg
		case "-n":
			r.numeric = true
		case "-v":
			r.verbose = true
		case "--line-numbers":
			r.lineNumbers = true
		case "!", "-x", "-4": // counters are always exact
		case "-w": // there is no lock to wait for
			args.nextNumber()
		case "-t", "-m":
			value := args.next()
			if !slices.Contains(strings.Fields("filter tcp udp multiport state conntrack comment"), value) {
				err = notSimulated(arg + " " + value)
			}
		case "-j":
			target = args.next()
		case "--reject-with":
			rejectWith = args.next()
		default:
			if strings.HasPrefix(arg, "-") {
				err = s.addCondition(r, arg, args.next(), negated)
			} else if r.operands = append(r.operands, arg); len(r.operands) > 2 {
				err = badUsage("Bad argument `%s'", arg)
			}
		}
		if err != nil {
			return nil, err
		}
		negated = arg == "!"
	}
	if target == "REJECT" {
		rejectWith = cmp.Or(rejectWith, "icmp-port-unreachable")
	} else if rejectWith != "" {
		return nil, badUsage(`unknown option "--reject-with"`)
	}
	for i := range r.rules {
		r.rules[i].target, r.rules[i].rejectWith = target, rejectWith
	}
	return r, nil
}

func (s *Stack) addCondition(r *request, option, argument string, negated bool) error {
	values := []string{argument}
	switch protocol := r.rules[0].value("-p"); {
	case kindIndex(option) < 0:
		return notSimulated(option)
	case strings.Contains(option, "port") && protocol != "tcp" && protocol != "udp":
		return badUsage("unknown option %q", option)
	case r.rules[0].value(option) != "":
		return badUsage("multiple %s flags not allowed", option)
	case option == "-s" || option == "-d":
		values = strings.Split(argument, ",")
	}
	if len(values)*len(r.rules) > maxEntries {
		return errTooMany
	}
	var expanded []rule
	for _, value := range values {
		c, err := s.newCondition(option, value)
		if err != nil {
			return err
		}
		c.negated = negated
		for _, one := range r.rules {
			one.conditions = append(slices.Clone(one.conditions), c)
			lab.SortFunc(one.conditions, func(a, b condition) int { return kindIndex(a.option) - kindIndex(b.option) })
			expanded = append(expanded, one)
		}
	}
	r.rules = expanded
	return nil
}

func (f *firewall) editChain(c *chain, r *request) error {
	switch {
	case r.action == "-F":
		c.rules = nil
	case r.action == "-Z":
		c.counters = counters{}
		for _, one := range c.rules {
			one.counters = counters{}
		}
	case r.action == "-P":
		policy := r.operands.next()
		if c.policy == "" || policy != "ACCEPT" && policy != "DROP" {
			return failure{1, "iptables: Bad policy name."}
		}
		c.policy = policy
	case c.policy != "": // -X keeps the built-in chains
	case len(c.rules) > 0 || f.references(c.name) > 0:
		return failure{4, iptablesVersion + ":  CHAIN_DEL failed (Device or resource busy): chain " + c.name}
	default:
		*f = slices.DeleteFunc(*f, func(other *chain) bool { return other == c })
	}
	return nil
}

func (f firewall) editRule(c *chain, action string, operands words, r *rule) error {
	_, isVerdict := verdicts[r.target]
	switch {
	case slices.Contains(strings.Fields("LOG NFLOG NFQUEUE MARK"), r.target):
		return notSimulated("-j " + r.target)
	case !isVerdict && r.target != "" && r.target != "RETURN" && f.chain(r.target) == nil:
		return badUsage("Chain '%s' does not exist", r.target)
	case c.name == "INPUT" && r.value("-o") != "":
		return badUsage("Can't use -o with INPUT")
	case c.name == "OUTPUT" && r.value("-i") != "":
		return badUsage("Can't use -i with OUTPUT")
	}
	at := slices.IndexFunc(c.rules, func(other *rule) bool { return other.String() == r.String() })
	if number := operands.next(); number != "" || action == "-I" {
		n, err := strconv.Atoi(cmp.Or(number, "1"))
		if at = n - 1; err != nil || n < 1 || action == "-A" {
			return badUsage("Invalid rule number `%s'", number)
		}
	}
	switch {
	case action == "-A":
		c.rules = append(c.rules, r)
	case action == "-I" && at > len(c.rules):
		return failure{1, "iptables: Index of insertion too big."}
	case action == "-I":
		c.rules = slices.Insert(c.rules, at, r)
	case at < 0 || at >= len(c.rules):
		return errNoRule
	case action == "-R":
		c.rules[at] = r
	case action == "-D":
		c.rules = slices.Delete(c.rules, at, at+1)
	}
	return nil
}
