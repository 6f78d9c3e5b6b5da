package kubeadm

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/network/pki"
)

// backdate makes a certificate valid on machines whose clocks are slightly behind.
const backdate = 5 * time.Minute

var serverLine = regexp.MustCompile(`(?m)^\s*server: https://(\S+)$`)

// joining is one call of `kubeadm join`.
type joining struct {
	*setup
	api       *server // as the holder of the token
	ca        []byte
	at, token string
	pins      []string
	unsafe    bool
	plane     bool
	key       string
	authority *pki.Authority
}

// toJoin puts into a JoinConfiguration how the command line says that the cluster is found,
// unless a file does, and what follows from that.
func (t *tool) toJoin(o object.Object, byFile bool) {
	token, file := t.text("token"), t.text("discovery-file")
	if t.set.Lookup("discovery-file") == nil {
		file = adminConf // a phase without discovery flags continues on a node that has joined so far
	}
	switch {
	case byFile:
		token = ""
	case file != "":
		o.Set(file, "discovery", "file", "kubeConfigPath")
	case t.set.NArg() > 0:
		how := object.Map{"apiServerEndpoint": t.set.Arg(0), "token": cmp.Or(t.text("discovery-token"), token), "unsafeSkipCAVerification": t.yes("discovery-token-unsafe-skip-ca-verification")}
		if pins := t.list("discovery-token-ca-cert-hash"); len(pins) > 0 {
			how["caCertHashes"] = texts(pins)
		}
		o.Set(how, "discovery", "bootstrapToken")
	}
	token = cmp.Or(o.Text("discovery", "tlsBootstrapToken"), t.text("tls-bootstrap-token"), token, o.Text("discovery", "bootstrapToken", "token"))
	if token != "" {
		o.Set(token, "discovery", "tlsBootstrapToken")
	}
	if t.yes("control-plane") {
		o.Set(t.text("certificate-key"), "controlPlane", "certificateKey")
	}
	if o.Map("controlPlane") != nil && o.At("controlPlane", "localAPIEndpoint", "bindPort") == nil {
		o.Set(int64(6443), "controlPlane", "localAPIEndpoint", "bindPort")
	}
}

// joins reads what is to join, and how.
func (t *tool) joins() (*joining, error) {
	if err := t.unmixed(); err != nil {
		return nil, err
	}
	s, err := t.byFile(joinConfiguration)
	if err != nil {
		return nil, err
	}
	how := object.Object(s.own.Map("discovery", "bootstrapToken"))
	return &joining{
		setup: s, at: how.Text("apiServerEndpoint"), token: cmp.Or(how.Text("token"), s.own.Text("discovery", "tlsBootstrapToken")), pins: listed(how, "caCertHashes"),
		unsafe: how.True("unsafeSkipCAVerification"), plane: s.own.Map("controlPlane") != nil, key: s.own.Text("controlPlane", "certificateKey"),
	}, nil
}

func (j *joining) phases() []phase {
	// Each phase can run alone, so each finds the cluster first. That replaces j.setup, so j.METHOD must not be bound earlier.
	onAnyNode := func(run func(*joining) error) func() error {
		return func() error {
			if err := j.meet(); err != nil {
				return err
			}
			return run(j)
		}
	}
	onControlPlane := func(run func(*joining) error) func() error {
		if !j.plane {
			return func() error { return nil }
		}
		return onAnyNode(run)
	}
	return []phase{
		{"preflight", j.preflight},
		{"control-plane-prepare/download-certs", onControlPlane((*joining).download)},
		{"control-plane-prepare/certs", onControlPlane((*joining).ownCerts)},
		{"control-plane-prepare/kubeconfig", onControlPlane((*joining).ownConfigs)},
		{"control-plane-prepare/control-plane", onControlPlane((*joining).makeComponents)},
		{"check-etcd", onControlPlane((*joining).checkEtcd)},
		{"kubelet-start", onAnyNode((*joining).bootstrap)},
		{"etcd-join", onControlPlane((*joining).joinEtcd)},
		{"kubelet-wait-bootstrap", onAnyNode((*joining).register)},
		{"control-plane-join/mark-control-plane", onControlPlane((*joining).mark)},
		{"wait-control-plane", onControlPlane((*joining).checkPlane)},
	}
}

