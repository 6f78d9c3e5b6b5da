package controlplane

import (
	"fmt"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// dockerOption looks up a simulated option of docker run.
func dockerOption(name string) (shell.Option, bool) {
	switch name {
	case "v", "volume", "e", "env", "net", "network":
		return shell.Option{Key: name[:1], TakesValue: true}, true
	}
	return shell.Option{Key: name}, name == "rm" || name == "i" || name == "t"
}

// docker runs one command in a temporary container, which is how guides use etcdctl without installing it.
func (n *Node) docker(p *shell.Process) int {
	const usage = "the lab simulates only: docker run --rm [-it] [--net host] [-v HOST:PATH]... [-e NAME=VALUE]... IMAGE COMMAND..."
	if len(p.Args) < 2 || p.Args[1] != "run" {
		return p.Fail(usage)
	}
	root := fmt.Sprint("/var/lib/docker/containers/", n.PID())
	defer p.FS.RemoveAll(root)
	mounts, given := shell.Mounts{"/": root}, shell.OptionSet{}
	var env []string
	parser := shell.OptionParser{Short: dockerOption, Long: dockerOption, StopAtOperand: true}
	args, err := parser.Scan(p.Args[2:], func(o shell.Option, value string) {
		switch given[o.Key] = value; o.Key {
		case "e":
			env = append(env, value)
		case "v":
			if parts := strings.Split(value, ":"); len(parts) > 1 {
				mounts[files.Clean(parts[1])] = p.Path(parts[0])
				_ = p.FS.MkdirAll(p.Path(parts[0]), 0o755) // fails for a file, which can be mounted too
			}
		}
	})
	if err != nil || len(args) < 2 {
		return p.Fail(usage)
	}
	if isKubeVIP(args[0]) { // the image has an entry point
		return printVIPManifest(p, args[0], args[1:], env)
	}
	p.NoticeImage(args[0], args[1])
	inner := p.InContainer(args[0], mounts.Place)
	inner.Container().PodNetwork = given["n"] != "host"
	code, err := inner.Inside(env, args[1:], given.Has("i"))
	if err != nil {
		return p.Fail("%v", err)
	}
	return code
}
