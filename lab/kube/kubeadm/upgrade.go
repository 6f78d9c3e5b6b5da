package kubeadm

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/packages"
)

// upgrade is one call of a subcommand of `kubeadm upgrade`. The phases, their checks and their order follow
// cmd/kubeadm/app of the Kubernetes version in [Version].
type upgrade struct {
	*setup
	client       *server
	options      object.Object // the subcommand's section of the UpgradeConfiguration
	limit        time.Duration // for each static Pod
	controlPlane bool
}

// newUpgrade reads --config. It returns the version that the arguments or the file ask for, if any.
func (t *tool) newUpgrade(section string, args []string) (u *upgrade, version string, err error) {
	config, err := t.configOfKind("UpgradeConfiguration")
	if err != nil {
		return nil, "", err
	}
	u = &upgrade{setup: &setup{tool: t}, options: config.Map(section), controlPlane: t.exists(manifestOf("kube-apiserver"))}
	t.configure(u.options)
	if u.limit, err = time.ParseDuration(cmp.Or(config.Text("timeouts", "upgradeManifests"), "5m")); err != nil {
		return nil, "", fmt.Errorf("timeouts.upgradeManifests: %w", err)
	}
	if version = cmp.Or(append(args, u.options.Text("kubernetesVersion"))...); version != "" {
		version = "v" + strings.TrimPrefix(version, "v")
	}
	return u, version, nil
}

// connect reads the cluster's configuration. The caller closes u.client if it succeeds.
func (u *upgrade) connect(kubeconfig, prefix, failure string) (err error) {
	if u.client, err = u.api(kubeconfig); err != nil {
		return fmt.Errorf("couldn't create a Kubernetes client from file %q: %w", kubeconfig, err)
	}
	if u.setup, err = u.byCluster(u.client, prefix); err != nil {
		u.client.close()
		return fmt.Errorf("%s: %w", failure, err)
	}
	u.own.Set(u.options.List("ignorePreflightErrors"), "nodeRegistration", "ignorePreflightErrors")
	u.own["patches"] = u.options["patches"]
	return nil
}

func (u *upgrade) printConfig() {
	if u.yes("print-config") {
		text := strings.TrimSpace(string(object.YAML(u.cluster)))
		u.say("[upgrade/config] Configuration used:\n\t%s", strings.ReplaceAll(text, "\n", "\n\t"))
	}
}

func upgradeApply(t *tool, args []string) error {
	u, version, err := t.newUpgrade("apply", args)
	if err != nil {
		return err
	} else if version == "" {
		return errors.New("missing one or more required arguments. Required arguments: [version]")
	} else if err := u.connect(t.text("kubeconfig"), "upgrade", "[upgrade] FATAL"); err != nil {
		return err
	}
	defer u.client.close()
	u.cluster["kubernetesVersion"], u.controlPlane = version, true
	u.printConfig()
	err = u.runPhases(slices.Concat(
		[]phase{{"preflight", u.applyPreflight}, {"control-plane", func() error {
			return u.upgradeControlPlane("[upgrade/control-plane] Upgrading your static Pod-hosted control plane to "+
				"version %q (timeout: %v)...", version, u.limit)
		}}},
		t.unlessDryRun(
			phase{"upload-config/kubeadm", u.uploadClusterConfig}, phase{"upload-config/kubelet", u.uploadKubeletConfig},
			phase{"kubeconfig", u.useLocalAPIServer}, phase{"kubelet-config", u.upgradeKubeletConfig},
			phase{"bootstrap-token", u.upgradeBootstrapRules}),
		u.lastPhases()))
	if err == nil && !u.finishDryRun() && t.isWholeWorkflow() {
		t.say("\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to %q.\n\n"+
			"[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.", version)
	}
	return err
}

func upgradeNode(t *tool, _ []string) error {
	u, _, err := t.newUpgrade("node", nil)
	if err != nil {
		return err
	}
	kubeconfig := t.text("kubeconfig")
	if !t.given("kubeconfig") {
		kubeconfig = map[bool]string{true: adminConf, false: folder + "/kubelet.conf"}[u.controlPlane]
	}
	if err := u.connect(kubeconfig, "upgrade", "unable to fetch the kubeadm-config ConfigMap"); err != nil {
		return err
	}
	defer u.client.close()
	err = u.runPhases(slices.Concat(
		[]phase{{"preflight", u.nodePreflight}, {"control-plane", u.onControlPlane("control-plane", func() error {
			return u.upgradeControlPlane("[upgrade/control-plane] Upgrading your Static Pod-hosted control plane "+
				"instance to version %q...", u.version())
		})}},
		t.unlessDryRun(
			phase{"kubeconfig", u.onControlPlane("kubeconfig", u.useLocalAPIServer)},
			phase{"kubelet-config", u.upgradeKubeletConfig}),
		u.lastPhases()))
	if err == nil {
		u.finishDryRun()
	}
	return err
}

func (u *upgrade) finishDryRun() bool {
	if u.yes("dry-run") && u.isWholeWorkflow() {
		u.say("[upgrade/successful] Finished dryrunning successfully!")
	}
	return u.yes("dry-run")
}

func (u *upgrade) onControlPlane(name string, run func() error) func() error {
	if !u.controlPlane {
		return u.saying("[upgrade/%s] Skipping phase. Not a control plane node.", name)
	}
	return run
}

func (u *upgrade) lastPhases() (all []phase) {
	for _, a := range addons {
		all = append(all, phase{"addon/" + a.name, func() error { return u.upgradeAddon(a) }})
	}
	return u.unlessDryRun(append(all, phase{"post-upgrade", u.removeObsoleteKubeletFlags})...)
}

