package kubeadm

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"quorumlab/lab/kube/object"
)

const (
	day = 24 * time.Hour
	// initConfiguration and so on are the kinds of kubeadm's configuration files.
	initConfiguration    = "InitConfiguration"
	clusterConfiguration = "ClusterConfiguration"
	joinConfiguration    = "JoinConfiguration"
)

// setup is what kubeadm works by.
type setup struct {
	*tool
	cluster object.Object // the ClusterConfiguration
	own     object.Object // the InitConfiguration or JoinConfiguration, which is about this node
}

// text gives a setting of the cluster.
func (s *setup) setting(path ...string) string { return s.cluster.Text(path...) }

// version is the tag of Kubernetes' images.
func (s *setup) version() string {
	v := s.setting("kubernetesVersion")
	if v == "" || strings.HasPrefix(v, "stable") || strings.HasPrefix(v, "latest") { // the internet would know
		return s.release()
	}
	return "v" + strings.TrimPrefix(v, "v")
}

func (s *setup) name() string {
	return cmp.Or(s.text("node-name"), s.own.Text("nodeRegistration", "name"), s.Node.Name)
}

// ip is the address that the node's API server and etcd tell others.
func (s *setup) ip() string {
	return cmp.Or(object.Object(s.endpointOf()).Text("advertiseAddress"), s.Node.IP)
}

// endpointOf is what a configuration says of the node's API server; nil if it has none.
func (s *setup) endpointOf() object.Map {
	if s.own.Kind() == joinConfiguration {
		return s.own.Map("controlPlane", "localAPIEndpoint")
	}
	return s.own.Map("localAPIEndpoint")
}

// endpoint is where everybody finds an API server, as HOST:PORT.
func (s *setup) endpoint() string {
	at := s.setting("controlPlaneEndpoint")
	switch {
	case at == "":
		return s.localEndpoint()
	case !strings.Contains(at, ":"):
		return at + ":" + s.port()
	}
	return at
}

// port is that of this node's API server.
func (s *setup) port() string {
	return fmt.Sprint(cmp.Or(object.Int(s.endpointOf()["bindPort"]), 6443))
}

func (s *setup) localEndpoint() string { return s.ip() + ":" + s.port() }

func (s *setup) outside() bool { return s.cluster.Map("etcd", "external") != nil }

func (s *setup) pki() string { return cmp.Or(s.setting("certificatesDir"), PKI) }

// life is how long certificates last, those of authorities with "caC".
func (s *setup) life(of string) (time.Duration, error) {
	text := s.setting(of + "ertificateValidityPeriod")
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%sertificateValidityPeriod: expected a duration such as 8760h, not %q", of, text)
	}
	return d, nil
}

// examples are what `kubeadm config print` prints.
func examples() map[string]object.Object {
	all, err := documents([]byte(initDefaults + "---\n" + joinDefaults + "---\n" + resetDefaults))
	if err != nil {
		panic(err) // they are ours
	}
	return all
}

// defaults are those of one kind, without what is an example only.
func defaults(kind string) object.Object {
	o := examples()[kind]
	o.Remove("nodeRegistration", "name")
	o.Remove("localAPIEndpoint", "advertiseAddress")
	o.Remove("bootstrapTokens")
	o.Remove("discovery")
	return o
}

// over lays what is given over what is usual.
func over(usual, given object.Map) {
	for field, v := range given {
		deep, isMap := v.(object.Map)
		if below, ok := usual[field].(object.Map); ok && isMap {
			over(below, deep)
			continue
		}
		usual[field] = v
	}
}

// checkGates looks at --feature-gates: kubeadm's own, which change nothing that the lab shows.
func (t *tool) checkGates() error {
	const known = " ControlPlaneKubeletLocalMode NodeLocalCRISocket PublicKeysECDSA RootlessControlPlane WaitForAllControlPlaneComponents "
	for _, one := range t.list("feature-gates") {
		if name, _, _ := strings.Cut(one, "="); !strings.Contains(known, " "+name+" ") {
			return fmt.Errorf("unrecognized feature-gate key: %s", name)
		}
	}
	return nil
}

// byFile reads --config, or takes the defaults, and lays flags over them.
func (t *tool) byFile(own string) (*setup, error) {
	file := t.text("config")
	if file == "" {
		return t.complete(own, nil)
	}
	text, err := t.read(file)
	if err != nil {
		return nil, fmt.Errorf("unable to read config from %q : %w", file, err)
	}
	all, err := t.configuration(text, false)
	if err != nil {
		return nil, err
	}
	for _, kind := range slices.Sorted(maps.Keys(all)) {
		if o := all[kind]; kind != own && (own == joinConfiguration || kind != clusterConfiguration) && (isOwn(o) || !isKnown(o)) {
			t.warn("[config] WARNING: Ignored configuration document with GroupVersionKind %s, Kind=%s", o.APIVersion(), kind)
		}
	}
	switch {
	case all[own] != nil || own != joinConfiguration && all[clusterConfiguration] != nil:
		return t.complete(own, all)
	case own == joinConfiguration:
		return nil, errors.New("no JoinConfiguration found in the supplied config")
	}
	return nil, errors.New("no InitConfiguration or ClusterConfiguration kind was found in the configuration file")
}

