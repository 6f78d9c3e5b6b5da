package controller

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/scheduler"
)

var (
	claims  = resource.Of("", "persistentvolumeclaims")
	volumes = resource.Of("", "persistentvolumes")
	classes = resource.Of("storage.k8s.io", "storageclasses")
)

const (
	claimInUse    = "kubernetes.io/pvc-protection"
	bindCompleted = "pv.kubernetes.io/bind-completed"
	// volumesEvery is how often claims and volumes are looked at that wait for something. Nobody is
	// told of a new volume sooner.
	volumesEvery = 15 * time.Second
)

// aboutClaims hears of volumes that are gone or another's, and of pods that kept a claim from going.
func aboutClaims(m *manager, n *informer.News) (keys []string) {
	switch {
	case n.Type == volumes && n.Was != nil && n.Was.Text("spec", "claimRef", "uid") != n.Is.Text("spec", "claimRef", "uid"):
		keys = append(keys, n.Was.Text("spec", "claimRef", "namespace")+"/"+n.Was.Text("spec", "claimRef", "name"))
	case n.Type == pods && n.Is == nil:
		for _, name := range scheduler.Claims(n.Was) {
			if leaving(m.One(claims, n.Was.Namespace(), name)) {
				keys = append(keys, n.Was.Namespace()+"/"+name)
			}
		}
	}
	return keys
}

// aboutVolumes hears of claims that are gone.
func aboutVolumes(m *manager, n *informer.News) (keys []string) {
	if n.Type != claims || n.Is != nil {
		return nil
	}
	for _, v := range m.All(volumes, "") {
		if scheduler.IsFor(v, n.Was) {
			keys = append(keys, informer.Key(v))
		}
	}
	return keys
}

// provide binds a claim to a volume, or tells what it waits for.
func (w *work) provide(ctx context.Context, c object.Object) (time.Duration, error) {
	users := w.users(c)
	switch {
	case leaving(c) && slices.ContainsFunc(users, func(pod object.Object) bool { return pod.Text("spec", "nodeName") != "" }):
		return 0, nil
	case leaving(c):
		return 0, w.drop(ctx, claims, c, claimInUse)
	case !slices.Contains(c.List("metadata", "finalizers"), any(claimInUse)): // somebody has taken it away
		next := c.Clone()
		next.Set(append(c.List("metadata", "finalizers"), claimInUse), "metadata", "finalizers")
		_, err := w.Update(ctx, claims, next, "")
		return 0, err
	case c.Annotation(bindCompleted) != "":
		return w.keep(ctx, c)
	}
	next := c.Clone()
	if general := scheduler.DefaultClass(w.All(classes, "")); c.At("spec", "storageClassName") == nil && general != "" { // it has come after the claim
		next.Set(general, "spec", "storageClassName")
		_, err := w.Update(ctx, claims, next, "")
		return 0, err
	}
	class := w.One(classes, "", c.Text("spec", "storageClassName"))
	late := class.Text("volumeBindingMode") == "WaitForFirstConsumer" && c.Annotation(scheduler.SelectedNode) == ""
	var v object.Object
	var why object.Happening
	if name := c.Text("spec", "volumeName"); name != "" {
		v, why = w.asked(c, name)
	} else if v = scheduler.Volume(c, w.All(volumes, ""), nil, late); v == nil {
		var provisioner string
		if why, provisioner = lacks(c, class, users, late); provisioner != "" && c.Annotation("volume.kubernetes.io/storage-provisioner") == "" {
			next.Set(provisioner, "metadata", "annotations", "volume.kubernetes.io/storage-provisioner")
			next.Set(provisioner, "metadata", "annotations", "volume.beta.kubernetes.io/storage-provisioner")
			_, err := w.Update(ctx, claims, next, "")
			return 0, err
		}
	}
	if v != nil {
		return 0, w.bindClaim(ctx, c, v)
	}
	if why.Reason != "" {
		w.Tell(ctx, c, why)
	}
	return volumesEvery, nil
}

