package kubeadm

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/network/secure"
)

const (
	registration = `nodeRegistration:
  criSocket: unix:///var/run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  imagePullSerial: true
  name: node
  taints: null
`
	timeouts = `timeouts:
  controlPlaneComponentHealthCheck: 4m0s
  discovery: 5m0s
  etcdAPICall: 2m0s
  kubeletHealthCheck: 4m0s
  kubernetesAPICall: 1m0s
  tlsBootstrap: 5m0s
  upgradeManifests: 5m0s
`
	initDefaults = `apiVersion: kubeadm.k8s.io/v1beta4
bootstrapTokens:
- groups:
  - system:bootstrappers:kubeadm:default-node-token
  token: abcdef.0123456789abcdef
  ttl: 24h0m0s
  usages:
  - signing
  - authentication
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 1.2.3.4
  bindPort: 6443
` + registration + timeouts + `---
apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: 1.35.0
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}
`
	joinDefaults = `apiVersion: kubeadm.k8s.io/v1beta4
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  bootstrapToken:
    apiServerEndpoint: kube-apiserver:6443
    token: abcdef.0123456789abcdef
    unsafeSkipCAVerification: true
  tlsBootstrapToken: abcdef.0123456789abcdef
kind: JoinConfiguration
` + registration + timeouts
	resetDefaults = `apiVersion: kubeadm.k8s.io/v1beta4
certificatesDir: /etc/kubernetes/pki
criSocket: unix:///var/run/containerd/containerd.sock
kind: ResetConfiguration
` + timeouts
	upgrading = `  certificateRenewal: true
  etcdUpgrade: true
  imagePullPolicy: IfNotPresent
  imagePullSerial: true
`
	upgradeDefaults = `apiVersion: kubeadm.k8s.io/v1beta4
apply:
` + upgrading + `diff: {}
kind: UpgradeConfiguration
node:
` + upgrading + "plan:\n  etcdUpgrade: true\n" + timeouts
)

// showing makes the command that prints one of them.
func showing(text string) func(*tool, []string) error {
	return func(t *tool, _ []string) error {
		if strings.Contains(text, "kind: Join") { // it names the machine
			text = strings.Replace(text, "name: node", "name: "+t.Name, 1)
		}
		_, err := io.WriteString(t.Stdout, text)
		return err
	}
}

// printInit is `kubeadm config print init-defaults`, with those of components if they are asked
// for: a fresh cluster has them in ConfigMaps.
func printInit(t *tool, args []string) error {
	text := initDefaults
	for _, kind := range t.list("component-configs") {
		if kind != "KubeletConfiguration" && kind != "KubeProxyConfiguration" {
			return errors.New("--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]")
		}
		self := []registry.Node{{Name: t.Name, IP: t.IP}}
		for _, one := range (&registry.Machines{ControlPlanes: self, Workers: self, Now: t.Now()}).Begin() {
			if !strings.Contains(one.Value, `"kind":"ConfigMap"`) || !strings.Contains(one.Value, `\nkind: `+kind) {
				continue
			}
			o, err := object.Parse([]byte(one.Value))
			if err != nil {
				return err
			}
			settings := o.Text("data", "kubelet") + o.Text("data", "config.conf")
			text += "---\n" + strings.Replace(strings.TrimSpace(settings), "clusterCIDR: "+podSubnet(nil), `clusterCIDR: ""`, 1) + "\n"
		}
	}
	return showing(text)(t, args)
}

// etcdOf is the tag of etcd's image that a release of kubeadm gives to a version of Kubernetes:
// the newest that it knows.
func etcdOf(version, release string) string {
	switch minor := min(packages.Minor(version), packages.Minor(release)); {
	case minor < "35":
		return "3.6.5-0"
	case minor == "36":
		return "3.6.8-0"
	case minor > "36":
		return "3.7.0-0"
	}
	return EtcdVersion
}

// images are those that a control plane needs.
func (s *setup) images() (all []string) {
	from, v := s.setting("imageRepository"), s.version()
	for _, name := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"} {
		all = append(all, from+"/"+name+":"+v)
	}
	dns := cmp.Or(s.setting("dns", "imageRepository"), from)
	if dns == "registry.k8s.io" {
		dns += "/coredns" // only there
	}
	all = append(all, dns+"/coredns:"+s.dnsTag(), s.pauseImage())
	if !s.outside() {
		all = append(all, s.etcdImage())
	}
	return all
}

func (s *setup) dnsTag() string { return cmp.Or(s.setting("dns", "imageTag"), "v1.13.1") }

func (s *setup) pauseImage() string { return s.setting("imageRepository") + "/pause:3.10.1" }

func (s *setup) etcdImage() string {
	return cmp.Or(s.setting("etcd", "local", "imageRepository"), s.setting("imageRepository")) + "/etcd:" + s.etcdTag()
}

func (s *setup) etcdTag() string {
	return cmp.Or(s.setting("etcd", "local", "imageTag"), etcdOf(s.version(), s.release()))
}