// join is `kubeadm join`.
func join(t *tool, _ []string) error {
	j, err := t.joins()
	if err != nil {
		return err
	}
	defer j.disconnect()
	t.configure(j.own)
	if err := t.runPhases(t.unlessDryRun(j.phases()...)); err != nil || !t.isWholeWorkflow() || t.yes("dry-run") {
		return err
	}
	if !j.plane {
		t.say("\n%s", joinedWorker)
		return nil
	}
	etcd := "* A new etcd member was added to the local/stacked etcd cluster."
	if j.outside() {
		etcd = ""
	}
	t.say("\n"+joinedPlane, etcd)
	return nil
}

func (j *joining) disconnect() {
	if j.api != nil {
		j.api.close()
	}
}

func (j *joining) preflight() error {
	j.say("[preflight] Running pre-flight checks")
	absent := []string{folder + "/kubelet.conf", folder + "/bootstrap-kubelet.conf"}
	if !j.plane { // a control plane node may have copied CA files, and static Pods for a load balancer
		absent = append(absent, podsFolder, PKI+"/ca.crt")
	}
	if err := j.runChecks(j.nodeChecks(absent...)); err != nil {
		return err
	}
	if err := j.meet(); err != nil {
		return err
	}
	if !j.plane {
		return nil
	}
	if err := j.ready(); err != nil {
		return fmt.Errorf("\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n%w\n\nPlease ensure that:\n* The cluster has a stable controlPlaneEndpoint address.\n* The certificates that must be shared among control plane instances are provided", err)
	}
	j.say("[preflight] Running pre-flight checks before initializing the new control plane instance")
	if err := j.runChecks(j.controlPlaneChecks()); err != nil {
		return err
	}
	j.pull("preflight")
	return nil
}

// meet finds the cluster and reads how it is set up, once.
func (j *joining) meet() error {
	if j.api != nil {
		return nil
	}
	if err := j.discover(); err != nil {
		return fmt.Errorf("couldn't validate the identity of the API Server: %w", err)
	}
	own := j.own
	s, err := j.byCluster(j.api, "preflight")
	if err != nil {
		return fmt.Errorf("unable to fetch the kubeadm-config ConfigMap: %w", err)
	}
	s.own, j.setup = own, s
	return nil
}

// pull tells of images that are there.
func (t *tool) pull(name string) {
	t.say("[%s] Pulling images required for setting up a Kubernetes cluster\n[%[1]s] This might take a minute or two, depending on the speed of your internet connection\n[%[1]s] You can also perform this action beforehand using 'kubeadm config images pull'", name)
}

// ready tells what another control plane still needs.
func (j *joining) ready() error {
	if j.setting("controlPlaneEndpoint") == "" {
		return errors.New("unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address")
	}
	if j.key != "" {
		return nil
	}
	for _, file := range j.shared() {
		if !j.exists(file.path) {
			return fmt.Errorf("failure loading certificate for CA: couldn't load the certificate file %s: open "+
				"%[1]s: no such file or directory. On another control plane node, kubeadm init phase upload-certs "+
				"--upload-certs prints a key for --certificate-key", file.path)
		}
	}
	return nil
}

// discover finds the API server, holds its authority to the pins, and the token to the
// cluster. The lab's API servers know no tokens, so a certificate for the same minutes stands
// for it, signed as the kubelet's is in a moment.
func (j *joining) discover() error {
	file := j.own.Text("discovery", "file", "kubeConfigPath")
	if file != "" {
		a, err := j.tool.api(file)
		if err != nil {
			return err
		}
		ca, err := pki.Parse(a.context.CA)
		if err != nil {
			return err
		}
		j.at, j.pins = strings.TrimPrefix(a.context.Server, "https://"), []string{pki.Pin(ca)}
		if a.context.Cert != nil {
			j.api = a
		}
	}
	cert, key := j.Signer()
	if j.PinnedSigner != nil {
		if pinned, pinnedKey := j.PinnedSigner(j.pins); pinned != nil {
			cert, key = pinned, pinnedKey
		}
	}
	if cert == nil {
		return errors.New("no kube-controller-manager is running to sign a certificate for this node")
	}
	ca, err := pki.Parse(cert)
	if err != nil {
		return err
	}
	if pin := pki.Pin(ca); !j.unsafe && !slices.Contains(j.pins, pin) {
		return fmt.Errorf("cluster CA found in cluster-info ConfigMap is invalid: none of the public keys %q are pinned", pin)
	}
	if j.authority, err = pki.Load(cert, key); err != nil {
		return err
	}
	j.ca = cert
	if j.api != nil {
		return nil
	}
	if j.token == "" {
		return fmt.Errorf("%s has no credentials that the API server accepts; also pass --tls-bootstrap-token", file)
	}
	own, private, err := j.authority.IssueFor("system:bootstrap:"+j.token[:6], "system:masters", j.Now().Add(-backdate), time.Hour)
	if err != nil {
		return err
	}
	j.api = j.reach(&kubeconfig.Context{Server: "https://" + j.at, CA: cert, Cert: own, Key: private})
	var found object.Object
	if err := j.again(callLimit, time.Second, func() error {
		found, err = j.api.Get(j.Ctx, secrets, system, tokenPrefix+j.token[:6])
		if object.IsReason(err, "NotFound") {
			found, err = nil, nil
		}
		return err
	}); err != nil {
		return fmt.Errorf("failed to request the cluster-info ConfigMap: %w", err)
	}
	until, err := time.Parse(time.RFC3339, decoded(found, "expiration"))
	if found == nil || err == nil && until.Before(j.Now()) {
		j.warn("[discovery] The token is not in the cluster, or it has expired. On a control plane, kubeadm token create --print-join-command makes another")
		return fmt.Errorf("could not find a JWS signature in the cluster-info ConfigMap for token ID %q", j.token[:6])
	}
	if decoded(found, "token-secret") != j.token[7:] {
		return fmt.Errorf("failed to verify JWS signature of received cluster info object, can't trust this API Server")
	}
	return nil
}

