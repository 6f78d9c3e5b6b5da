package kubeadm

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

const podsFolder = folder + "/manifests"

func manifestOf(component string) string { return path.Join(podsFolder, component+".yaml") }

// components are the static pods of a control plane but for etcd, with what a configuration
// calls them.
var components = [][2]string{{"kube-apiserver", "apiServer"}, {"kube-controller-manager", "controllerManager"}, {"kube-scheduler", "scheduler"}}

// pod writes the manifest of a component as the configuration wants it. cluster is
// --initial-cluster of a member that joins others.
func (s *setup) pod(name, cluster string) (string, error) {
	text, err := manifests.ReadFile("manifests/" + name + ".yaml")
	if err != nil {
		return "", err
	}
	servers := "https://127.0.0.1:2379"
	if s.outside() {
		var all []string
		for _, one := range s.cluster.List("etcd", "external", "endpoints") {
			all = append(all, fmt.Sprint(one))
		}
		servers = strings.Join(all, ",")
	}
	if cluster == "" {
		cluster = s.name() + "=https://" + s.ip() + ":2380"
	} else {
		cluster += "\n    - --initial-cluster-state=existing"
	}
	from := s.setting("imageRepository")
	filled := strings.NewReplacer("@IP@", s.ip(), "@NAME@", s.name(), "@CLUSTER@", cluster, "@SERVERS@", servers, "@VERSION@", s.version(),
		"registry.k8s.io/etcd:@ETCD@", s.etcdImage(),
		PKI, s.pki(), "6443", s.port(), "registry.k8s.io", from, "10.96.0.0/12", s.setting("networking", "serviceSubnet"), "10.244.0.0/16", podSubnet(s.cluster)).Replace(string(text))
	section := []string{"etcd", "local"}
	for _, c := range components {
		if c[0] == name {
			section = []string{c[1]}
		}
	}
	if name == "etcd" {
		filled = strings.ReplaceAll(filled, "/var/lib/etcd\n", s.setting("etcd", "local", "dataDir")+"\n")
		if !is(semantic, s.etcdTag()) || is(`v?3\.[0-5]\..*`, s.etcdTag()) { // not known to be 3.6 or later
			filled = strings.NewReplacer("feature-gates=InitialCorruptCheck", "experimental-initial-corrupt-check",
				"--watch-progress", "--experimental-watch-progress").Replace(filled)
		}
	}
	settings := object.Object(s.cluster.Map(section...))
	if name == "kube-apiserver" && s.outside() {
		filled = s.withExternalEtcd(filled)
	}
	if name != "etcd" { // which has no such field
		for _, v := range settings.Items("extraVolumes") {
			filled = withVolume(filled, v)
		}
	}
	extra := extraArgs(settings)
	return s.patched(name, withEnv(withArgs(s.withProbes(name, filled, extra), extra), settings.List("extraEnvs")))
}

// withProbes points a manifest's probes at the address that extraArgs give the component, and makes the startup probe
// last for timeouts.controlPlaneComponentHealthCheck.
func (s *setup) withProbes(name, text string, extra []argument) string {
	const period, localhost = 10 * time.Second, "        host: 127.0.0.1\n"
	if limit, err := time.ParseDuration(s.own.Text("timeouts", "controlPlaneComponentHealthCheck")); err == nil {
		text = strings.Replace(text, "failureThreshold: 24", fmt.Sprint("failureThreshold: ", int((limit+period-1)/period)), 1)
	}
	hostLine := func(host string) string { return "        " + string(object.YAML(object.Map{"host": host})) }
	if name == "etcd" {
		first, _, _ := strings.Cut(lastValue(extra, "listen-metrics-urls"), ",")
		at, err := url.Parse(first)
		if err != nil {
			return text
		}
		if at.Scheme == "https" {
			text = strings.ReplaceAll(text, "scheme: HTTP\n", "scheme: HTTPS\n")
		}
		return strings.NewReplacer(localhost, hostLine(cmp.Or(at.Hostname(), "127.0.0.1")),
			"containerPort: 2381", "containerPort: "+cmp.Or(at.Port(), "2381")).Replace(text)
	}
	switch host := lastValue(extra, "bind-address"); {
	case host == "" || name == "kube-apiserver": // which is probed at its advertised address
		return text
	case host == "0.0.0.0" || host == "::":
		return strings.ReplaceAll(text, localhost, "")
	default:
		return strings.ReplaceAll(text, localhost, hostLine(host))
	}
}

