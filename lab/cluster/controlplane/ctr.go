package controlplane

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/machine/shell"
)

const ctrUsage = "the lab simulates only `ctr image pull` and `ctr run --rm` for ghcr.io/kube-vip/kube-vip; " +
	"use crictl for the containers of Pods"

// kubeVIPTag matches the tags of the kube-vip image.
var kubeVIPTag = regexp.MustCompile(`^(v[01]\.\d+\.\d+|latest|main)$`)

// ctr is as much of containerd's client as generates a manifest for kube-vip.
func (n *Node) ctr(p *shell.Process) int {
	args, namespace := p.Args[1:], "default"
	if len(args) > 1 && (args[0] == "-n" || args[0] == "--namespace") {
		namespace, args = args[1], args[2:]
	}
	pull := len(args) == 3 && slices.Contains([]string{"images", "image", "i"}, args[0]) && args[1] == "pull"
	var image string
	var command []string
	if pull {
		image = args[2]
	} else if len(args) > 0 && args[0] == "run" {
		image, command = parseCtrRun(args[1:])
	}
	_, tag, _ := strings.Cut(image, ":")
	pulled := path.Join("/var/lib/containerd/images", path.Base(namespace), image)
	switch {
	case !isKubeVIP(image):
		return p.Fail(ctrUsage)
	case !n.Runs("containerd"):
		return p.Fail("cannot access socket /run/containerd/containerd.sock: " +
			"stat /run/containerd/containerd.sock: no such file or directory")
	case pull && !kubeVIPTag.MatchString(tag):
		return p.Fail("failed to resolve reference %q: %[1]s: not found", image)
	case pull:
		if err := n.WriteFile(pulled, nil, 0o600); err != nil {
			return p.Fail("%v", err)
		}
		fmt.Fprintf(p.Stdout, "Completed pull from OCI Registry (%s)\n", image)
		return 0
	}
	if _, err := n.Files().Stat(pulled); err != nil { // unlike docker, ctr does not pull
		return p.Fail("image %q: not found", image)
	}
	if command[0] != "/kube-vip" {
		return p.Fail("failed to create shim task: OCI runtime create failed: exec: %q: executable file not found in $PATH", command[0])
	}
	return printVIPManifest(p, image, command[1:], nil)
}

// parseCtrRun reads --rm [--net-host] IMAGE ID COMMAND..., and returns no image for anything else.
func parseCtrRun(args []string) (image string, command []string) {
	lookup := func(name string) (shell.Option, bool) {
		return shell.Option{Key: name}, name == "rm" || name == "net-host"
	}
	removed := false
	parser := shell.OptionParser{Short: lookup, Long: lookup, StopAtOperand: true}
	operands, err := parser.Scan(args, func(o shell.Option, _ string) { removed = removed || o.Key == "rm" })
	if err != nil || !removed || len(operands) < 3 {
		return "", nil
	}
	return operands[0], operands[2:]
}
