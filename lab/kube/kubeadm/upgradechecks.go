package kubeadm

//lint:file-ignore ST1005 kubeadm's own words

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/packages"
)

// checkClusterHealth is the preflight of `upgrade plan` and `upgrade apply`. `upgrade node` has none.
func (u *upgrade) checkClusterHealth() error {
	u.say("[upgrade] Running cluster health checks")
	all, _, err := u.client.List(u.Ctx, nodes, "", nil)
	if err != nil {
		return u.runChecks([]failedCheck{{"ControlPlaneNodesReady", "could not list nodes: " + err.Error()}})
	}
	var failed []failedCheck
	if err := u.runTestJob(all); err != nil {
		failed = append(failed, failedCheck{"CreateJob", err.Error()})
	}
	var notReady, missing []string
	for _, node := range all {
		if _, controlPlane := node.Labels()[roleLabel]; controlPlane && !hasCondition(node, "Ready") {
			notReady = append(notReady, node.Name())
		}
	}
	if notReady != nil {
		failed = append(failed, failedCheck{"ControlPlaneNodesReady",
			fmt.Sprintf("there are NotReady control-planes in the cluster: %v", notReady)})
	}
	for _, c := range components {
		if !u.exists(manifestOf(c[0])) && !u.yes("dry-run") {
			missing = append(missing, manifestOf(c[0]))
		}
	}
	if missing != nil {
		failed = append(failed, failedCheck{"StaticPodManifest", fmt.Sprintf("manifest files not found: %v", missing)})
	}
	return u.runChecks(failed)
}

func hasCondition(o object.Object, name string) bool {
	return slices.ContainsFunc(o.Items("status", "conditions"), func(c object.Object) bool {
		return c.Text("type") == name && c.Text("status") == "True"
	})
}

const testJob = `{"apiVersion":"batch/v1","kind":"Job","metadata":{"name":%q,"namespace":"kube-system"},"spec":{
	"backoffLimit":0,"ttlSecondsAfterFinished":20,"activeDeadlineSeconds":20,"template":{"spec":{"restartPolicy":"Never",
	"tolerations":[{"key":%q,"effect":"NoSchedule"}],
	"containers":[{"name":"upgrade-health-check","image":%q,"args":["-v"]}]}}}}`

// runTestJob shows that the controller manager, the scheduler and a kubelet work.
func (u *upgrade) runTestJob(all []object.Object) error {
	const limit = 15 * time.Second
	if u.yes("dry-run") {
		return nil
	} else if !slices.ContainsFunc(all, func(node object.Object) bool { return !node.True("spec", "unschedulable") }) {
		u.warn(`The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.`)
		return nil
	}
	name := fmt.Sprint("upgrade-health-check-", u.Now().UnixMilli())
	job, err := object.Parse(fmt.Appendf(nil, testJob, name, roleLabel, u.pauseImage()))
	if err != nil {
		return err
	}
	if err := u.again(limit, time.Second, func() error { _, err := u.client.Create(u.Ctx, jobs, job); return err }); err != nil {
		return fmt.Errorf("could not create Job %q in the namespace %q: %w", name, system, err)
	}
	err = u.again(limit, time.Second, func() error {
		job, err := u.client.Get(u.Ctx, jobs, system, name)
		if err == nil && !hasCondition(job, "Complete") {
			return errors.New("no condition of type Complete")
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("Job %q in the namespace %q did not complete in %v: %w", name, system, limit, err)
	}
	return nil
}

var isVersion = regexp.MustCompile(`^v?1\.\d+\.\d+$`)

func minorOf(version string) int { return number(packages.Minor(version)) }

// checkVersionSkew compares the chosen version with those of the API server and of kubeadm.
func (u *upgrade) checkVersionSkew() error {
	to, own := u.version(), u.release()
	if !isVersion.MatchString(to) {
		return fmt.Errorf("version %q doesn't match patterns for neither semantic version nor labels (stable, latest, ...)", to)
	} else if oldest := minorOf(own) - 1; minorOf(to) < oldest {
		return fmt.Errorf("this version of kubeadm only supports deploying clusters with the control plane version "+
			">= 1.%d.0. Current version: %s", oldest, to)
	}
	u.say("[upgrade/preflight] You have chosen to upgrade the cluster version to %q", to)
	answer, err := u.client.Ask(u.Ctx, &rest.Request{Method: "GET", Path: "/version"})
	if err != nil {
		return fmt.Errorf("Unable to fetch cluster version: %w", err)
	}
	info, err := answer.Object()
	if err != nil {
		return fmt.Errorf("Unable to fetch cluster version: %w", err)
	}
	u.say("[upgrade/versions] Cluster version: %s\n[upgrade/versions] kubeadm version: %s", info.Text("gitVersion"), own)
	fatal, skippable := skewErrors(info.Text("gitVersion"), own, to)
	list := func(all []string) string { return "\t- " + strings.Join(all, "\n\t- ") + "\n" }
	switch {
	case fatal != nil:
		return fmt.Errorf("the version argument is invalid due to these fatal errors:\n\n%s\n"+
			"Please fix the misalignments highlighted above and try upgrading again", list(fatal))
	case skippable != nil && !u.yes("force"):
		return fmt.Errorf("the version argument is invalid due to these errors:\n\n%s\n"+
			"Can be bypassed if you pass the --force flag", list(skippable))
	case skippable != nil:
		fmt.Fprintf(u.Stdout, "[upgrade/preflight] Found %d potential version compatibility errors but skipping since "+
			"the --force flag is set: \n\n%s", len(skippable), list(skippable))
	}
	return nil
}

// skewErrors allows a downgrade by one minor version, as kubeadm does.
func skewErrors(cluster, kubeadm, to string) (fatal, skippable []string) {
	const specified = "Specified version to upgrade to %q is "
	if minorOf(to) > minorOf(cluster)+1 {
		fatal = append(fatal, fmt.Sprintf(specified+"too high; kubeadm can upgrade only 1 minor version at a time", to))
	} else if minorOf(to) < minorOf(cluster)-1 {
		fatal = append(fatal, fmt.Sprintf("Specified version to downgrade to %q is too low; kubeadm can downgrade only 1 "+
			"minor version at a time", to))
	}
	switch {
	case minorOf(to) > minorOf(kubeadm):
		fatal = append(fatal, fmt.Sprintf(specified+"at least one minor release higher than the kubeadm minor release "+
			"(%d > %d). Such an upgrade is not supported", to, minorOf(to), minorOf(kubeadm)))
	case packages.Newer(to, kubeadm):
		skippable = append(skippable, fmt.Sprintf(specified+"higher than the kubeadm version %q. Upgrade kubeadm first "+
			"using the tool you used to install kubeadm", to, kubeadm))
	case minorOf(to) < minorOf(kubeadm):
		skippable = append(skippable, fmt.Sprintf("Kubeadm version %s can only be used to upgrade to Kubernetes version 1.%d",
			kubeadm, minorOf(kubeadm)))
	}
	return fatal, skippable
}