// asked gives the volume that a claim names, or why it cannot have it.
func (w *work) asked(c object.Object, name string) (v object.Object, why object.Happening) {
	v = w.One(volumes, "", name)
	if v == nil {
		return nil, why
	}
	if v.At("spec", "claimRef") != nil && !scheduler.IsFor(v, c) {
		return nil, object.Happening{Warning: true, Reason: "FailedBinding", Message: fmt.Sprintf("volume %q already bound to a different claim.", name)}
	}
	if text := scheduler.Mismatch(v, c); text != "" {
		return nil, object.Happening{Warning: true, Reason: "VolumeMismatch", Message: fmt.Sprintf("Cannot bind to requested volume %q: %s", name, text)}
	}
	return v, why
}

// keep holds a claim to the volume that it had, or tells that it has lost it.
func (w *work) keep(ctx context.Context, c object.Object) (time.Duration, error) {
	v := w.One(volumes, "", c.Text("spec", "volumeName"))
	why := object.Happening{Warning: true, Reason: "ClaimLost", Message: "Bound claim has lost its PersistentVolume. Data on the volume is lost!"}
	switch {
	case v != nil && (v.At("spec", "claimRef") == nil || scheduler.IsFor(v, c)):
		return 0, w.bindClaim(ctx, c, v)
	case c.Text("status", "phase") == "Lost":
		return volumesEvery, nil
	case v != nil:
		why.Reason, why.Message = "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly"
	}
	w.Tell(ctx, c, why)
	return 0, w.setStatus(ctx, c, object.Map{"phase": "Lost"})
}

// users are the pods with a volume of a claim.
func (w *work) users(c object.Object) []object.Object {
	return slices.DeleteFunc(w.All(pods, c.Namespace()), func(pod object.Object) bool { return !slices.Contains(scheduler.Claims(pod), c.Name()) })
}

// drivers make the volumes of provisioners that were once part of Kubernetes.
var drivers = map[string]string{
	"aws-ebs": "ebs.csi.aws.com", "gce-pd": "pd.csi.storage.gke.io", "azure-disk": "disk.csi.azure.com", "azure-file": "file.csi.azure.com",
	"cinder": "cinder.csi.openstack.org", "vsphere-volume": "csi.vsphere.vmware.com",
}

// lacks tells what a claim waits for that no volume fits, and who is to make it one.
func lacks(c, class object.Object, users []object.Object, late bool) (why object.Happening, provisioner string) {
	failed := func(format string, args ...any) (object.Happening, string) {
		return object.Happening{Warning: true, Reason: "ProvisioningFailed", Message: fmt.Sprintf(format, args...)}, ""
	}
	name := c.Text("spec", "storageClassName")
	switch {
	case name == "":
		return object.Happening{Reason: "FailedBinding", Message: "no persistent volumes available for this claim and no storage class is set"}, ""
	case class == nil:
		return failed("storageclass.storage.k8s.io %q not found", name)
	case late:
		for _, pod := range users {
			if pod.Text("spec", "nodeName") == "" {
				return object.Happening{Reason: "WaitForPodScheduled", Message: "waiting for pod " + pod.Name() + " to be scheduled"}, ""
			}
		}
		return object.Happening{Reason: "WaitForFirstConsumer", Message: "waiting for first consumer to be created before binding"}, ""
	}
	provisioner = class.Text("provisioner")
	if old, own := strings.CutPrefix(provisioner, "kubernetes.io/"); own {
		if drivers[old] == "" {
			return failed("no volume plugin matched name: %s", provisioner)
		}
		provisioner = drivers[old]
	}
	return object.Happening{Reason: "ExternalProvisioning", Message: "Waiting for a volume to be created either by the external provisioner '" + provisioner +
		"' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."}, provisioner
}