// complete lays documents over the defaults, and flags over both, and checks what comes of it.
func (t *tool) complete(own string, all map[string]object.Object) (*setup, error) {
	s := &setup{t, defaults(clusterConfiguration), defaults(own)}
	s.cluster["kubernetesVersion"] = t.release()
	if all[clusterConfiguration].Map("etcd", "external") != nil {
		s.cluster.Remove("etcd", "local")
	}
	over(object.Map(s.cluster), object.Map(all[clusterConfiguration]))
	over(object.Map(s.own), object.Map(all[own]))
	if !s.outside() && s.setting("etcd", "local", "dataDir") == "" {
		s.cluster.Set(defaultDataDir, "etcd", "local", "dataDir")
	}
	s.noticeSettings()
	for _, one := range strings.Fields("control-plane-endpoint=controlPlaneEndpoint kubernetes-version=kubernetesVersion cert-dir=certificatesDir image-repository=imageRepository service-cidr=networking.serviceSubnet pod-network-cidr=networking.podSubnet service-dns-domain=networking.dnsDomain") {
		if flag, field, _ := strings.Cut(one, "="); t.given(flag) && (all == nil || flag == "cert-dir") {
			s.cluster.Set(t.text(flag), strings.Split(field, ".")...)
		}
	}
	if own == joinConfiguration {
		t.toJoin(s.own, all != nil)
	}
	if endpoint := s.endpointOf(); endpoint != nil {
		if at := t.text("apiserver-advertise-address"); at != "" {
			endpoint["advertiseAddress"] = at
		}
		if t.given("apiserver-bind-port") {
			endpoint["bindPort"] = int64(number(t.text("apiserver-bind-port")))
		}
	}
	if token := t.text("token"); token != "" && t.set.Lookup("token-ttl") != nil { // that of init
		if err := formed(token); err != nil {
			return nil, err
		}
		s.own["bootstrapTokens"] = object.List{object.Map{"token": token}}
	}
	if names := t.list("apiserver-cert-extra-sans"); len(names) > 0 {
		s.cluster.Set(texts(names), "apiServer", "certSANs")
	}
	return s, s.check()
}

// noticeSettings names the settings of a ClusterConfiguration that would change a real etcd, but not the lab's.
func (s *setup) noticeSettings() {
	web := listed(s.cluster, "etcd", "external", "httpEndpoints")
	if web != nil && !slices.Equal(web, listed(s.cluster, "etcd", "external", "endpoints")) {
		s.Notice("the preflight check uses the other endpoints: the lab does not simulate etcd.external.httpEndpoints")
	}
	if len(s.cluster.Map("featureGates")) > 0 {
		s.Notice("the lab does not simulate featureGates")
	}
	if kind := s.setting("encryptionAlgorithm"); kind != "RSA-2048" && kind != "ECDSA-P256" { // the default, and the lab's
		s.Notice("kubeadm generates ECDSA-P256 keys: the lab does not simulate encryptionAlgorithm")
	}
}

// unmixed wants settings either in a file or on the command line.
func (t *tool) unmixed() error {
	const beside = " allow-missing-template-keys config dry-run ignore-preflight-errors kubeconfig kubeconfig-dir " +
		"node-name output print-join-command print-manifest rootfs show-managed-fields upload-certs v yes "
	var all []string
	t.set.Visit(func(f *pflag.Flag) {
		if !strings.Contains(beside, " "+f.Name+" ") && !strings.HasPrefix(f.Name, "skip-") {
			all = append(all, f.Name)
		}
	})
	if !t.given("config") || all == nil {
		return nil
	}
	return fmt.Errorf("can not mix '--config' with arguments %v", all)
}

// errNoConfig is a cluster that kubeadm did not set up, or does not know any more.
var errNoConfig = errors.New("it does not contain a ClusterConfiguration")

// byCluster reads the configuration that lies in the cluster. It tells of that under a name.
func (t *tool) byCluster(a *server, name string) (*setup, error) {
	t.say("[%s] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace \"kube-system\"...", name)
	t.say("[%s] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.", name)
	o, err := a.Get(t.Ctx, configMaps, system, "kubeadm-config")
	if err != nil {
		return nil, fmt.Errorf("failed to get config map: %w", err)
	}
	all, err := documents([]byte(o.Text("data", clusterConfiguration)))
	if err != nil {
		return nil, err
	}
	if all[clusterConfiguration] == nil {
		return nil, errNoConfig
	}
	own := defaults(initConfiguration)
	own.Set(t.flagIn(kubeletFolder+"/kubeadm-flags.env", "hostname-override"), "nodeRegistration", "name")
	own.Set(int64(number(t.flagIn(podsFolder+"/kube-apiserver.yaml", "secure-port"))), "localAPIEndpoint", "bindPort")
	return &setup{t, all[clusterConfiguration], own}, nil
}

// flagIn returns the value of a flag in a file of this node, or "" if either is missing.
func (t *tool) flagIn(file, flag string) string {
	text, _ := t.read(file)
	_, rest, _ := strings.Cut(string(text), "--"+flag+"=")
	return rest[:strings.IndexAny(rest+" ", " \n\"")]
}

// byEither is how certificates are looked after: by a file, by the cluster if it answers, or
// else by the defaults.
func (t *tool) byEither(name string) (*setup, error) {
	if t.text("config") == "" {
		if a, err := t.api(t.text("kubeconfig")); err == nil {
			defer a.close()
			s, err := t.byCluster(a, name)
			if err == nil {
				t.say("")
				if t.given("cert-dir") {
					s.cluster["certificatesDir"] = t.text("cert-dir")
				}
				return s, nil
			}
			t.say("[%s] Error reading configuration from the Cluster. Falling back to default configuration\n", name)
		}
	}
	return t.byFile(initConfiguration)
}
