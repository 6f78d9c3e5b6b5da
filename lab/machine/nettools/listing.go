package nettools

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"quorumlab/lab/machine/shell"
)

// list prints chains as iptables -L does.
func (f firewall) list(out io.Writer, selected firewall, r *request) {
	row := func(number, packets, size any, target, protocol, opt, in, outgoing, source, destination, details string) {
		line := fmt.Sprintf("%-10s %-4s %-3s ", target, protocol, opt)
		if r.verbose {
			line = fmt.Sprintf("%5v %5v %s%-6s %-7s ", packets, size, line, in, outgoing)
		}
		if r.lineNumbers {
			line = fmt.Sprintf("%-4v %s", number, line)
		}
		fmt.Fprintln(out, strings.TrimRight(fmt.Sprintf("%s%-20s %-20s%s", line, source, destination, details), " "))
	}
	anyAddress, anyInterface := "anywhere", "any"
	if r.numeric {
		anyAddress, anyInterface = "0.0.0.0/0", "*"
	}
	for i, c := range selected {
		if i > 0 {
			fmt.Fprintln(out)
		}
		about := "policy " + c.policy
		if c.policy == "" {
			about = fmt.Sprint(f.references(c.name), " references")
		} else if r.verbose {
			about += fmt.Sprintf(" %d packets, %d bytes", c.packets, c.bytes)
		}
		fmt.Fprintf(out, "Chain %s (%s)\n", c.name, about)
		row("num", "pkts", "bytes", "target", "prot", "opt", "in", "out", "source", "destination", "")
		for n, one := range c.rules {
			protocol := cmp.Or(one.value("-p"), "all")
			if r.numeric {
				protocol = cmp.Or(protocolNumbers[protocol], protocol)
			}
			row(n+1, one.packets, one.bytes, one.target, protocol, "--",
				cmp.Or(one.value("-i"), anyInterface), cmp.Or(one.value("-o"), anyInterface),
				cmp.Or(one.value("-s"), anyAddress), cmp.Or(one.value("-d"), anyAddress), one.details())
		}
	}
}

// printCommands prints chains as iptables -S does.
func (f firewall) printCommands(out io.Writer) {
	for _, c := range f {
		if c.policy == "" {
			fmt.Fprintln(out, "-N", c.name)
		} else {
			fmt.Fprintln(out, "-P", c.name, c.policy)
		}
	}
	f.printRules(out)
}

func (f firewall) printRules(out io.Writer) {
	for _, c := range f {
		for _, r := range c.rules {
			fmt.Fprintf(out, "-A %s%s\n", c.name, r)
		}
	}
}

// Save is the iptables-save command.
func (s *Stack) Save(p *shell.Process) int {
	if s.KubernetesNode {
		defer p.Notice(noKubeProxyRules)
	}
	return s.configure(p, func(out io.Writer) error {
		if args := strings.Join(p.Args[1:], " "); args != "" && args != "-t filter" {
			return notSimulated(args)
		}
		fmt.Fprintln(out, "*filter")
		for _, c := range s.firewall {
			fmt.Fprintf(out, ":%s %s [%d:%d]\n", c.name, cmp.Or(c.policy, "-"), c.packets, c.bytes)
		}
		s.firewall.printRules(out)
		fmt.Fprintln(out, "COMMIT")
		return nil
	})
}

// Restore is the iptables-restore command. It replaces the table at COMMIT, so an error changes nothing.
// In a check script, it prints the table as iptables -S would, and does not install it.
func (s *Stack) Restore(p *shell.Process) int {
	var text []byte
	var err error
	switch {
	case len(p.Args) == 1:
		text, err = shell.ReadAll(p.Stdin, shell.MaxValueBytes)
	case strings.HasPrefix(p.Args[1], "-"):
		err = notSimulated(p.Args[1])
	default:
		text, err = p.FS.ReadFile(p.Path(p.Args[1]))
	}
	if err != nil {
		return report(p, err)
	}
	return s.configure(p, func(out io.Writer) error {
		var table firewall
		for i, line := range strings.Split(string(text), "\n") {
			switch args := splitSaved(line); {
			case len(args) == 0 || strings.HasPrefix(args[0], "#"):
			case args[0] == "*filter":
				table = newFirewall()
			case table == nil:
				err = notSimulated("tables other than *filter")
			case args[0] == "COMMIT" && p.FS.IsReadOnly():
				table.printCommands(out)
				table = nil
			case args[0] == "COMMIT":
				s.firewall, table = table, nil
			case line[0] == ':' && len(args) > 1 && args[1] == "-":
				err = s.iptables(&table, words{"-N", args[0][1:]}, out)
			case line[0] == ':' && len(args) > 1:
				err = s.iptables(&table, words{"-P", args[0][1:], args[1]}, out)
			default:
				err = s.iptables(&table, args, out)
			}
			if err != nil {
				return fmt.Errorf("line %d failed: %v", i+1, err)
			}
		}
		if table != nil {
			return failure{1, "iptables-restore: COMMIT expected"}
		}
		return nil
	})
}

// splitSaved splits a line of iptables-save output into words. Double quotes enclose one word.
func splitSaved(line string) (args words) {
	for i, part := range strings.Split(line, `"`) {
		if i%2 == 1 {
			args = append(args, part)
		} else {
			args = append(args, strings.Fields(part)...)
		}
	}
	return args
}