// withExternalEtcd points an API server's manifest at the configured etcd certificates, and mounts their directories.
func (s *setup) withExternalEtcd(text string) string {
	files, mounted := s.externalEtcdFiles(), []string{s.pki(), "/etc/ssl/certs"}
	for i, file := range []string{files.TrustedCA, files.Cert, files.Key} {
		flag := "    - --etcd-" + []string{"cafile", "certfile", "keyfile"}[i] + "="
		before, rest, _ := strings.Cut(text, flag)
		_, after, _ := strings.Cut(rest, "\n")
		if file == "" {
			text = before + after
			continue
		}
		text = before + flag + file + "\n" + after
		if !slices.ContainsFunc(mounted, func(dir string) bool { return strings.HasPrefix(file, dir+"/") }) {
			dir := path.Dir(file)
			mounted = append(mounted, dir)
			text = withVolume(text, object.Object{
				"name": fmt.Sprint("etcd-certs-", i), "hostPath": dir, "mountPath": dir, "readOnly": true, "pathType": "DirectoryOrCreate",
			})
		}
	}
	return text
}

// withVolume adds an entry of extraVolumes to a manifest.
func withVolume(text string, v object.Object) string {
	const mounts, volumes = "\n    volumeMounts:\n", "\n  volumes:\n"
	mount := object.Map{"name": v["name"], "mountPath": v["mountPath"], "readOnly": v.True("readOnly")}
	volume := object.Map{"name": v["name"], "hostPath": object.Map{"path": v["hostPath"], "type": v.Text("pathType")}}
	return strings.NewReplacer(mounts, mounts+indented("    ", mount), volumes, volumes+indented("  ", volume)).Replace(text)
}

// withEnv adds extraEnvs to a manifest.
func withEnv(text string, env object.List) string {
	if len(env) == 0 {
		return text
	}
	return strings.Replace(text, "    image:", "    env:\n"+indented("    ", env...)+"    image:", 1)
}

// indented formats items as a YAML list.
func indented(indent string, items ...any) (text string) {
	for line := range strings.Lines(string(object.YAML(items))) {
		text += indent + line
	}
	return text
}

func podSubnet(cluster object.Object) string {
	if net := cluster.Text("networking", "podSubnet"); net != "" {
		return net
	}
	return "10.244.0.0/16"
}

// argument is an entry of extraArgs.
type argument struct{ name, value string }

// extraArgs returns those of a component: a list of names and values or, in older configurations, a map.
func extraArgs(settings object.Object) (all []argument) {
	old := settings.Map("extraArgs")
	for _, name := range slices.Sorted(maps.Keys(old)) {
		all = append(all, argument{name, fmt.Sprint(old[name])})
	}
	for _, one := range settings.Items("extraArgs") {
		all = append(all, argument{one.Text("name"), fmt.Sprint(cmp.Or(one["value"], ""))})
	}
	return all
}

func lastValue(args []argument, name string) (value string) {
	for _, one := range args {
		if one.name == name {
			value = one.value
		}
	}
	return value
}

// withArgs appends extraArgs to a manifest's flags in their given order, and removes the flags that they override.
func withArgs(text string, extra []argument) string {
	const dash = "    - --"
	head, rest, _ := strings.Cut(text, dash)
	args, tail, _ := strings.Cut(rest, "\n    image:")
	all := slices.DeleteFunc(strings.Split(args, "\n"+dash), func(flag string) bool {
		return slices.ContainsFunc(extra, func(one argument) bool { return strings.HasPrefix(flag, one.name+"=") })
	})
	for _, one := range extra {
		all = append(all, one.name+"="+one.value)
	}
	return head + dash + strings.Join(all, "\n"+dash) + "\n    image:" + tail
}

// putPod writes a manifest where the kubelet finds it.
func (s *setup) putPod(name, cluster string) error {
	text, err := s.pod(name, cluster)
	if err != nil {
		return err
	}
	if err := s.FS.MkdirAll(podsFolder, 0o700); err != nil {
		return err
	}
	return s.write(manifestOf(name), []byte(text))
}
