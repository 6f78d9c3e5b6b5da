package kubeadm

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"strings"

	"quorumlab/lab/kube/manifest"
)

const defaultDataDir = "/var/lib/etcd"

// confirm asks whether to go on.
func (t *tool) confirm(name string) error {
	fmt.Fprintf(t.Stdout, "[%s] Are you sure you want to proceed? [y/N]: ", name)
	line, _ := bufio.NewReader(t.Stdin).ReadString('\n') // no answer is no
	if strings.EqualFold(strings.TrimSpace(line), "y") {
		return nil
	}
	return errors.New("won't proceed; the user didn't answer (Y|y) in order to continue")
}

// resetting is one call of `kubeadm reset`.
type resetting struct {
	*setup
	api *server // nil if the cluster's configuration could not be read
}

func reset(t *tool, _ []string) error {
	config, err := t.configOfKind("ResetConfiguration")
	if err != nil {
		return err
	}
	t.configure(config)
	r := &resetting{setup: &setup{t, defaults(clusterConfiguration), defaults(initConfiguration)}}
	a, err := t.admin()
	if err == nil {
		defer a.close()
		err = r.readCluster(a)
	}
	if err != nil && a != nil { // kubeadm is silent about a missing kubeconfig, as on a worker
		t.warn("[reset] Unable to fetch the kubeadm-config ConfigMap from cluster: %v", err)
	}
	if t.given("cert-dir") || t.configured["cert-dir"] != "" {
		r.cluster["certificatesDir"] = t.text("cert-dir")
	}
	err = t.runPhases([]phase{{"preflight", r.preflight}, {"remove-etcd-member", r.removeMember}, {"cleanup-node", r.cleanUp}})
	if err != nil || t.yes("dry-run") || !t.isWholeWorkflow() {
		return err
	}
	t.say(`
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
`)
	return nil
}

// readCluster takes the configuration from the cluster, which kubeadm does only while the Node exists.
func (r *resetting) readCluster(a *server) error {
	found, err := r.byCluster(a, "reset")
	if err != nil {
		return err
	}
	if _, err := a.Get(r.Ctx, nodes, "", found.name()); err != nil {
		return fmt.Errorf("failed to get node registration: failed to get corresponding node: %w", err)
	}
	r.setup, r.api = found, a
	return nil
}

func (r *resetting) preflight() error {
	if !r.yes("force") && !r.yes("dry-run") {
		r.warn("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.")
		if err := r.confirm("reset"); err != nil {
			return err
		}
	}
	return r.saying("[preflight] Running pre-flight checks")()
}

// dataDir returns the etcd data directory to empty, or "" if etcd.yaml exists and names none. The cluster's
// configuration overrides the manifest. Without either it is the default directory, even if etcd is external.
func (r *resetting) dataDir() string {
	if r.api != nil && !r.outside() {
		return cmp.Or(r.setting("etcd", "local", "dataDir"), defaultDataDir)
	}
	r.warn("[reset] No kubeadm config, using etcd pod spec to get data directory")
	if !r.exists(manifestOf("etcd")) {
		return defaultDataDir
	}
	text, _ := r.read(manifestOf("etcd")) // no text is no manifest
	if pod, err := manifest.Read(text, "etcd.yaml", r.Name); err == nil {
		if v := pod.Volume("etcd-data"); v != nil && v.HostPath != nil {
			return v.HostPath.Path
		}
	}
	return ""
}

func (r *resetting) removeMember() error {
	data := r.dataDir()
	switch {
	case data == "":
		return r.saying("[reset] No etcd config found. Assuming external etcd\n" +
			"[reset] Please, manually reset etcd to prevent further issues")()
	case r.yes("dry-run"):
		return r.saying("[dryrun] Would remove the etcd member on this node from the etcd cluster\n"+
			"[dryrun] Would delete contents of the etcd data directory: %s", data)()
	}
	removed := false
	if r.api != nil {
		err := r.findEtcdPods()
		if err == nil {
			err = r.leaveEtcd(r.api)
		}
		if removed = err == nil; !removed {
			r.warn("[reset] Failed to remove etcd member: %v, please manually remove this etcd member using etcdctl", err)
		}
	}
	// kubeadm reports a missing directory as deleted too.
	if entries, err := r.FS.ReadDir(data); r.Ctx.Err() == nil && (removed || err != nil || len(entries) > 0) {
		r.empty(data)
		r.say("[reset] Deleted contents of the etcd data directory: %s", data)
	}
	return r.Ctx.Err()
}

// findEtcdPods looks for the Pods that name the members. kubeadm does so even if etcd is external and has none. The lab
// omits its retries, because the start scripts of released exercises reset several such nodes within their time limit.
func (r *resetting) findEtcdPods() error {
	selector := map[string][]string{"labelSelector": {"component=etcd,tier=control-plane"}}
	all, _, err := r.api.List(r.Ctx, pods, system, selector)
	if len(all) > 0 {
		return nil
	}
	r.Notice("the real kubeadm first searches for etcd Pods for a minute: the lab does not simulate that wait")
	return fmt.Errorf("could not retrieve the list of etcd endpoints: %w", cmp.Or(err, context.DeadlineExceeded))
}

func (r *resetting) cleanUp() error {
	folders := []string{podsFolder, kubeletFolder, r.pki()}
	var files []string
	for _, name := range []string{"admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler"} {
		files = append(files, path.Join(folder, name+".conf"))
	}
	if r.yes("dry-run") {
		r.say("[dryrun] Would stop the kubelet service\n[dryrun] Would delete contents of directories: %v\n"+
			"[dryrun] Would delete files: %v", []string{podsFolder, r.pki()}, files)
	} else {
		r.cleanNode(folders, files)
	}
	return nil
}

// cleanNode ends what runs on this node and empties its folders.
func (t *tool) cleanNode(folders, files []string) {
	t.say("[reset] Stopping the kubelet service")
	if err := t.kubelet("stop"); err != nil {
		t.warn("[reset] The kubelet service could not be stopped by kubeadm: [%v]", err)
	}
	t.say("[reset] Unmounting mounted directories in %q", kubeletFolder)
	t.Forget()
	t.say("[reset] Deleting contents of directories: %v", folders)
	for _, one := range folders {
		t.empty(one)
	}
	t.say("[reset] Deleting files: %v", files)
	for _, one := range files {
		_ = t.FS.RemoveAll(one) // it may not be there
	}
	if t.yes("cleanup-tmp-dir") {
		t.empty(folder + "/tmp")
	}
}

// empty removes everything in a folder.
func (t *tool) empty(name string) {
	entries, err := t.FS.ReadDir(name)
	for _, e := range entries {
		err = errors.Join(err, t.FS.RemoveAll(path.Join(name, e.Name)))
	}
	if err != nil && t.exists(name) {
		t.warn("[reset] Failed to delete contents of %q directory: %v", name, err)
	}
}