func imagesList(t *tool, _ []string) error {
	print, err := t.printer()
	if err != nil {
		return err
	}
	s, err := t.byFile(initConfiguration)
	if err != nil {
		return fmt.Errorf("could not convert cfg to an internal cfg: %w", err)
	}
	if print != nil {
		return print(struct {
			typed
			Images []string `json:"images"`
		}{printed("Images"), s.images()})
	}
	t.say("%s", strings.Join(s.images(), "\n"))
	return nil
}

func imagesPull(t *tool, _ []string) error {
	s, err := t.byFile(initConfiguration)
	if err != nil {
		return err
	}
	for _, one := range s.images() {
		t.say("[config/images] Pulled %s", one)
	}
	return nil
}

// rewritten reads a configuration strictly and gives it as kubeadm would write it today: whole,
// an object of each kind that it is about.
func (t *tool) rewritten(file string) (all []any, err error) {
	text, err := t.read(file)
	if err != nil {
		return nil, err
	}
	given, err := t.configuration(text, true)
	if err != nil {
		return nil, err
	}
	for _, own := range []string{initConfiguration, joinConfiguration} {
		isInit := own == initConfiguration // which goes with the cluster's
		if given[own] == nil && (!isInit || given[clusterConfiguration] == nil) {
			continue
		}
		s, err := t.complete(own, given)
		if err != nil {
			return nil, err
		}
		node := s.own.Map("nodeRegistration")
		node["name"] = s.name()
		all = append(all, s.own)
		if !isInit {
			continue
		}
		if node["taints"] == nil {
			node["taints"] = object.List{object.Map{"effect": "NoSchedule", "key": roleLabel}}
		}
		s.endpointOf()["advertiseAddress"] = s.ip()
		if s.own["bootstrapTokens"] == nil {
			s.own["bootstrapTokens"] = object.List{object.Map{"token": newToken()}}
		}
		for _, one := range s.own.Items("bootstrapTokens") {
			usual := examples()[initConfiguration].Items("bootstrapTokens")[0]
			over(object.Map(usual), object.Map(one))
			over(object.Map(one), object.Map(usual))
		}
		all = append(all, s.cluster)
	}
	if o := given["ResetConfiguration"]; o != nil {
		usual := defaults(o.Kind())
		over(object.Map(usual), object.Map(o))
		all = append(all, usual)
	}
	return all, nil
}

func migrate(t *tool, _ []string) error {
	if t.text("old-config") == "" {
		return errors.New("the --old-config flag is mandatory")
	}
	all, err := t.rewritten(t.text("old-config"))
	if err != nil {
		return err
	}
	var b bytes.Buffer
	for i, o := range all {
		if i > 0 {
			b.WriteString("---\n")
		}
		b.Write(object.YAML(o))
	}
	if file := t.text("new-config"); file != "" {
		if err := t.FS.WriteFile(t.Path(file), b.Bytes(), 0o644); err != nil {
			return fmt.Errorf("failed to write the new configuration to the file %q: %w", file, secure.OpenError(file, err))
		}
		return nil
	}
	_, err = t.Stdout.Write(b.Bytes())
	return err
}

func validate(t *tool, _ []string) error {
	if t.text("config") == "" {
		return errors.New("the --config flag is mandatory")
	}
	if _, err := t.rewritten(t.text("config")); err != nil {
		return err
	}
	t.say("ok")
	return nil
}

// release is the version of this kubeadm.
func (t *tool) release() string { return packages.Installed(t.FS, "kubeadm") }

const versionInfo = `{
  "clientVersion": {
    "major": "1",
    "minor": "%s",
    "gitVersion": "%s",
    "gitCommit": "$Format:%%H$",
    "gitTreeState": "clean",
    "buildDate": "` + packages.BuildDate + `",
    "goVersion": "` + packages.GoVersion + `",
    "compiler": "gc",
    "platform": "linux/amd64"
  }
}`

func version(t *tool, _ []string) error {
	is := t.release()
	text := fmt.Sprintf(versionInfo, packages.Minor(is), is)
	switch kind := t.text("output"); kind {
	case "short":
		text = is
	case "json":
	case "yaml":
		o, err := object.Parse([]byte(text))
		if err != nil {
			return err
		}
		text = strings.TrimSpace(string(object.YAML(o)))
	case "":
		text = fmt.Sprintf(`kubeadm version: &version.Info{Major:"1", Minor:"%s", EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:"%s", GitCommit:"$Format:%%H$", GitTreeState:"clean", BuildDate:"`+packages.BuildDate+`", GoVersion:"`+packages.GoVersion+`", Compiler:"gc", Platform:"linux/amd64"}`, packages.Minor(is), is)
	default:
		return fmt.Errorf("invalid output format: %s", kind)
	}
	t.say("%s", text)
	return nil
}

// completion prints a script for those who load it from their profile. The lab's shell completes
// without one.
func completion(t *tool, args []string) error {
	switch {
	case len(args) == 0:
		return errors.New("shell not specified")
	case len(args) > 1:
		return errors.New("too many arguments. expected only the shell type")
	case args[0] != "bash" && args[0] != "zsh":
		return fmt.Errorf("unsupported shell type %q, the supported shell types are [bash zsh]", args[0])
	}
	t.say("# kubeadm completion for %s is already enabled in the lab: press Tab.", args[0])
	return nil
}
