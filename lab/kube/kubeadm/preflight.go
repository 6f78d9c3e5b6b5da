package kubeadm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
	"quorumlab/lab/recording"
)

// failedCheck is the result of a preflight check. --ignore-preflight-errors refers to it by name.
type failedCheck struct{ name, message string }

// runChecks prints the failed checks, and returns an error unless all of them are ignored.
func (s *setup) runChecks(results ...[]failedCheck) error {
	ignored := append(s.list("ignore-preflight-errors"), listed(s.own, "nodeRegistration", "ignorePreflightErrors")...)
	fatal := ""
	for _, check := range slices.Concat(results...) {
		covers := func(name string) bool { return strings.EqualFold(name, "all") || strings.EqualFold(name, check.name) }
		if slices.ContainsFunc(ignored, covers) {
			fmt.Fprintf(s.Stderr, "\t[WARNING %s]: %s\n", check.name, check.message)
		} else {
			fatal += fmt.Sprintf("\t[ERROR %s]: %s\n", check.name, check.message)
		}
	}
	if fatal == "" {
		return nil
	}
	fmt.Fprintf(s.Stderr, "[preflight] Some fatal errors occurred:\n%s[preflight] If you know what you are doing, "+
		"you can make a check non-fatal with `--ignore-preflight-errors=...`\n", fatal)
	return errors.New("preflight checks failed")
}

// nodeChecks requires a container runtime and a kubelet, and that the paths are missing or empty directories.
func (s *setup) nodeChecks(paths ...string) (failed []failedCheck) {
	if s.systemctl("is-active", "containerd") != nil {
		failed = append(failed, failedCheck{"CRI", "container runtime is not running: " +
			"dial unix /var/run/containerd/containerd.sock: connect: no such file or directory"})
	}
	if shell.LookPath(s.FS, s.Dir, "", "kubelet") == "" {
		failed = append(failed, failedCheck{"KubeletVersion", "couldn't get kubelet version: executable file not found in $PATH"})
	}
	for _, name := range paths {
		suffix := strings.ReplaceAll(name, "/", "-")
		if entries, err := s.FS.ReadDir(name); len(entries) > 0 {
			failed = append(failed, failedCheck{"DirAvailable-" + suffix, name + " is not empty"})
		} else if err != nil && s.exists(name) {
			failed = append(failed, failedCheck{"FileAvailable-" + suffix, name + " already exists"})
		}
	}
	return failed
}

// controlPlaneChecks requires that the ports and files of the control plane are free.
func (s *setup) controlPlaneChecks() (failed []failedCheck) {
	var paths []string
	for _, c := range components {
		paths = append(paths, path.Join(podsFolder, c[0]+".yaml"))
	}
	ports := []int{number(s.port())}
	if !s.outside() {
		paths = append(paths, path.Join(podsFolder, "etcd.yaml"), s.setting("etcd", "local", "dataDir"))
		ports = append(ports, recording.ClientPort, recording.PeerPort)
	}
	for _, port := range ports {
		if l, err := s.From.Listen(port); err == nil {
			l.Close()
		} else {
			failed = append(failed, failedCheck{fmt.Sprint("Port-", port), fmt.Sprintf("Port %d is in use", port)})
		}
	}
	for _, c := range [][2]string{{"kube-scheduler", "10259"}, {"kube-controller", "10257"}} { // without a listener
		if s.quietly("pgrep", c[0]) == nil {
			failed = append(failed, failedCheck{"Port-" + c[1], "Port " + c[1] + " is in use"})
		}
	}
	return append(failed, s.nodeChecks(paths...)...)
}

// externalEtcdChecks requires that the client certificates exist and that every endpoint accepts them.
func (s *setup) externalEtcdChecks() (failed []failedCheck) {
	files := s.externalEtcdFiles()
	for _, name := range []string{files.TrustedCA, files.Cert, files.Key} {
		if name != "" && !s.exists(name) {
			failed = append(failed, failedCheck{"ExternalEtcdClientCertificates", name + " doesn't exist"})
		}
	}
	for _, endpoint := range listed(s.cluster, "etcd", "external", "endpoints") {
		if err := s.again(10*time.Second, 5*time.Second, func() error { return s.probeEtcd(endpoint, files) }); err != nil {
			failed = append(failed, failedCheck{"ExternalEtcdVersion", fmt.Sprintf("Get %q: %v", endpoint+"/version", err)})
		}
	}
	return failed
}

func (s *setup) externalEtcdFiles() *secure.Files {
	external := object.Object(s.cluster.Map("etcd", "external"))
	return &secure.Files{TrustedCA: external.Text("caFile"), Cert: external.Text("certFile"), Key: external.Text("keyFile"), Read: s.read}
}

// probeEtcd makes one request, and returns the connection error if there is one.
func (s *setup) probeEtcd(endpoint string, files *secure.Files) (err error) {
	ctx, cancel := context.WithCancelCause(s.Ctx)
	defer cancel(nil)
	config := client.Config{Endpoints: []string{endpoint}, Lost: func(_ string, why error) { cancel(why) }}
	if files.TrustedCA+files.Cert != "" {
		if config.TLS, err = files.Client(); err != nil {
			return err
		}
	}
	etcd := s.Etcd(config)
	defer etcd.Close()
	limited, stop := context.WithTimeout(ctx, etcdPatience)
	defer stop()
	if _, err = etcd.Status(limited, &api.StatusRequest{}); err != nil {
		return cmp.Or(context.Cause(limited), err)
	}
	return nil
}
