package nettools

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/machine/shell"
)

const ipUsage = `Usage: ip [-4] [-br] [-o] address|link [show [dev] DEVICE]
       ip address add|del ADDRESS[/LENGTH] dev eth0
       ip link set [dev] eth0 up|down
       ip route [get ADDRESS | add|del blackhole PREFIX]
`

var errExists = failure{2, "RTNETLINK answers: File exists"}

// IP is the ip command.
func (s *Stack) IP(p *shell.Process) int {
	args, layout := words(slices.Clone(p.Args[1:])), ""
	for len(args) > 0 && strings.HasPrefix(args[0], "-") {
		switch option := expand(strings.TrimLeft(args.next(), "-"), "help", "brief", "oneline", "family"); {
		case option == "brief" || option == "oneline":
			layout = option
		case option == "help":
			args = nil
		case option != "4" && (option != "family" || args.next() != "inet"):
			return report(p, notSimulated("-"+option))
		}
	}
	object := expand(args.next(), "help", "address", "route", "link")
	verb := strings.Replace(expand(args.next(), "show", "list", "add", "delete", "get"), "list", "show", 1)
	args = slices.DeleteFunc(args, func(word string) bool { return word == "dev" })
	if object == "address" && (verb == "add" || verb == "delete") && len(args) == 2 {
		return report(p, s.changeAddress(p.Notice, verb, args[0], args[1]))
	}
	ips := s.host.Addresses()
	return s.configure(p, func(out io.Writer) error {
		switch line := object + " " + verb + " " + strings.Join(args, " "); {
		case object == "help":
			fmt.Fprint(out, ipUsage)
		case object == "route":
			return s.route(out, verb, args)
		case line == "address show scope global" || line == "address show eth0 scope global":
			return s.showInterfaces(out, object, layout, ethernet, ips)
		case verb == "show" && (object == "address" || object == "link") && len(args) < 2:
			return s.showInterfaces(out, object, layout, args.next(), ips)
		case line == "link set eth0 up" || line == "link set eth0 down":
			s.linkDown = args[1] == "down"
		default:
			return notSimulated(strings.Join(p.Args, " "))
		}
		return nil
	})
}

func (s *Stack) showInterfaces(out io.Writer, object, layout, only string, ips []string) error {
	if only != "" && checkInterface(only) != nil {
		return failure{1, fmt.Sprintf("Device %q does not exist.", only)}
	}
	show := func(index int, name, flags string, mtu int, state, scope string, addresses []string) {
		if only != "" && only != name {
			return
		}
		summary := strings.Join(addresses, " ")
		if object == "link" {
			addresses, summary = nil, flags
		}
		indent := "   "
		switch {
		case layout == "brief":
			fmt.Fprintf(out, "%-16s %-14s %s\n", name, state, summary)
			return
		case layout == "oneline" && object == "address":
			indent = fmt.Sprintf("%d: %s   ", index, name)
		default:
			fmt.Fprintf(out, "%d: %s: %s mtu %d state %s\n", index, name, flags, mtu, state)
		}
		for i, address := range addresses {
			if i == 0 && name == ethernet && !s.host.Offline() {
				address += " brd " + s.inSubnet(255)
			}
			fmt.Fprintln(out, indent, "inet", address, "scope", scope, name)
		}
	}
	show(1, loopback, "<LOOPBACK,UP,LOWER_UP>", 65536, "UNKNOWN", "host", []string{"127.0.0.1/8"})
	for i, ip := range ips {
		ips[i] += "/" + strconv.Itoa(cmp.Or(s.prefixLengths[ip], subnetBits))
	}
	flags, state := "<BROADCAST,MULTICAST,UP,LOWER_UP>", "UP"
	if s.linkDown {
		flags, state = "<BROADCAST,MULTICAST>", "DOWN"
	}
	show(2, ethernet, flags, 1500, state, "global", ips)
	return nil
}

// inSubnet returns an address in the machine's /24 network.
func (s *Stack) inSubnet(host int) string {
	return strings.TrimRight(s.host.IP(), "0123456789") + strconv.Itoa(host)
}

func (s *Stack) route(out io.Writer, verb string, args words) error {
	switch first := args.next(); {
	case verb == "show" && s.host.Offline():
	case verb == "get" && s.host.Offline():
		return failure{2, "RTNETLINK answers: Network is unreachable"}
	case verb == "show" && (first == "" || first == "default"):
		fmt.Fprintf(out, "default via %s dev eth0 proto dhcp src %s metric 100\n", s.inSubnet(1), s.host.IP())
		if first == "" {
			fmt.Fprintf(out, "%s/24 dev eth0 proto kernel scope link src %s\n", s.inSubnet(0), s.host.IP())
			for _, prefix := range s.blackholes {
				fmt.Fprintln(out, "blackhole", strings.TrimSuffix(prefix.String(), "/32"))
			}
		}
	case verb == "get" && first != "":
		if !strings.HasPrefix(first, strings.TrimSuffix(s.inSubnet(0), "0")) {
			first += " via " + s.inSubnet(1)
		}
		fmt.Fprintf(out, "%s dev eth0 src %s uid 0\n    cache\n", first, s.host.IP())
	case first == "blackhole" && len(args) == 1 && (verb == "add" || verb == "delete"):
		return s.changeBlackhole(verb, args[0])
	default:
		return notSimulated("routes other than blackhole PREFIX")
	}
	return nil
}

func (s *Stack) changeBlackhole(verb, text string) error {
	prefix, err := parsePrefix(text)
	switch at := slices.Index(s.blackholes, prefix); {
	case err != nil:
		return err
	case verb == "delete" && at < 0:
		return failure{2, "RTNETLINK answers: No such process"}
	case verb == "delete":
		s.blackholes = slices.Delete(s.blackholes, at, at+1)
	case at >= 0:
		return errExists
	case len(s.blackholes) >= maxEntries:
		return errTooMany
	default:
		s.blackholes = append(s.blackholes, prefix)
	}
	return nil
}