// bindClaim has a claim and a volume name each other, as far as they do not yet.
func (w *work) bindClaim(ctx context.Context, c, v object.Object) (err error) {
	if v.Text("spec", "claimRef", "uid") == "" {
		if v, err = w.Update(ctx, volumes, scheduler.Bind(v, c), ""); err != nil {
			return err
		}
	}
	if err := w.volumePhase(ctx, v, "Bound", ""); err != nil {
		return err
	}
	if c.Annotation(bindCompleted) == "" {
		next := c.Clone()
		if c.Text("spec", "volumeName") == "" {
			next.Set(v.Name(), "spec", "volumeName")
			next.Set("yes", "metadata", "annotations", scheduler.ByController)
		}
		next.Set("yes", "metadata", "annotations", bindCompleted)
		if c, err = w.Update(ctx, claims, next, ""); err != nil {
			return err
		}
	}
	if c.Text("status", "phase") == "Bound" {
		return nil
	}
	return w.writeStatus(ctx, claims, c, object.Map{"phase": "Bound", "accessModes": v.List("spec", "accessModes"), "capacity": v.Map("spec", "capacity")})
}

// expand tells that a claim has grown and its volume has not: nobody here can make it larger.
func (w *work) expand(ctx context.Context, c object.Object) (time.Duration, error) {
	wants, _ := object.ParseQuantity(c.At("spec", "resources", "requests", "storage")) // it was validated
	if has, err := object.ParseQuantity(c.At("status", "capacity", "storage")); err == nil && wants.Milli > has.Milli {
		w.Tell(ctx, c, object.Happening{Reason: "ExternalExpanding", Message: "waiting for an external controller to expand this PVC"})
	}
	return 0, nil
}

// volumePhase notes how a volume is, and why.
func (w *work) volumePhase(ctx context.Context, v object.Object, phase, why string) error {
	if v.Text("status", "phase") == phase && v.Text("status", "message") == why {
		return nil
	}
	status := object.Map{"phase": phase, "lastPhaseTransitionTime": object.Seconds(time.Now())}
	if why != "" {
		status["message"] = why
	}
	return w.writeStatus(ctx, volumes, v, status)
}

// volume says whether one is free, and what becomes of it when its claim has gone.
func (w *work) volume(ctx context.Context, v object.Object) (time.Duration, error) {
	ref, phase := object.Object(v.Map("spec", "claimRef")), v.Text("status", "phase")
	if leaving(v) && phase != "Bound" {
		return 0, w.drop(ctx, volumes, v, "kubernetes.io/pv-protection")
	}
	if ref.Text("uid") == "" {
		return 0, w.volumePhase(ctx, v, "Available", "")
	}
	// The copies may be behind: the API server has the last word.
	c, err := w.Get(ctx, claims, ref.Text("namespace"), ref.Text("name"))
	switch {
	case err != nil && !object.IsReason(err, "NotFound"):
		return 0, err
	case err == nil && c.UID() == ref.Text("uid"):
		if name := c.Text("spec", "volumeName"); name != "" && name != v.Name() { // the claim has found another
			next := v.Clone()
			next.Remove("spec", "claimRef")
			next.Remove("metadata", "annotations", scheduler.ByController)
			_, err := w.Update(ctx, volumes, next, "")
			return 0, err
		}
		if leaving(c) {
			return 0, nil
		}
		return 0, w.bindClaim(ctx, c, v)
	}
	if v.Text("spec", "persistentVolumeReclaimPolicy") != "Delete" || leaving(v) {
		if phase == "Failed" {
			return 0, nil
		}
		return 0, w.volumePhase(ctx, v, "Released", "")
	}
	why := keeps(v)
	if why == "" {
		if err := w.volumePhase(ctx, v, "Released", ""); err != nil {
			return 0, err
		}
		return 0, w.Delete(ctx, volumes, v)
	}
	if phase != "Failed" { // it is told when that is heard of
		return 0, w.volumePhase(ctx, v, "Failed", why)
	}
	w.Tell(ctx, v, object.Happening{Warning: true, Reason: "VolumeFailedDelete", Message: why})
	return volumesEvery, nil
}

// keeps tells why what a volume stands for cannot be deleted; "" if it can.
func keeps(v object.Object) string {
	path := v.Text("spec", "hostPath", "path")
	switch {
	case path == "":
		return fmt.Sprintf("error getting deleter volume plugin for volume %q: no deletable volume plugin matched", v.Name())
	case len(path) <= len("/tmp/") || !strings.HasPrefix(path, "/tmp/"):
		return "host_path deleter only supports /tmp/.+ but received provided " + path
	}
	return ""
}
