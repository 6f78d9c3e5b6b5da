package controlplane

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

const (
	// vipAPIHost is where kube-vip finds the API server, whatever its kubeconfig says. The manifest maps the name to
	// the loopback address, because the VIP does not exist before the election.
	vipAPIHost = "kubernetes"
	// vipRefresh is how often the leader makes sure that it has the address.
	vipRefresh = 3 * time.Second
)

// kubeVIP is a process of kube-vip, which assigns a virtual IP address to the node that holds a Lease.
type kubeVIP struct {
	*vipConfig
	node    *Node
	start   shell.ProgramStart
	address netip.Prefix
	mu      sync.Mutex // orders the last refresh before the removal of the address
}

func (n *Node) runKubeVIP(s shell.ProgramStart) shell.Program {
	return machine.Go(s, nil, func(ctx context.Context) int {
		v := &kubeVIP{node: n, start: s}
		var err error
		if v.vipConfig, err = readVIPConfig(s.Args[1:], s.Environ); err != nil {
			v.log("ERROR parsing environment err=%q", err)
			return 0 // like the real one after any configuration error
		}
		if v.command != "manager" {
			s.Log("kube-vip: the lab simulates only `kube-vip manager` in a Pod")
			return 1
		}
		if notice := v.notice(); notice != "" {
			s.Log(notice)
		}
		if v.on("bgp") || v.on("wireguard") || v.on("table") || v.on("services") && !v.on("controlplane") {
			<-ctx.Done() // the real one would be running
			return 0
		}
		if !v.prepare() {
			return 0
		}
		return v.run(ctx)
	})
}

func (v *kubeVIP) log(format string, args ...any) {
	v.start.Log(v.node.Now().UTC().Format("2006/01/02 15:04:05 ") + fmt.Sprintf(format, args...))
}

// prepare sets the address, or logs why kube-vip cannot run.
func (v *kubeVIP) prepare() bool {
	mode := `""`
	if v.on("arp") {
		mode = "ARP"
	}
	v.log("INFO kube-vip.io version=v%s", v.start.Version)
	v.log(`INFO starting namespace=%s Mode=%s "Control Plane"=%t Services=%t`,
		v.values["namespace"], mode, v.on("controlplane"), v.on("services"))
	name, device := cmp.Or(v.values["address"], v.values["vip"]), cmp.Or(v.values["interface"], "eth0")
	ip, _ := v.node.Resolve(name)
	address, err := netip.ParsePrefix(ip + "/" + v.values["vipSubnet"])
	switch {
	case !v.on("controlplane"):
		v.log("ERROR no features are enabled")
	case device != "eth0" && device != "lo":
		v.log(`ERROR checking interface err="%s is not valid interface, reason: get %[1]s failed, error: Link not found"`, device)
	case !v.on("arp"):
		v.log("ERROR prematurely exiting Load-balancer as no modes [ARP/BGP/Wireguard] are enabled")
	case err != nil:
		v.log(`ERROR start manager err="could not parse address '%s/%s'"`, name, v.values["vipSubnet"])
	case device == "lo" || !address.Addr().Is4() || address.Addr().IsLoopback():
		v.start.Log("kube-vip: the lab simulates only an IPv4 address on eth0")
	default:
		v.address = address
		return true
	}
	return false
}

// run takes part in the election until the process is stopped or has lost the Lease.
func (v *kubeVIP) run(ctx context.Context) int {
	api, ok := v.readCredentials()
	if !ok {
		return 0
	}
	keeper := kubeconfig.Keep(func(ctx context.Context) (*rest.Conn, error) { return v.dial(ctx, *api) })
	defer keeper.Close()
	seconds := func(flag string) time.Duration { return time.Duration(v.number(flag)) * time.Second }
	candidate := informer.Candidate{
		API: rest.Client{Asker: keeper}, Server: api.Server, Namespace: v.values["namespace"], Name: v.values["leaseName"],
		Identity: cmp.Or(v.values["nodeName"], v.node.Name()), NoEvents: true,
		Timing: informer.ElectionTiming{
			LeaseDuration: seconds("leaseDuration"), RenewDeadline: seconds("leaseRenewDuration"), RetryPeriod: seconds("leaseRetry"),
		},
		Log:       func(level, where, text string) { klog(v.start.Log, level, where, text) },
		NewLeader: func(identity string) { v.log("INFO New leader leader=%s", identity) },
	}
	v.log("INFO Starting Kube-vip Manager with the ARP engine")
	v.log("INFO cluster membership namespace=%s lock=%s id=%s", candidate.Namespace, candidate.Name, candidate.Identity)
	if err := candidate.Timing.Validate(); err != nil {
		v.start.Log("panic: " + err.Error())
		return 2
	}
	v.removeAddress() // a killed predecessor has left it behind
	candidate.Hold(ctx, v.holdAddress)
	if machine.Killed(ctx) {
		return shell.ExitKilled
	}
	if ctx.Err() != nil {
		v.log("INFO Received termination, signaling cluster shutdown")
		v.removeAddress()
		candidate.Release()
		return 0
	}
	v.log("INFO This node is becoming a follower within the cluster")
	v.removeAddress()
	v.log("ERROR lost leadership, restarting kube-vip")
	return 1
}

// readCredentials reads the kubeconfig once, so a renewed certificate needs a restart.
func (v *kubeVIP) readCredentials() (api *kubeconfig.Context, ok bool) {
	file := v.values["k8sConfigPath"]
	if entry, err := v.node.Files().Stat(v.start.Path(file)); err != nil || entry.IsDir() {
		v.log(`ERROR new manager err="could not create k8s REST config from incluster file: ` +
			`open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory"`)
		v.start.Log("kube-vip: " + file + " is not a file in this container, and the lab does not simulate a DaemonSet's token")
		return nil, false
	}
	api, err := v.node.readKubeconfig(v.start.Path(file))
	if err != nil {
		v.log("ERROR new manager err=%q", fmt.Sprintf("could not create k8s REST config from external file: %q: %v", file, err))
		return nil, false
	}
	api.Server = fmt.Sprintf("https://%s:%d", vipAPIHost, v.number("port"))
	return api, true
}

func (v *kubeVIP) dial(ctx context.Context, api kubeconfig.Context) (*rest.Conn, error) {
	api.Address = v.start.HostAliases[vipAPIHost]
	if v.start.PodNetwork && api.Address == "127.0.0.1" {
		return nil, fmt.Errorf("dial tcp 127.0.0.1:%d: connect: connection refused", v.number("port"))
	}
	return api.Dial(ctx, v.node.Host)
}

// holdAddress keeps the address on the interface until ctx ends.
func (v *kubeVIP) holdAddress(ctx context.Context, _ bool) {
	permitted := slices.Contains(v.start.Capabilities, "NET_ADMIN") || slices.Contains(v.start.Capabilities, "ALL")
	if !permitted {
		v.log("WARN could not add ip: operation not permitted")
	}
	for leading := permitted && !v.start.PodNetwork; leading; leading = lab.Sleep(ctx, vipRefresh) {
		v.mu.Lock()
		if ctx.Err() == nil && v.node.AddAddress(v.address) {
			v.log("INFO layer 2 broadcaster starting IP=%s device=eth0", v.address.Addr())
		}
		v.mu.Unlock()
	}
}

func (v *kubeVIP) removeAddress() {
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.start.PodNetwork && v.node.RemoveAddress(v.address.Addr().String()) {
		v.log("INFO deleted address IP=%s interface=eth0", v.address.Addr())
	}
}
