package nettools

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
)

const tcUsage = `Usage: tc qdisc add|change|replace dev DEVICE root|parent CLASS [handle ID] netem [delay TIME [JITTER]] [loss PERCENT]
       tc qdisc add dev DEVICE root handle ID prio [bands N] [priomap BAND...]
       tc filter add dev DEVICE parent ID protocol ip u32 match ip dst|src|dport|sport VALUE [MASK] flowid CLASS
       tc qdisc|filter show|del [dev DEVICE] [root]
`

// queue is the traffic control of one interface: netem at the root, or prio with netem on some of its bands.
type queue struct {
	qdiscs  []qdisc      // the root comes first
	filters []classifier // ordered by priority
}

type qdisc struct {
	kind, handle string
	parent       string // a class such as 1:3; empty for the root
	settings     string // as tc shows them
	effect       network.LinkState
	ignored      []string // netem options without an effect
	defaultBand  int      // of prio, counted from 1
}

// classifier is a u32 filter, which assigns matching packets to a class.
type classifier struct {
	rule
	priority int
	class    string
}

func (q *queue) impairment(p network.Packet) network.LinkState {
	class := ""
	if len(q.qdiscs) > 0 && q.qdiscs[0].kind == "prio" {
		class = q.qdiscs[0].handle + strconv.Itoa(q.qdiscs[0].defaultBand)
		if i := slices.IndexFunc(q.filters, func(f classifier) bool { return f.matches(p) }); i >= 0 {
			class = q.filters[i].class
		}
	}
	if i := q.under(class); i >= 0 {
		return q.qdiscs[i].effect
	}
	return network.LinkState{}
}

// under returns the index of the qdisc with the given parent, or -1.
func (q *queue) under(parent string) int {
	return slices.IndexFunc(q.qdiscs, func(d qdisc) bool { return d.parent == parent })
}

// Tc is the tc command.
func (s *Stack) Tc(p *shell.Process) int {
	args := words(p.Args[1:])
	for len(args) > 0 && (args[0] == "-s" || args[0] == "-d") {
		p.Notice("the lab does not simulate tc " + args.next())
	}
	object := expand(strings.TrimLeft(args.next(), "-"), "help", "qdisc", "filter")
	verb := expand(args.next(), "show", "list", "add", "change", "replace", "delete")
	device, d, priority := "", qdisc{handle: "8001:", defaultBand: 2}, 0
	for len(args) > 0 && d.kind == "" {
		switch word := args.next(); {
		case word == "dev":
			device = args.next()
		case word == "parent":
			d.parent = args.next()
		case word == "handle":
			major, _, _ := strings.Cut(args.next(), ":")
			d.handle = major + ":"
		case word == "protocol":
			args.next() // all traffic is IPv4
		case object == "filter" && (word == "prio" || word == "pref"):
			priority, _ = strconv.Atoi(args.next())
		case word != "root":
			d.kind = word
		}
	}
	defer func() {
		if len(d.ignored) > 0 {
			p.Notice("the lab does not simulate " + strings.Join(d.ignored, " ") + "; only delay, jitter and loss apply")
		}
	}()
	return s.configure(p, func(out io.Writer) error {
		shows, q := verb == "show" || verb == "list" || verb == "ls", s.queues[device]
		switch {
		case object == "help":
			fmt.Fprint(out, tcUsage)
		case object != "qdisc" && object != "filter":
			return notSimulated("tc " + object)
		case shows && device == "":
			s.queues[loopback].show(out, object, "noqueue", "dev lo ")
			s.queues[ethernet].show(out, object, "fq_codel", "dev eth0 ")
		case q == nil:
			return checkInterface(device)
		case shows && device == loopback:
			q.show(out, object, "noqueue", "")
		case shows:
			q.show(out, object, "fq_codel", "")
		case verb == "delete" && object == "filter":
			q.filters = slices.DeleteFunc(q.filters, func(f classifier) bool { return priority == 0 || f.priority == priority })
		case verb != "delete" && len(q.qdiscs)+len(q.filters) >= maxEntries:
			return errTooMany
		case object == "qdisc":
			return q.edit(verb, &d, args)
		case verb == "add" && d.kind == "u32":
			return s.addClassifier(q, priority, args)
		default:
			return notSimulated("tc filter " + verb + " " + d.kind)
		}
		return nil
	})
}

func (q *queue) show(out io.Writer, object, defaultKind, device string) {
	if object == "filter" {
		for _, f := range q.filters {
			fmt.Fprintf(out, "filter parent %s protocol ip pref %d u32 flowid %s\n", q.qdiscs[0].handle, f.priority, f.class)
			for _, c := range f.conditions {
				fmt.Fprintln(out, "  match", u32Selector(c))
			}
		}
		return
	}
	if len(q.qdiscs) == 0 {
		fmt.Fprintf(out, "qdisc %s 0: %sroot refcnt 2\n", defaultKind, device)
	}
	for _, d := range q.qdiscs {
		place := "root refcnt 2"
		if d.parent != "" {
			place = "parent " + d.parent
		}
		fmt.Fprintf(out, "qdisc %s %s %s%s %s\n", d.kind, d.handle, device, place, d.settings)
	}
}

var errNoParent = failure{2, "Error: Failed to find specified qdisc."}

func (q *queue) hasClass(class string) bool {
	return len(q.qdiscs) > 0 && q.qdiscs[0].kind == "prio" && strings.HasPrefix(class, q.qdiscs[0].handle)
}

