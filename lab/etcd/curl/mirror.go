package curl

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/pem"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/recovery"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/machine/shell"
)

// This file simulates the download sites that installation guides use. It generates each file on request and
// makes no network connection.

// labSite stands for the site that serves this lab, wherever that is.
const labSite = "quorumlab.example"

var hosts = []string{"github.com", "api.github.com", "storage.googleapis.com", "dl.k8s.io", "pkgs.k8s.io", "pkg.cfssl.org", "download.docker.com", labSite}

// mirrorServes reports whether the mirror stands in for a host.
func mirrorServes(host string) bool { return slices.Contains(hosts, host) }

// mirrorRedirects reports whether the real host redirects downloads, so that curl needs -L.
func mirrorRedirects(host string) bool { return host == "github.com" || host == "pkgs.k8s.io" }

// mirrorIsRelease reports whether a path names a program, an archive or a checksum, and not a key or a version number.
func mirrorIsRelease(path string) bool {
	return strings.Contains(path, "linux") || strings.HasSuffix(path, "SHA256SUMS")
}

const etcdReleases = "github.com/etcd-io/etcd/releases/download/"

// routes map the start of an address to the function that generates the file from the rest.
var routes = []struct {
	prefix string
	get    func(rest string) ([]byte, error)
}{
	{etcdReleases, etcdFile},
	{"github.com/coreos/etcd/releases/download/", etcdFile},
	{"storage.googleapis.com/etcd/", etcdFile},
	{"api.github.com/repos/etcd-io/etcd/releases/latest", latestEtcd},
	{"api.github.com/repos/kube-vip/kube-vip/releases", kubeVIPReleases},
	{"dl.k8s.io/release/", kubernetesFile},
	{"dl.k8s.io/", kubernetesFile},
	{"storage.googleapis.com/kubernetes-release/release/", kubernetesFile},
	{"github.com/cloudflare/cfssl/releases/download/", cfsslFile},
	{"pkg.cfssl.org/", cfsslFile},
	{"storage.googleapis.com/kubernetes-the-hard-way/cfssl/", cfsslFile},
	{"pkgs.k8s.io/", signingKey},
	{"download.docker.com/", signingKey},
	{labSite + "/", siteFile},
}

var errNotMirrored = errors.New("the lab's mirror has only the linux-amd64 releases of etcd, Kubernetes and cfssl")

// mirrorGet returns the file at an address without a scheme. The error says what is available instead.
func mirrorGet(address string) ([]byte, error) {
	for _, route := range routes {
		if rest, ok := strings.CutPrefix(path.Clean(address), route.prefix); ok {
			return route.get(rest)
		}
	}
	return nil, errNotMirrored
}

// siteFile returns the recovery script, or its checksum. Unlike the releases, it is the real file.
func siteFile(name string) ([]byte, error) {
	switch name {
	case recovery.FileName:
		return []byte(recovery.Script()), nil
	case recovery.ChecksumFileName:
		return []byte(recovery.Checksum()), nil
	}
	return nil, fmt.Errorf("the lab's mirror has %s and %s", recovery.FileName, recovery.ChecksumFileName)
}

// etcdFile returns vVERSION/NAME.
func etcdFile(rest string) ([]byte, error) {
	tag, name, _ := strings.Cut(rest, "/")
	version, err := etcdversion.Parse(tag)
	if err != nil {
		return nil, err
	}
	dir := "etcd-v" + version.String() + "-linux-amd64"
	if tag != "v"+version.String() || name != dir+".tar.gz" && name != "SHA256SUMS" {
		return nil, fmt.Errorf("the lab's mirror has v%s/%s.tar.gz and v%[1]s/SHA256SUMS", version, dir)
	}
	var entries []entry
	for _, program := range []string{"etcd", "etcdctl", "etcdutl"} {
		entries = append(entries, entry{dir + "/" + program, shell.Executable(program, version.String())})
	}
	data, err := archive(entries)
	if name == "SHA256SUMS" {
		data = fmt.Appendf(nil, "%x  %s.tar.gz\n", sha256.Sum256(data), dir)
	}
	return data, err
}

func latestEtcd(string) ([]byte, error) {
	const release = `{
  "tag_name": "v%s",
  "assets": [
    {
      "browser_download_url": "https://%sv%[1]s/etcd-v%[1]s-linux-amd64.tar.gz"
    }
  ]
}
`
	all := etcdversion.Releases()
	return fmt.Appendf(nil, release, all[len(all)-1], etcdReleases), nil
}

// kubeVIPReleases lists the release of kube-vip that the lab follows.
func kubeVIPReleases(rest string) ([]byte, error) {
	const release = `{"tag_name": "v1.0.1", "name": "v1.0.1"}`
	switch rest {
	case "":
		return []byte("[" + release + "]\n"), nil
	case "/latest":
		return []byte(release + "\n"), nil
	}
	return nil, errNotMirrored
}

var kubernetesPrograms = []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubeadm", "kubectl", "kubelet"}

// kubernetesFile returns stable.txt, a program, the server archive, or the checksum of one of them.
func kubernetesFile(rest string) ([]byte, error) {
	if rest == "stable.txt" {
		return []byte(packages.Kubernetes), nil
	}
	if file, ok := strings.CutSuffix(rest, ".sha256"); ok {
		data, err := kubernetesFile(file)
		return fmt.Appendf(nil, "%x", sha256.Sum256(data)), err
	}
	tag, name, _ := strings.Cut(rest, "/")
	if err := packages.CheckRelease(tag); err != nil {
		return nil, err
	}
	var entries []entry
	for _, program := range kubernetesPrograms {
		data := shell.Executable(program, strings.TrimPrefix(tag, "v"))
		if name == "bin/linux/amd64/"+program {
			return data, nil
		}
		entries = append(entries, entry{"kubernetes/server/bin/" + program, data})
	}
	if name != "kubernetes-server-linux-amd64.tar.gz" {
		return nil, fmt.Errorf("the lab's mirror has %s under bin/linux/amd64/", strings.Join(kubernetesPrograms, ", "))
	}
	return archive(entries)
}

func cfsslFile(rest string) ([]byte, error) {
	program, _, _ := strings.Cut(path.Base(rest), "_")
	if !strings.HasPrefix(program, "cfssl") {
		return nil, errNotMirrored
	}
	return shell.Executable(program, ""), nil
}

// signingKey returns a placeholder for a package repository's key. The lab's apt checks no signatures.
func signingKey(rest string) ([]byte, error) {
	if name := path.Base(rest); name != "Release.key" && name != "gpg" {
		return nil, errNotMirrored
	}
	return pem.EncodeToMemory(&pem.Block{Type: "PGP PUBLIC KEY BLOCK", Bytes: []byte("simulated key")}), nil
}

type entry struct {
	name string
	data []byte
}

// archive returns a .tar.gz of executables that share a directory. Its bytes depend only on the entries.
func archive(entries []entry) ([]byte, error) {
	var out bytes.Buffer
	packed, err := gzip.NewWriterLevel(&out, gzip.HuffmanOnly)
	w := tar.NewWriter(packed)
	for _, e := range append([]entry{{name: path.Dir(entries[0].name) + "/"}}, entries...) {
		err = errors.Join(err, w.WriteHeader(&tar.Header{
			Name: e.name, Size: int64(len(e.data)), Mode: 0o755, Uname: "root", Gname: "root",
			ModTime: time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC),
		}))
		_, _ = w.Write(e.data) // Close reports a short write
	}
	err = errors.Join(err, w.Close(), packed.Close())
	return out.Bytes(), err
}
