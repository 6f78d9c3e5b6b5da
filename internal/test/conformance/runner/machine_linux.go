package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"

	"quorumlab/lab/kube/kubeadm"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/recording"
)

const (
	dataDir         = "/var/lib/etcd"
	binDir          = "/usr/local/bin"
	rootHome        = "/root"
	manifestFile    = "/etc/kubernetes/manifests/etcd.yaml"
	environmentFile = "/etc/etcd/etcd.env"
	etcdUser        = 997
)

// ownDirs are on a machine's disk. All machines share the other directories.
var ownDirs = []string{rootHome, "/var/lib", "/var/tmp", "/opt/backup", binDir, "/etc/etcd", "/etc/kubernetes", "/etc/systemd"}

var (
	etcdImage      = regexp.MustCompile(`(image: \S*etcd:)([0-9.]+)`)
	initialCluster = regexp.MustCompile(`(?m)(INITIAL_CLUSTER|initial-cluster)=.*$`)
)

// releaseDir is where the archive of an etcd release would be unpacked.
func releaseDir(version string) string { return "/opt/etcd-v" + version + "-linux-amd64" }

// bootMachines creates the machines of a topology that run etcd, with the files that they have in the lab.
func bootMachines(network *network, world recording.World, version string) (*cluster, error) {
	c := &cluster{network: network, world: world, sites: newSiteMap(network, world), scheme: "https"}
	// Nothing is timed on machines, and delaying packets costs more CPU time than an idle cluster does.
	network.eachLink(func(_, _ string, l *link) { l.latency = 0 })
	computers := slices.DeleteFunc(slices.Clone(world.Computers()), func(c recording.Computer) bool { return c.Member == 0 })
	var nodes []pki.Node
	var founders []string
	hosts := ""
	for _, computer := range computers {
		nodes = append(nodes, pki.Node{Name: computer.Name, IP: computer.IP, Etcd: true})
		founders = append(founders, computer.Name+"="+c.url(computer.Member, peerPort))
		hosts += computer.IP + " " + computer.Name + "\n"
	}
	certificates, err := pki.Kubeadm(time.Now(), nodes)
	if err = cmp.Or(err, installSharedFiles(hosts)); err != nil {
		return nil, err
	}
	settings := map[*member]kubeadm.File{}
	for _, computer := range computers {
		if err := c.provision(computer.Member); err != nil {
			return nil, err
		}
		m := c.byNumber[computer.Member]
		m.hostname = computer.Name
		m.system = &system{member: m}
		m.defaults["data-dir"] = dataDir
		files := machineFiles(computer, world, version)
		// The lab's settings describe a cluster that grew one member at a time, but here all members start together.
		settings[m] = files[0]
		files[0].Text = initialCluster.ReplaceAllString(files[0].Text, "${1}="+strings.Join(founders, ","))
		files[0].Text = strings.ReplaceAll(files[0].Text, "=existing", "=new")
		for _, file := range certificates[computer.Name] {
			files = append(files, kubeadm.File{Path: kubeadm.PKI + "/" + file.Name, Text: string(file.Data)})
		}
		if err := onThread(func() error { return m.createDisk(files, version) }); err != nil {
			return nil, fmt.Errorf("creating the files of %s: %w", computer.Name, err)
		}
		if err := m.system.powerOn(); err != nil {
			return nil, err
		}
	}
	if err := c.members()[0].do(func() error { return c.useCertificate(kubeadm.PKI + "/etcd/healthcheck-client") }); err != nil {
		return nil, err
	}
	for m, file := range settings {
		if err := c.awaitQuorum(m); err != nil {
			return nil, fmt.Errorf("%s did not join: %w", m.hostname, err)
		}
		if file.Path == environmentFile { // a changed manifest would restart the member
			if err := m.do(func() error { return os.WriteFile(file.Path, []byte(file.Text), 0o644) }); err != nil {
				return nil, err
			}
		}
	}
	return c, nil
}

func (c *cluster) awaitQuorum(m *member) (err error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for ctx.Err() == nil {
		if err = c.ask(ctx, m, "KV/Range", &pb.RangeRequest{Key: []byte("a")}, &pb.RangeResponse{}); err == nil {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

// machineFiles returns etcd's settings, and then the units that run it. No other part of Kubernetes is installed.
func machineFiles(computer recording.Computer, world recording.World, version string) (files []kubeadm.File) {
	for _, file := range kubeadm.Files(computer, world.Computers()) {
		switch file.Path {
		case manifestFile:
			file.Text = etcdImage.ReplaceAllString(file.Text, "${1}"+version)
			files = []kubeadm.File{file, {Path: unitDir + "kubelet.service", Text: kubeletUnit}}
		case environmentFile:
			files = slices.Insert(files, 0, file)
		case unitDir + "etcd.service":
			files = append(files, file)
		}
	}
	for name, text := range baseUnits {
		files = append(files, kubeadm.File{Path: unitDir + name, Text: text})
	}
	// The idle threads of etcd would spin.
	return append(files, kubeadm.File{Path: "/etc/systemd/system.conf", Text: "[Manager]\nDefaultEnvironment=GOMAXPROCS=1\n"})
}

// createDisk gives the host its own mount namespace, which the calling thread enters.
func (h *host) createDisk(files []kubeadm.File, version string) (err error) {
	const disk = "/disk"
	if err := unix.Unshare(unix.CLONE_NEWNS); err != nil {
		return err
	}
	if err := mount("tmpfs", disk, 0, "size=900m"); err != nil {
		return err
	}
	var errs []error
	for _, dir := range ownDirs {
		errs = append(errs, os.MkdirAll(disk+dir, 0o755), os.MkdirAll(dir, 0o755))
		errs = append(errs, unix.Mount(disk+dir, dir, "", unix.MS_BIND, ""))
	}
	// A running machine has its own copy of these mounts, which a later one must reach.
	errs = append(errs, unix.Mount("", "/var/lib", "", unix.MS_SHARED, ""), os.Mkdir(dataDir, 0o700))
	for _, file := range files {
		errs = append(errs, os.MkdirAll(filepath.Dir(file.Path), 0o755), os.WriteFile(file.Path, []byte(file.Text), 0o644))
	}
	programs := []string{"etcdctl", "etcdutl"}
	if files[0].Path == manifestFile {
		errs = append(errs, enableUnit("kubelet.service"))
	} else {
		programs = append(programs, "etcd")
		errs = append(errs, enableUnit("etcd.service"), os.Chown(dataDir, etcdUser, etcdUser))
		for _, key := range []string{kubeadm.PKI + "/etcd/server.key", kubeadm.PKI + "/etcd/peer.key"} {
			errs = append(errs, os.Chown(key, etcdUser, etcdUser), os.Chmod(key, 0o600))
		}
	}
	for _, program := range programs {
		errs = append(errs, os.Symlink(releaseDir(version)+"/"+program, binDir+"/"+program))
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