func (u *upgrade) applyPreflight() error {
	u.say("[upgrade/preflight] Running preflight checks")
	if err := u.checkClusterHealth(); err != nil {
		return err
	} else if err := u.checkVersionSkew(); err != nil {
		return err
	}
	if !u.yes("yes") && !u.yes("force") && !u.yes("dry-run") {
		if err := u.confirm("upgrade"); err != nil {
			return err
		}
	}
	u.pullForUpgrade()
	return nil
}

func (u *upgrade) nodePreflight() error {
	u.say("[upgrade/preflight] Running pre-flight checks")
	if packages.Minor(u.version()) > packages.Minor(u.release()) {
		u.note("the cluster runs %s, and this kubeadm is %s. kubeadm does not check that, but it is unsupported: "+
			"install the matching package first", u.version(), u.release())
	}
	if u.controlPlane {
		u.pullForUpgrade()
	} else {
		u.say("[upgrade/preflight] Skipping prepull. Not a control plane node.")
	}
	return nil
}

func (u *upgrade) pullForUpgrade() {
	if u.yes("dry-run") {
		u.say("[dryrun] Would pull the required images (like 'kubeadm config images pull')")
	} else {
		u.pull("upgrade/preflight")
	}
}

// useLocalAPIServer moves a control plane node's kubelet from the load balancer to its own API server.
func (u *upgrade) useLocalAPIServer() error {
	const file, server = folder + "/kubelet.conf", "server: https://"
	text, _ := u.read(file) // kubeadm accepts that it is missing
	if changed := strings.Replace(string(text), server+u.endpoint()+"\n", server+u.localEndpoint()+"\n", 1); changed != string(text) {
		if err := u.write(file, []byte(changed)); err != nil {
			return err
		}
		_ = u.kubelet("restart") // kubeadm only tries
	}
	u.say("[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!")
	return nil
}

// upgradeKubeletConfig replaces the node's file by the cluster's, which discards local edits.
func (u *upgrade) upgradeKubeletConfig() error {
	stored, err := u.client.Get(u.Ctx, configMaps, system, "kubelet-config")
	if err != nil {
		return fmt.Errorf("failed to get component configs: %w", err)
	}
	if _, err := u.backUpKubeletFile("config.yaml", "config", u.backupDir("kubeadm-kubelet-config")); err != nil {
		return err
	} else if err := u.writeKubeletConfig(stored.Text("data", "kubelet")); err != nil {
		return fmt.Errorf("error writing kubelet configuration to file: %w", err)
	}
	u.say("[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!")
	return nil
}

func (u *upgrade) removeObsoleteKubeletFlags() error {
	text, err := u.backUpKubeletFile("kubeadm-flags.env", "env", u.tempDir("kubeadm-kubelet-env"))
	if err != nil {
		return err
	}
	obsolete := regexp.MustCompile(` ?--pod-infra-container-image=[^ "]*`)
	return u.write(kubeletFolder+"/kubeadm-flags.env", obsolete.ReplaceAll(text, nil))
}

func (u *upgrade) backUpKubeletFile(name, kind, dir string) ([]byte, error) {
	u.say("[upgrade] Backing up kubelet %s file to %s", kind, path.Join(dir, name))
	text, err := u.read(path.Join(kubeletFolder, name))
	if err == nil {
		err = u.write(path.Join(dir, name), text)
	}
	if err != nil {
		return nil, fmt.Errorf("error backing up the kubelet %s file: %w", kind, err)
	}
	return text, nil
}

func (u *upgrade) backupDir(name string) string {
	return folder + "/tmp/" + name + u.Now().UTC().Format("-2006-01-02-15-04-05")
}

func (u *upgrade) tempDir(name string) string {
	return fmt.Sprint(folder, "/tmp/", name, u.Now().UnixNano()%1e9)
}

func (u *upgrade) upgradeBootstrapRules() error {
	u.say("[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules")
	return u.furnish("kubeadm:")
}

// upgradeAddon waits for the last control plane node, because kube-proxy must not be newer than any API server.
func (u *upgrade) upgradeAddon(a addon) error {
	const skipping = "[upgrade/addon] Skipping the addon/%s phase. %s"
	if !u.controlPlane {
		return u.saying(skipping, a.name, "Not a control plane node.")()
	} else if u.cluster.True(a.section, "disabled") {
		return u.saying(skipping, a.name, "The addon is disabled.")()
	}
	tags, err := u.imageTags("kube-apiserver")
	if err != nil {
		return fmt.Errorf("failed to determine whether all the control plane instances have been upgraded: %w", err)
	}
	behind := slices.DeleteFunc(slices.Sorted(maps.Keys(tags)), func(node string) bool { return tags[node] == tags[u.name()] })
	if len(behind) > 0 {
		return u.saying("[upgrade/addon] Skipping upgrade of addons because control plane instances %v have not been upgraded",
			behind)()
	}
	return u.applyAddon(a)
}

func (u *upgrade) podsOf(component string) ([]object.Object, error) {
	all, _, err := u.client.List(u.Ctx, pods, system, map[string][]string{"labelSelector": {"component=" + component}})
	return all, err
}

// imageTags returns the version of a component on each node.
func (u *upgrade) imageTags(component string) (map[string]string, error) {
	all, err := u.podsOf(component)
	tags := map[string]string{}
	for _, pod := range all {
		tags[pod.Text("spec", "nodeName")] = imageTag(pod.Items("spec", "containers"))
	}
	return tags, err
}

func imageTag(containers []object.Object) string {
	if len(containers) == 0 {
		return ""
	}
	image := containers[0].Text("image")
	return image[strings.LastIndex(image, ":")+1:]
}
