package kubeadm

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/network/pki"
)

// certsOf are the certificates that are renewed with a component.
var certsOf = map[string]string{
	"etcd":                    "etcd-server etcd-peer etcd-healthcheck-client",
	"kube-apiserver":          "apiserver apiserver-kubelet-client front-proxy-client apiserver-etcd-client",
	"kube-controller-manager": "controller-manager.conf",
	"kube-scheduler":          "scheduler.conf",
}

// podUpgrade replaces a node's static Pods one at a time, and puts the old ones back if one fails.
type podUpgrade struct {
	*upgrade
	manifestBackup, etcdBackup string            // directories
	hashes                     map[string]string // of the Pods before the upgrade
	wanted, replaced           map[string]string // manifests, by component
}

func (u *upgrade) upgradeControlPlane(format string, args ...any) error {
	if u.yes("dry-run") {
		return u.saying("[dryrun] Would upgrade your static Pod-hosted control plane to version %q", u.version())()
	}
	u.say(format, args...)
	p := &podUpgrade{
		upgrade: u, manifestBackup: u.backupDir("kubeadm-backup-manifests"), etcdBackup: u.backupDir("kubeadm-backup-etcd"),
		hashes: map[string]string{}, wanted: map[string]string{}, replaced: map[string]string{},
	}
	if err := p.run(); err != nil {
		return fmt.Errorf("couldn't complete the static pod upgrade: %w", err)
	}
	u.say("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!")
	return nil
}

func (p *podUpgrade) run() error {
	p.say("[upgrade/staticpods] Writing new Static Pod manifests to %q", p.tempDir("kubeadm-upgraded-manifests"))
	for _, c := range components {
		if err := p.prepare(c[0]); err != nil {
			return err
		}
	}
	if !p.outside() && p.yes("etcd-upgrade") {
		if err := p.upgradeEtcd(); err != nil {
			return err
		}
		delete(p.replaced, "etcd") // a later failure does not roll it back
	}
	for _, c := range components {
		if err := p.replace(c[0]); err != nil {
			return err
		}
	}
	if !p.yes("certificate-renewal") {
		return nil
	}
	for _, name := range []string{"admin.conf", "super-admin.conf"} { // renew ignores a missing file
		if err := p.renewIfPossible(name); err != nil {
			return p.rollBack(fmt.Errorf("failed to upgrade the %s certificates: %w", name, err))
		}
	}
	return nil
}

// prepare generates a component's new manifest, and notes which one it runs now.
func (p *podUpgrade) prepare(component string) (err error) {
	err = p.again(p.limit, time.Second/2, func() (err error) {
		p.hashes[component], err = p.hash(component)
		return err
	})
	if err == nil {
		p.wanted[component], err = p.pod(component, "")
	}
	return err
}

func (p *podUpgrade) hash(component string) (string, error) {
	pod, err := p.client.Get(p.Ctx, pods, system, component+"-"+p.name())
	if err != nil {
		return "", fmt.Errorf("failed to obtain static Pod hash for component %s on Node %s: %w", component, p.name(), err)
	}
	return pod.Annotation("kubernetes.io/config.hash"), nil
}

// current returns a component's manifest, and whether it means the same as the new one.
func (p *podUpgrade) current(component string) (text []byte, parsed object.Object, unchanged bool, err error) {
	if text, err = p.read(manifestOf(component)); err != nil {
		return nil, nil, false, err
	}
	old, err := object.ParseYAML(text)
	wanted, _ := object.ParseYAML([]byte(p.wanted[component]))
	fields, _ := old.(object.Map)
	return text, fields, object.Equal(old, wanted), err
}

func (p *podUpgrade) replace(component string) error {
	p.say("[upgrade/staticpods] Preparing for %q upgrade", component)
	old, _, unchanged, err := p.current(component)
	if err != nil {
		return err
	}
	// etcd's certificates are renewed with the API server's, even if etcd stays as it is.
	if _, _, sameAPIServer, _ := p.current("kube-apiserver"); unchanged && (component != "etcd" || sameAPIServer) {
		return p.saying("[upgrade/staticpods] Current and new manifests of %s are equal, skipping upgrade", component)()
	}
	for name := range strings.FieldsSeq(certsOf[component]) {
		if p.yes("certificate-renewal") && slices.ContainsFunc(p.tended(), func(c *pki.Certificate) bool { return c.Name == name }) {
			p.say("[upgrade/staticpods] Renewing %s certificate", name)
			if err := p.renewIfPossible(name); err != nil {
				return p.rollBack(fmt.Errorf("failed to renew certificates for component %q: %w", component, err))
			}
		}
	}
	file, backup := manifestOf(component), path.Join(p.manifestBackup, component+".yaml")
	if unchanged {
		p.say("[upgrade/staticpods] Restarting the %s static pod and backing up its manifest to %q", component, backup)
	} else {
		p.say("[upgrade/staticpods] Moving new manifest to %q and backing up old manifest to %q", file, backup)
	}
	if err = p.write(backup, old); err == nil {
		p.replaced[component] = string(old)
		err = p.write(file, []byte(p.wanted[component]))
	}
	if err == nil {
		err = p.awaitRestart(component, unchanged)
	}
	if err != nil {
		return p.rollBack(err)
	}
	p.say("[upgrade/staticpods] Component %q upgraded successfully!", component)
	return nil
}

