package controlplane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"path"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/kube/controller"
	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/kube/scheduler"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/secure"
)

// apiServerPatience is how long an API server waits for etcd when it starts (Kubernetes 1.35).
const apiServerPatience = 20 * time.Second

// Dial implements kubelet.Machine. The file is read each time: its certificate may have been
// renewed.
func (n *Node) Dial(ctx context.Context, file string) (*rest.Conn, error) {
	return n.dial(ctx, file, "")
}

// Connect returns the connection of a process that starts now. As with client-go, another server in the kubeconfig
// takes effect only after a restart.
func (n *Node) Connect(file string) *kubeconfig.Keeper {
	server := ""
	if x, err := n.readKubeconfig(file); err == nil { // otherwise each dial reports the error
		server = x.Server
	}
	return kubeconfig.Keep(func(ctx context.Context) (*rest.Conn, error) { return n.dial(ctx, file, server) })
}

// kubeconfigs saves parsing for programs that redial an unreachable API server.
var kubeconfigs lab.Memo[*kubeconfig.Config]

func (n *Node) readKubeconfig(file string) (*kubeconfig.Context, error) {
	text, err := n.Files().ReadFile(file)
	if err != nil {
		return nil, secure.OpenError(file, err)
	}
	config, err := kubeconfigs.Get(func() (*kubeconfig.Config, error) { return kubeconfig.Parse(text) }, text)
	if err != nil {
		return nil, err
	}
	return config.Context("", n.Files().ReadFile)
}

// dial connects with the credentials in a kubeconfig, to its own server unless another is given.
func (n *Node) dial(ctx context.Context, file, server string) (*rest.Conn, error) {
	x, err := n.readKubeconfig(file)
	if err != nil {
		return nil, err
	}
	x.Server = cmp.Or(server, x.Server)
	limited, cancel := context.WithTimeout(ctx, dialPatience)
	defer cancel()
	return x.Dial(limited, n.Host)
}

// dialPatience is how long a program of a node waits for a connection to an API server.
const dialPatience = 10 * time.Second

// readFlags parses the flags of a Kubernetes program, and requires the files that they name.
func (n *Node) readFlags(s shell.ProgramStart) (map[string]string, error) {
	given, err := parseComponentFlags(path.Base(s.Args[0]), s.Args[1:])
	if err != nil {
		return nil, err
	}
	return given, missingFlag(given, func(name string) ([]byte, error) {
		text, err := n.Files().ReadFile(s.Path(name))
		if err != nil {
			err = secure.OpenError(name, err)
		}
		return text, err
	})
}

// parse is readFlags for a process that starts. A mistake is printed, and exit is then not 0.
func (n *Node) parse(s shell.ProgramStart) (given map[string]string, exit int) {
	given, err := n.readFlags(s)
	if misuse := (*flagMisuse)(nil); errors.As(err, &misuse) {
		s.Log("Error: " + err.Error())
		return nil, 1
	}
	if err != nil {
		klog(s.Log, "E", "run.go:72", fmt.Sprintf(`"command failed" err=%q`, err))
		return nil, 1
	}
	for _, notice := range flagNotices(path.Base(s.Args[0]), given) {
		s.Log(path.Base(s.Args[0]) + ": " + notice)
	}
	return given, 0
}

// kubeconfigOf returns the machine's path of the kubeconfig of the controller manager or the scheduler.
func (n *Node) kubeconfigOf(s shell.ProgramStart, given map[string]string) (string, error) {
	file := given["kubeconfig"]
	if name := given["config"]; name != "" { // the scheduler's
		text, err := n.Files().ReadFile(s.Path(name))
		config, syntaxErr := object.ParseYAML(text)
		if err = cmp.Or(err, syntaxErr); err != nil {
			return "", err
		}
		s.Log("kube-scheduler: the lab does not simulate the settings in --config, except clientConnection.kubeconfig")
		if named, ok := object.At(config, "clientConnection", "kubeconfig").(string); ok {
			file = named
		}
	}
	return s.Path(file), nil
}

// runClient runs the controller manager or the scheduler: it works while it holds a lease in the
// API, and ends when it has lost it.
func (n *Node) runClient(s shell.ProgramStart) shell.Program {
	return machine.Go(s, nil, func(ctx context.Context) int {
		log := func(level, where, text string) { klog(s.Log, level, where, text) }
		given, exit := n.parse(s)
		if exit != 0 {
			return exit
		}
		file, err := n.kubeconfigOf(s, given)
		if err != nil {
			log("E", "run.go:72", fmt.Sprintf(`"command failed" err=%q`, err))
			return 1
		}
		ca, _ := n.Files().ReadFile(s.Path(given["root-ca-file"])) // without one nobody is told whom to trust
		keeper := n.Connect(file)
		defer keeper.Close()
		sign := func(request []byte, usages []string, life time.Duration) ([]byte, error) {
			cert, _ := n.Files().ReadFile(s.Path(given["cluster-signing-cert-file"]))
			key, _ := n.Files().ReadFile(s.Path(given["cluster-signing-key-file"]))
			by, err := pki.Load(cert, key) // what is missing it says
			if err != nil {
				return nil, err
			}
			return by.Sign(request, usages, time.Now(), life)
		}
		var settings controller.Options
		if allocate, ok := given["allocate-node-cidrs"]; ok && allocate != "false" {
			first, _, _ := strings.Cut(given["cluster-cidr"], ",")
			var err error
			if settings.ClusterCIDR, err = netip.ParsePrefix(first); err != nil {
				log("E", "run.go:72", fmt.Sprintf(`"command failed" err="invalid --cluster-cidr: %v"`, err))
				return 1
			}
		}
		name, api := path.Base(s.Args[0]), rest.Client{Asker: keeper}
		work, lost := func(ctx context.Context, first bool) { settings.Run(ctx, api, string(ca), sign, first, log) }, [2]string{"controllermanager.go:368", `"leaderelection lost"`}
		if name == "kube-scheduler" {
			work, lost = func(ctx context.Context, _ bool) { scheduler.Run(ctx, api, n.Name()) }, [2]string{"server.go:319", `"Leaderelection lost"`}
		}
		candidate := informer.Candidate{API: api, Name: name, Host: n.Name(), Log: log}
		candidate.Hold(ctx, work)
		if name == "kube-scheduler" && !machine.Killed(ctx) { // the controller manager does not
			candidate.Release()
		}
		if ctx.Err() != nil {
			return 0
		}
		log("E", lost[0], lost[1])
		return 1
	})
}

// klog writes a line as Kubernetes' programs do.
func klog(log func(string), level, where, text string) {
	log(fmt.Sprintf("%s%s       1 %s] %s", level, time.Now().UTC().Format("0102 15:04:05.000000"), where, text))
}
