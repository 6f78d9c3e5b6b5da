package kubeadm

import (
	"fmt"
	"path"
	"slices"
	"strings"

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
	filled := strings.NewReplacer("@IP@", s.ip(), "@NAME@", s.name(), "@CLUSTER@", cluster, "@SERVERS@", servers, "@VERSION@", s.version(), "@ETCD@", s.etcdTag(),
		PKI, s.pki(), "6443", s.port(), "registry.k8s.io", from, "10.96.0.0/12", s.setting("networking", "serviceSubnet"), "10.244.0.0/16", podSubnet(s.cluster)).Replace(string(text))
	section := []string{"etcd", "local"}
	for _, c := range components {
		if c[0] == name {
			section = []string{c[1]}
		}
	}
	if name == "etcd" {
		filled = strings.ReplaceAll(filled, "/var/lib/etcd\n", s.setting("etcd", "local", "dataDir")+"\n")
		if strings.HasPrefix(strings.TrimPrefix(s.etcdTag(), "v"), "3.5.") {
			filled = strings.NewReplacer("feature-gates=InitialCorruptCheck", "experimental-initial-corrupt-check",
				"--watch-progress", "--experimental-watch-progress").Replace(filled)
		}
	}
	settings := object.Object(s.cluster.Map(section...))
	if name == "kube-apiserver" && s.outside() {
		filled = s.withExternalEtcd(filled)
	}
	for _, v := range settings.Items("extraVolumes") {
		filled = withVolume(filled, v)
	}
	return s.patched(name, withEnv(withArgs(filled, settings["extraArgs"]), settings.List("extraEnvs")))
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

// withArgs puts flags of a configuration among those of a manifest, which are sorted: a list
// of names and values, or, as older configurations have it, a map.
func withArgs(text string, extra any) string {
	given := map[string]string{}
	switch extra := extra.(type) {
	case object.Map:
		for name, v := range extra {
			given[name] = fmt.Sprint(v)
		}
	case object.List:
		for _, one := range object.Objects(extra) {
			given[one.Text("name")] = fmt.Sprint(one["value"])
		}
	}
	if len(given) == 0 {
		return text
	}
	const dash = "    - --"
	head, rest, _ := strings.Cut(text, dash)
	args, tail, _ := strings.Cut(rest, "\n    image:")
	var all []string
	for _, one := range strings.Split(args, "\n"+dash) {
		if name, _, _ := strings.Cut(one, "="); given[name] == "" {
			all = append(all, one)
		}
	}
	for name, v := range given {
		all = append(all, name+"="+v)
	}
	slices.Sort(all)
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
