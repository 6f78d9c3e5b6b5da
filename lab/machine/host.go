package machine

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/machine/shell"
)

const sshPort = 22

// hostname is hostname [-s | -f | -i | -I].
func (m *Machine) hostname(p *shell.Process) int {
	given, args, err := shell.ParseOptions(p.Args[1:], "I,all-ip-addresses", "i,ip-address", "s,short", "f,fqdn,long")
	switch {
	case err != nil:
		return p.Fail("%v", err)
	case len(args) > 0 && args[0] != m.Name():
		return p.Fail("the lab does not simulate renaming a machine")
	case given.Has("I"):
		fmt.Fprintln(p.Stdout, strings.Join(m.Host.Addresses(), " ")+" ")
	case given.Has("i"):
		ip, _ := m.Resolve(m.Name())
		fmt.Fprintln(p.Stdout, ip)
	case len(args) == 0:
		fmt.Fprintln(p.Stdout, m.Name())
	}
	return 0
}

func (m *Machine) hostnamectl(p *shell.Process) int {
	switch args := strings.Join(p.Args[1:], " "); args {
	case "", "status":
		fmt.Fprintf(p.Stdout, " Static hostname: %s\n      Deployment: %s\n", m.Name(), strings.ReplaceAll(string(m.Role), "-", " "))
		fmt.Fprint(p.Stdout, "  Virtualization: wasm\n          Kernel: Linux 6.8.0-quorumlab\n    Architecture: x86-64\n")
	case "hostname", "--static":
		fmt.Fprintln(p.Stdout, m.Name())
	case "set-hostname " + m.Name(), "hostname " + m.Name():
	default:
		return p.Fail("the lab does not simulate %s; this machine is always called %s", args, m.Name())
	}
	return 0
}

func (f *Fleet) connect(ctx context.Context, from, name, port string) (io.ReadWriteCloser, error) {
	return cmp.Or(f.Named(from), f.machines[0]).stack.Connect(ctx, name, port)
}

// serves reports whether sshd or a running program has a port open, whether or not the lab simulates its protocol.
func (m *Machine) serves(ip string, port int) bool {
	m = cmp.Or(m.Fleet.At(ip), m)
	matches := func(address string) bool {
		host, ok := strings.CutSuffix(address, ":"+strconv.Itoa(port))
		return ok && (host == ip || host == "*" || host == "0.0.0.0")
	}
	return port == sshPort || slices.ContainsFunc(m.Processes(), func(p *Process) bool {
		listening := m.Fleet.programs[p.Name].Listening
		return listening != nil && slices.ContainsFunc(listening(m), matches)
	})
}
