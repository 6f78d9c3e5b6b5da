package controlplane

import (
	_ "embed" // flags.txt
	"fmt"
	"slices"
	"strings"
)

// The code in componentflags*.go knows the flags of kube-apiserver, kube-controller-manager and kube-scheduler,
// since a mistake in a manifest is what most often keeps them from starting.

// known has a line for each program, and one for those that all of them have (Kubernetes 1.35).
//
//go:embed flags.txt
var known string

// modes are those of --authorization-mode.
var modes = strings.Fields("ABAC AlwaysAllow AlwaysDeny Node RBAC Webhook")

// Of the simulated flags, switches take no separate value, and lists accumulate when they are repeated.
var (
	switches = []string{"allow-privileged", "anonymous-auth", "help", "leader-elect", "version", "watch-cache"}
	lists    = []string{"enable-admission-plugins", "etcd-servers", "etcd-servers-overrides"}
)

// parseComponentFlags reads the flags of a program. The errors are its own: a Misuse is printed, any other logged.
func parseComponentFlags(program string, args []string) (map[string]string, error) {
	given, names := map[string]string{}, namesOf(program)
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, value, hasValue := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		switch {
		case !strings.HasPrefix(arg, "-") || name == "":
			return nil, &flagMisuse{fmt.Sprintf("unknown command %q for %q", arg, program)}
		case !strings.HasPrefix(arg, "--") && name[0] != 'v' && name[0] != 'h':
			return nil, &flagMisuse{fmt.Sprintf("unknown shorthand flag: %q in %s", name[0], arg)}
		case !slices.Contains(names, name):
			return nil, &flagMisuse{"unknown flag: --" + name}
		case !hasValue && !slices.Contains(switches, name) && i+1 < len(args) && !strings.HasPrefix(args[i+1], "-"):
			i++
			value = args[i]
		}
		if given[name] != "" && slices.Contains(lists, name) {
			value = given[name] + "," + value
		}
		given[name] = value
	}
	for _, mode := range strings.Split(given["authorization-mode"], ",") {
		if mode != "" && !slices.Contains(modes, mode) {
			return nil, fmt.Errorf("authorization-mode %q is not a valid mode", mode)
		}
	}
	return given, nil
}

// flagMisuse is a command line that a program cannot read.
type flagMisuse struct{ text string }

// Error implements error.
func (m *flagMisuse) Error() string { return m.text }

func namesOf(program string) (all []string) {
	for line := range strings.Lines(known) {
		if of, names, _ := strings.Cut(line, ": "); of == "*" || of == program {
			all = append(all, strings.Fields(names)...)
		}
	}
	return all
}

// missingFlag gives the error of the first file that a flag names and that cannot be read. Those for
// etcd are opened later, and a folder is made if it is missing.
func missingFlag(given map[string]string, read func(name string) ([]byte, error)) error {
	var names []string
	for name := range given {
		if strings.HasSuffix(name, "-file") || strings.HasSuffix(name, "kubeconfig") || strings.HasPrefix(name, "kubelet-client-") {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		if file := given[name]; file != "" {
			if _, err := read(file); err != nil {
				return err
			}
		}
	}
	return nil
}