func (q *queue) edit(verb string, d *qdisc, args words) error {
	if verb != "delete" {
		if err := d.parse(args); err != nil {
			return err
		}
	}
	switch at := q.under(d.parent); {
	case !slices.Contains([]string{"add", "change", "replace", "delete"}, verb):
		return fmt.Errorf("unknown command %q", verb)
	case d.parent != "" && !q.hasClass(d.parent):
		return errNoParent
	case verb == "delete" && at < 0:
		return failure{2, "Error: Cannot delete qdisc with handle of zero."}
	case verb == "delete" && at == 0:
		*q = queue{}
	case verb == "delete":
		q.qdiscs = slices.Delete(q.qdiscs, at, at+1)
	case verb == "add" && at >= 0:
		return failure{2, "Error: Exclusivity flag on, cannot modify."}
	case verb == "change" && at < 0:
		return failure{2, "Error: Qdisc not found. To create specify NLM_F_CREATE flag."}
	case at < 0:
		q.qdiscs = append(q.qdiscs, *d)
	case at == 0:
		*q = queue{qdiscs: []qdisc{*d}}
	default:
		q.qdiscs[at] = *d
	}
	return nil
}

func (d *qdisc) parse(args words) error {
	if d.kind == "netem" {
		return d.parseNetem(args)
	}
	if slices.Contains([]string{"fq_codel", "fq", "pfifo", "pfifo_fast", "noqueue"}, d.kind) && len(args) == 0 {
		return nil // these only matter on a congested link
	}
	if d.kind != "prio" || d.parent != "" {
		return notSimulated(fmt.Sprintf("the qdisc %q here; use netem, or prio at the root", d.kind))
	}
	d.settings = cmp.Or(strings.Join(args, " "), "bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1")
	if i := slices.Index(args, "priomap"); i >= 0 && i+1 < len(args) {
		band, err := strconv.Atoi(args[i+1]) // every packet has priority 0
		d.defaultBand = band + 1
		return err
	}
	return nil
}

func (d *qdisc) parseNetem(args words) error {
	d.settings = "limit 1000"
	for len(args) > 0 {
		switch word := args.next(); word {
		case "delay", "latency":
			delay, jitter := parseTime(args.next()), parseTime(cmp.Or(args.nextNumber(), "0"))
			if delay < 0 || jitter < 0 {
				return failure{1, `Illegal "latency"`}
			}
			d.effect.Latency, d.effect.Jitter = delay-jitter, 2*jitter
			if d.settings += " delay " + delay.String(); jitter > 0 {
				d.settings += "  " + jitter.String()
			}
		case "loss", "drop":
			if word = args.next(); word == "random" {
				word = args.next()
			}
			percent, err := strconv.ParseFloat(strings.TrimSuffix(word, "%"), 64)
			if err != nil || !(0 <= percent && percent <= 100) {
				return failure{1, `Illegal "loss percent"`}
			}
			d.effect.LossPermille = int64(math.Round(percent * 10))
			d.settings += fmt.Sprintf(" loss %g%%", percent)
		case "distribution", "duplicate", "corrupt", "reorder", "rate", "limit", "gap":
			d.ignored = append(d.ignored, word, args.next())
		default:
			return failure{1, fmt.Sprintf("What is %q?", word)}
		}
		if correlation := args.nextNumber(); correlation != "" {
			d.ignored = append(d.ignored, "correlation", correlation)
		}
	}
	return nil
}

// parseTime parses a time of up to an hour, whose default unit is the microsecond. It returns -1 for anything else.
func parseTime(text string) time.Duration {
	if strings.Trim(text, "0123456789.") == "" {
		text += "us"
	}
	d, err := time.ParseDuration(strings.TrimSuffix(text, "ec"))
	if err != nil || d > time.Hour {
		return -1
	}
	return d
}

func (s *Stack) addClassifier(q *queue, priority int, args words) error {
	f := classifier{priority: priority}
	for len(args) > 0 {
		word := args.next()
		if word == "flowid" || word == "classid" {
			f.class = args.next()
			continue
		}
		word += " " + args.next() + " " + args.next()
		option := map[string]string{
			"match ip dst": "-d", "match ip src": "-s", "match ip dport": "--dport", "match ip sport": "--sport",
		}[word]
		value, mask := args.next(), args.nextNumber()
		if option == "" || mask != "" && !strings.EqualFold(mask, "0xffff") {
			return notSimulated(strings.TrimSpace(word + " " + value + " " + mask))
		}
		c, err := s.newCondition(option, value)
		if err != nil {
			return failure{1, `Illegal "match"`}
		}
		f.conditions = append(f.conditions, c)
	}
	if !q.hasClass(f.class) {
		return errNoParent
	}
	q.filters = append(q.filters, f)
	lab.SortStable(q.filters, func(a, b classifier) int { return cmp.Compare(a.priority, b.priority) })
	return nil
}

// u32Selector formats a match as the value, mask and offset of a word in the packet header.
func u32Selector(c condition) string {
	if prefix, err := netip.ParsePrefix(c.value); err == nil {
		offset := map[string]int{"-s": 12, "-d": 16}[c.option]
		return fmt.Sprintf("%x/%s at %d", prefix.Addr().As4(), net.CIDRMask(prefix.Bits(), 32), offset)
	}
	port, _, _ := parsePortRange(c.value, ":")
	if c.option == "--sport" {
		return fmt.Sprintf("%04x0000/ffff0000 at 20", port)
	}
	return fmt.Sprintf("%08x/0000ffff at 20", port)
}