func (p *podUpgrade) renewIfPossible(name string) error {
	c := pki.Find(name)
	if external, _ := p.external(caOf(c.Authority)); external { // renew reports the error
		p.say("[upgrade/staticpods] External CA detected, %s certificate can't be renewed", name)
	}
	return p.renew(c, false)
}

// awaitRestart waits until the kubelet reports the new manifest, and the component runs on every node.
func (p *podUpgrade) awaitRestart(component string, unchanged bool) error {
	p.say("[upgrade/staticpods] Waiting for the kubelet to restart the component\n"+
		"[upgrade/staticpods] This can take up to %v", p.limit)
	err := p.again(p.limit, time.Second/2, func() error {
		hash, err := p.hash(component)
		if err == nil && hash == p.hashes[component] && !unchanged {
			return fmt.Errorf("static Pod hash for component %s on Node %s did not change after %v: context deadline exceeded",
				component, p.name(), p.limit)
		}
		return err
	})
	if err != nil {
		return err
	}
	reported := -1
	return p.again(p.limit, time.Second/2, func() error {
		all, err := p.podsOf(component)
		if err == nil && len(all) != reported {
			reported = len(all)
			p.say("[apiclient] Found %d Pods for label selector component=%s", reported, component)
		}
		if len(all) == 0 || slices.ContainsFunc(all, func(pod object.Object) bool { return pod.Text("status", "phase") != "Running" }) {
			return errors.New("context deadline exceeded")
		}
		return nil
	})
}

// rollBack restores the manifests that were replaced, unless kubeadm was interrupted: a signal ends the real one at once.
func (p *podUpgrade) rollBack(cause error) error {
	for _, component := range slices.Sorted(maps.Keys(p.replaced)) {
		if p.Ctx.Err() == nil {
			cause = errors.Join(cause, p.write(manifestOf(component), []byte(p.replaced[component])),
				p.FS.RemoveAll(path.Join(p.manifestBackup, component+".yaml")))
		}
	}
	return fmt.Errorf("couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. "+
		"Errors faced: %w", cause)
}

// upgradeEtcd first copies the member's data directory, for a rollback by kubeadm or by hand.
func (p *podUpgrade) upgradeEtcd() error {
	etcd, err := p.members(p.client)
	if err != nil {
		return fmt.Errorf("failed to create etcd client: %w", err)
	}
	defer etcd.Close()
	members, err := p.listMembers(etcd)
	if err != nil {
		return fmt.Errorf("failed to create etcd client: error syncing endpoints with etcd: %w", err)
	} else if err := p.checkQuorum(members); err != nil {
		return fmt.Errorf("etcd cluster is not healthy: %w", err)
	}
	dataDir := p.setting("etcd", "local", "dataDir")
	if err := p.copyDir(dataDir, p.etcdBackup); err != nil {
		return fmt.Errorf("failed to back up etcd data: %w", err)
	}
	_, running, _, err := p.current("etcd")
	if err != nil {
		return fmt.Errorf("failed to retrieve the current etcd version: %w", err)
	}
	installed := imageTag(running.Items("spec", "containers"))
	if packages.Newer(strings.TrimPrefix(installed, "v"), strings.TrimPrefix(p.etcdTag(), "v")) {
		return p.saying("[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version %q is older "+
			"than the currently installed %q. Skipping etcd upgrade", p.etcdTag(), installed)()
	} else if err := p.prepare("etcd"); err != nil {
		return err
	}
	available := func() error {
		return p.again(150*time.Second, 15*time.Second, func() error { return p.checkQuorum(members) })
	}
	if err = p.replace("etcd"); err == nil {
		p.say("[upgrade/etcd] Waiting for etcd to become available")
		if err = available(); err == nil {
			return nil
		}
		err = p.rollBack(err)
	}
	if p.Ctx.Err() != nil {
		return err
	}
	p.say("[upgrade/etcd] Failed to upgrade etcd: %v\n[upgrade/etcd] Waiting for previous etcd to become available", err)
	if failure := available(); failure != nil && p.Ctx.Err() == nil {
		p.say("[upgrade/etcd] Failed to healthcheck previous etcd: %v\n[upgrade/etcd] Rolling back etcd data", failure)
		if failure = errors.Join(p.FS.RemoveAll(path.Join(dataDir, "member")), p.copyDir(p.etcdBackup, dataDir)); failure == nil {
			p.say("[upgrade/etcd] Etcd data rollback successful\n[upgrade/etcd] Waiting for previous etcd to become available")
			failure = available()
		}
		if failure != nil {
			return fmt.Errorf("fatal error rolling back local etcd cluster, the backup of etcd database is stored here:(%s): %w",
				p.etcdBackup, failure)
		}
	}
	p.say("[upgrade/etcd] Etcd was rolled back and is now available")
	return fmt.Errorf("fatal error when trying to upgrade the etcd cluster, rolled the state back to pre-upgrade state: %w", err)
}

// copyDir copies the content of a directory.
func (t *tool) copyDir(from, to string) error {
	var complaint strings.Builder
	quiet := *t.Process
	quiet.Stdout, quiet.Stderr = io.Discard, &complaint
	if err := t.FS.MkdirAll(to, 0o700); err != nil {
		return err
	}
	code, err := quiet.Exec(nil, []string{"cp", "-a", from + "/.", to})
	if err == nil && code != 0 {
		err = errors.New(strings.TrimSpace(complaint.String()))
	}
	return err
}