func (j *joining) download() error {
	if j.key == "" {
		return nil
	}
	return j.downloadCerts(j.api, j.key)
}

func (j *joining) ownCerts() error {
	if err := j.makeCerts(certsOfJoin); err != nil {
		return err
	}
	j.say("[certs] Valid certificates and keys now exist in %q", j.pki())
	return j.makeAccount()
}

func (j *joining) ownConfigs() error {
	j.say("[kubeconfig] Generating kubeconfig files")
	return j.makeConfigs("admin controller-manager scheduler")
}

// bootstrap gives the kubelet its certificate and starts it.
func (j *joining) bootstrap() error {
	node, err := j.api.Get(j.Ctx, nodes, "", j.name())
	if err != nil && !object.IsReason(err, "NotFound") {
		return fmt.Errorf("cannot get Node %q: %w", j.name(), err)
	}
	if hasCondition(node, "Ready") {
		return fmt.Errorf("a Node with name %q and status \"Ready\" already exists in the cluster. "+
			"You must delete the existing Node or change the name of this new joining Node", j.name())
	}
	cert, key, err := j.authority.Issue(pki.Find("kubelet.conf"), j.self(), nil, j.Now().Add(-backdate), 365*day)
	if err != nil {
		return err
	}
	server := j.kubeletServer()
	if err := errors.Join(j.write(PKI+"/ca.crt", j.ca), j.write(folder+"/kubelet.conf", Kubeconfig(server, j.ca, cert, key)), j.FS.MkdirAll(podsFolder, 0o700)); err != nil {
		return err
	}
	return j.startKubelet()
}

// kubeletServer returns the address for kubelet.conf. The address in a join command only finds the cluster, which then
// names its endpoint in the cluster-info ConfigMap. A discovery file names it too.
func (j *joining) kubeletServer() string {
	if j.plane { // the kubelet of a control plane node uses the local API server
		return j.localEndpoint()
	}
	info, err := j.api.Get(j.Ctx, configMaps, "kube-public", "cluster-info")
	if err != nil || j.own.Map("discovery", "file") != nil {
		return j.at
	}
	if match := serverLine.FindStringSubmatch(info.Text("data", "kubeconfig")); match != nil {
		return match[1]
	}
	return j.at
}

// register waits until the kubelet has reported to its API server, which a Node left from an earlier join does not
// prove. On a control plane node that server is the local one, which does not start without its etcd.
func (j *joining) register() error {
	if err := j.checkKubelet(); err != nil {
		return err
	}
	j.say("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap")
	a, err := j.tool.api(folder + "/kubelet.conf")
	if err != nil {
		return err
	}
	defer a.close()
	if err := j.again(5*time.Minute, time.Second, func() error {
		node, err := a.Get(j.Ctx, nodes, "", j.name())
		if err == nil && !hasCondition(node, "Ready") {
			return errors.New("the kubelet has not reported yet")
		}
		return err
	}); err != nil {
		return errors.New("failed while waiting for TLS bootstrap: context deadline exceeded")
	}
	return nil
}

const (
	joinedWorker = `This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
`
	joinedPlane = `This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
%s

` + administering + `
Run 'kubectl get nodes' to see this node join the cluster.
`
	administering = `To start administering your cluster from this node, you need to run the following as a regular user:

	mkdir -p $HOME/.kube
	sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config
`
)
