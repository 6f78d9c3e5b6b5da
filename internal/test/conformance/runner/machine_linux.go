package runner

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"quorumlab/lab/kubeadm"
	"quorumlab/lab/pki"
	"quorumlab/lab/recording"
)

const (
	dataDir  = "/var/lib/etcd"
	binDir   = "/usr/local/bin"
	rootHome = "/root"
)

// ownDirs are on a machine's disk. All machines share the other directories.
var ownDirs = []string{rootHome, "/var/lib", "/opt/backup", binDir, "/etc/etcd", "/etc/kubernetes", "/etc/systemd"}

// releaseDir is where the archive of an etcd release would be unpacked.
func releaseDir(version string) string { return "/opt/etcd-v" + version + "-linux-amd64" }

// bootMachines creates the machines of a topology that run etcd, with the files that they have in the lab.
func bootMachines(network *network, world recording.World, version string) (*cluster, error) {
	c := &cluster{network: network, world: world, sites: newSiteMap(network, world), scheme: "https"}
	// Nothing is timed on machines, and delaying packets costs more CPU time than an idle cluster does.
	network.eachLink(func(_, _ string, l *link) { l.latency = 0 })
	if err := os.Setenv("GOMAXPROCS", "1"); err != nil { // for etcd, whose idle threads would spin
		return nil, err
	}
	computers := slices.DeleteFunc(world.Computers(), func(c recording.Computer) bool { return c.Member == 0 })
	var nodes []pki.Node
	var founders []string
	for _, computer := range computers {
		nodes = append(nodes, pki.Node{Name: computer.Name, IP: computer.IP, Etcd: true})
		founders = append(founders, computer.Name+"="+c.url(computer.Member, peerPort))
	}
	certificates, err := pki.Kubeadm(time.Now(), nodes)
	if err != nil {
		return nil, err
	}
	for _, computer := range computers {
		files := kubeadm.Files(computer, world.Computers())
		for _, file := range certificates[computer.Name] {
			files = append(files, kubeadm.File{Path: kubeadm.PKI + "/" + file.Name, Text: string(file.Data)})
		}
		if err := c.provision(computer.Member); err != nil {
			return nil, err
		}
		m := c.byNumber[computer.Member]
		m.hostname = computer.Name
		m.service = &service{member: m, staticPod: computer.Role == recording.ControlPlane, enabled: true, active: true}
		if err := onThread(func() error { return m.createDisk(files, version) }); err != nil {
			return nil, fmt.Errorf("creating the files of %s: %w", computer.Name, err)
		}
	}
	for _, m := range c.members() {
		first := map[string]string{"initial-cluster": strings.Join(founders, ","), "initial-cluster-state": "new"}
		if err := m.service.spawn(first); err != nil {
			return nil, err
		}
	}
	for _, m := range c.members() {
		if m.await(patience, memberState.up); !m.now().up() {
			return nil, fmt.Errorf("%s did not join. %s", m.hostname, m.now().failure)
		}
		go m.service.supervise()
	}
	return c, c.members()[0].do(func() error { return c.useCertificate(kubeadm.PKI + "/etcd/healthcheck-client") })
}

// createDisk gives the host its own mount namespace, which the calling thread enters.
func (h *host) createDisk(files []kubeadm.File, version string) (err error) {
	const disk = "/disk"
	if err := unix.Unshare(unix.CLONE_NEWNS); err != nil {
		return err
	}
	if err := mount("tmpfs", disk, 0, "size=640m"); err != nil {
		return err
	}
	var errs []error
	for _, dir := range ownDirs {
		errs = append(errs, os.MkdirAll(disk+dir, 0o755), os.MkdirAll(dir, 0o755))
		errs = append(errs, unix.Mount(disk+dir, dir, "", unix.MS_BIND, ""))
	}
	for _, program := range []string{"etcd", "etcdctl", "etcdutl"} {
		errs = append(errs, os.Symlink(releaseDir(version)+"/"+program, binDir+"/"+program))
	}
	for _, file := range files {
		own := slices.ContainsFunc(ownDirs, func(dir string) bool { return strings.HasPrefix(file.Path, dir+"/") })
		if own && !file.Link {
			text := etcdImage.ReplaceAllString(file.Text, "${1}"+version)
			errs = append(errs, os.MkdirAll(filepath.Dir(file.Path), 0o755), os.WriteFile(file.Path, []byte(text), 0o600))
		}
	}
	h.mounts, err = os.Open("/proc/thread-self/ns/mnt")
	return errors.Join(append(errs, err)...)
}

// enterDisk makes the calling thread see the host's own files, if it has any.
func (h *host) enterDisk() error {
	if h.mounts == nil {
		return nil
	}
	// Threads share their root and working directory until they give that up.
	if err := unix.Unshare(unix.CLONE_FS); err != nil {
		return err
	}
	return cmp.Or(unix.Setns(int(h.mounts.Fd()), unix.CLONE_NEWNS), unix.Chdir(rootHome))
}

// mountDataDir turns the data directory into a mount point, with the lost+found of a new ext4 file system.
func (h *host) mountDataDir() error {
	if h.mounts == nil {
		return fmt.Errorf("%w: only a machine has mounts", errUnsupported)
	}
	return onThread(func() error {
		if err := h.enterDisk(); err != nil {
			return err
		}
		return cmp.Or(unix.Mount(dataDir, dataDir, "", unix.MS_BIND, ""), os.MkdirAll(dataDir+"/lost+found", 0o700))
	})
}
