// Package packages is the package manager of a machine, as far as Kubernetes' programs go: which
// version of each is installed, which there are, and which are held back. All of that stands in
// files, where dpkg and apt have it.
package packages

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// Kubernetes is the version that machines begin with.
const Kubernetes = "v1.35.12"

// BuildDate and GoVersion are what its programs say of how they were built, whatever their version.
const (
	BuildDate = "2026-12-08T22:10:19Z"
	GoVersion = "go1.26.8"
)

const (
	statusFile = "/var/lib/dpkg/status"
	sourceFile = "/etc/apt/sources.list.d/kubernetes.list"
	listFolder = "/var/lib/apt/lists"
	listOf     = "pkgs.k8s.io_core:_stable:_v%s_deb_Packages"
)

// released are the versions of each repository that the lab knows of: the last patch of each minor one.
var released = []struct {
	minor string
	patch int
}{{"1.35", 12}, {"1.36", 0}, {"1.37", 0}}

// names are the packages that have a version of their own.
var names = []string{"kubeadm", "kubectl", "kubelet"}

// others are packages whose programs every machine has.
const others = " bash-completion apt-transport-https ca-certificates conntrack cri-tools cron curl gnupg gnupg2 " +
	"golang-cfssl gpg iproute2 iptables jq kubernetes-cni lsb-release nano net-tools netcat-openbsd openssl psmisc socat " +
	"software-properties-common tar tree vim wget "

// Files are those of a fresh machine, by their paths.
func Files() map[string]string {
	var status strings.Builder
	for _, name := range names {
		status.WriteString(one{name, own(Kubernetes), false}.String())
	}
	minor := released[0].minor
	return map[string]string{
		statusFile:                           status.String(),
		sourceFile:                           "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v" + minor + "/deb/ /\n",
		path.Join(listFolder, listed(minor)): offered(minor),
		"/etc/apt/keyrings/kubernetes-apt-keyring.gpg": "",
	}
}

// CheckRelease returns an error that names the available versions unless the lab has a release such as v1.35.12.
func CheckRelease(version string) error {
	var newest []string
	for _, r := range released {
		if slices.Contains(strings.Fields(offered(r.minor)), own(version)) {
			return nil
		}
		newest = append(newest, fmt.Sprintf("v%s.%d", r.minor, r.patch))
	}
	return fmt.Errorf("the lab does not simulate Kubernetes %s; use %s", version, strings.Join(newest, ", "))
}

func listed(minor string) string { return fmt.Sprintf(listOf, minor) }

// own is the version of a package for one of Kubernetes.
func own(version string) string { return strings.TrimPrefix(version, "v") + "-1.1" }

// offered lists the versions of a minor one, the newest first.
func offered(minor string) string {
	var b strings.Builder
	for _, r := range released {
		for patch := r.patch; patch >= 0 && r.minor == minor; patch-- {
			b.WriteString(own(fmt.Sprint(minor, ".", patch)) + "\n")
		}
	}
	return b.String()
}

// one is a package that is installed.
type one struct {
	name, version string
	held          bool
}

func (p one) String() string {
	want := "install"
	if p.held {
		want = "hold"
	}
	return fmt.Sprintf("Package: %s\nStatus: %s ok installed\nArchitecture: amd64\nVersion: %s\n\n", p.name, want, p.version)
}

// read gives what is installed on a machine.
func read(disk *files.FS) (all []one) {
	text, _ := disk.ReadFile(statusFile) // without the file nothing is
	for _, stanza := range strings.Split(string(text), "\n\n") {
		p := one{}
		for line := range strings.Lines(stanza) {
			field, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
			switch field {
			case "Package":
				p.name = value
			case "Version":
				p.version = value
			case "Status":
				p.held = strings.HasPrefix(value, "hold")
			}
		}
		if p.name != "" {
			all = append(all, p)
		}
	}
	return all
}

func write(disk *files.FS, all []one) error {
	var b strings.Builder
	for _, p := range all {
		b.WriteString(p.String())
	}
	return errors.Join(disk.MkdirAll(path.Dir(statusFile), 0o755), disk.WriteFile(statusFile, []byte(b.String()), 0o644))
}

// Minor gives the minor version of one such as v1.35.12.
func Minor(version string) string {
	parts := strings.SplitN(version, ".", 3)
	if len(parts) < 2 {
		return ""
	}
	return parts[1]
}

// Installed gives the version of one of Kubernetes' programs on a machine, such as v1.35.12.
func Installed(disk *files.FS, name string) string {
	data, _ := disk.ReadFile(shell.LookPath(disk, "/", "", name)) // without an executable, the package database decides
	if _, version, _ := shell.ParseExecutable(data); version != "" {
		return "v" + version
	}
	for _, p := range read(disk) {
		if p.name == name {
			version, _, _ := strings.Cut(p.version, "-")
			return "v" + version
		}
	}
	return Kubernetes
}

// available are the versions that the last update has found, the newest first.
func available(disk *files.FS) (all []string) {
	entries, _ := disk.ReadDir(listFolder) // none before the first update
	for _, e := range slices.Backward(entries) {
		if text, err := disk.ReadFile(path.Join(listFolder, e.Name)); err == nil && strings.HasPrefix(e.Name, "pkgs.k8s.io") {
			all = append(all, strings.Fields(string(text))...)
		}
	}
	return all
}
