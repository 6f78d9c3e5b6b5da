package controlplane

import (
	"slices"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// This file runs the start-up code of the Kubernetes programs for the grader, up to where they would change something.

// HasStaticPod reports whether a manifest on a machine runs a program.
func (rt *Runtime) HasStaticPod(host, name string) bool {
	return rt.Node(host).kubelet.HasStaticPod(name)
}

// MisdirectedProbe is kubelet.Kubelet.MisdirectedProbe on a machine.
func (rt *Runtime) MisdirectedProbe(host, name string) string {
	if n := rt.Node(host); n != nil {
		return n.kubelet.MisdirectedProbe(name)
	}
	return ""
}

// NextStart returns how a program would be started after a reboot of its machine, or why it would not be. A program that
// is not running must be a static Pod. The start has no arguments if they cannot be known.
func (rt *Runtime) NextStart(host, name string) (next shell.ProgramStart, err error) {
	n := rt.Node(host)
	processes := n.Processes()
	i := slices.IndexFunc(processes, func(p *machine.Process) bool { return p.Name == name })
	switch {
	case i >= 0 && processes[i].Image == "":
		next, err = n.Machine.NextStart(processes[i])
	case i >= 0 && !n.kubelet.HasStaticPod(name): // its container has another name, or belongs to a Pod of the API
		next = processes[i].ProgramStart
	default:
		next, err = n.kubelet.NextStart(name)
	}
	if err != nil {
		return shell.ProgramStart{}, err
	}
	if started, next := n.Identify(next); started == name {
		return next, nil
	}
	return shell.ProgramStart{}, nil // a script starts it
}

// Rehearse returns the error with which a program would exit at its start. Otherwise it returns the program's
// kubeconfig, or nil if it has none.
func (rt *Runtime) Rehearse(host, name string, s shell.ProgramStart) (*kubeconfig.Context, error) {
	n := rt.Node(host)
	var file string
	var err error
	switch name {
	case "kube-apiserver":
		err = n.rehearseAPIServer(s)
	case "kube-controller-manager", "kube-scheduler":
		var given map[string]string
		if given, err = n.readFlags(s); err == nil {
			file, err = n.kubeconfigOf(s, given)
		}
	case "kubelet":
		file, err = n.kubelet.Rehearse(s.Args[1:])
	case "haproxy":
		_, _, err = n.readBalancerConfig(s)
	}
	if err != nil || file == "" {
		return nil, err
	}
	return n.readKubeconfig(file)
}

// Kubeconfig reads a kubeconfig on a machine.
func (rt *Runtime) Kubeconfig(host, file string) (*kubeconfig.Context, error) {
	return rt.Node(host).readKubeconfig(file)
}

func (n *Node) rehearseAPIServer(s shell.ProgramStart) (err error) {
	a := &apiServer{node: n, place: s.Path, log: s.Log}
	if a.flags, err = n.readFlags(s); err != nil {
		return err
	}
	if err := a.configure(); err != nil {
		return err
	}
	if _, err := a.EtcdTLS(); err != nil {
		return err
	}
	if a.flags["tls-cert-file"]+a.flags["tls-private-key-file"] == "" { // it would generate a certificate
		return nil
	}
	files, err := a.servingFiles()
	if err == nil {
		_, err = files.Server()
	}
	return err
}
