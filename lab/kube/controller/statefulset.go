package controller

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

// statefulSet keeps pods that have names of their own, NAME-0 and so on: each begins when the one
// before it is ready, and the last goes first.
func (w *work) statefulSet(ctx context.Context, set object.Object) (time.Duration, error) {
	if leaving(set) {
		return 0, nil
	}
	hash, err := w.revisionOf(ctx, set)
	if err != nil {
		return 0, err
	}
	mine, err := w.claim(ctx, set)
	if err != nil {
		return 0, err
	}
	update := set.Name() + "-" + hash
	named := map[string]object.Object{}
	var isReady, updated int64
	for _, pod := range mine {
		named[pod.Name()] = pod
		if ready(pod) {
			isReady++
		}
		if pod.Labels()[revisionHash] == update {
			updated++
		}
	}
	if err := w.keepClaims(ctx, set, mine); err != nil {
		return 0, err
	}
	if err := w.nextMember(ctx, set, named, update); err != nil {
		return 0, err
	}
	current := set.Text("status", "currentRevision")
	if updated == int64(len(mine)) || current == "" {
		current = update
	}
	return 0, w.setStatus(ctx, set, object.Map{
		"replicas": int64(len(mine)), "readyReplicas": isReady, "availableReplicas": isReady, "currentReplicas": updated, "updatedReplicas": updated,
		"currentRevision": current, "updateRevision": update, "collisionCount": int64(0), "observedGeneration": set.Int("metadata", "generation"),
	}, "replicas", "availableReplicas", "collisionCount")
}

// nextMember makes or deletes the pods whose turn it is: one, unless all may come and go at once.
func (w *work) nextMember(ctx context.Context, set object.Object, named map[string]object.Object, update string) error {
	wanted, together := int(set.Int("spec", "replicas")), set.Text("spec", "podManagementPolicy") == "Parallel"
	name := func(i int) string { return fmt.Sprintf("%s-%d", set.Name(), i) }
	wait := false
	for i := 0; i < wanted && (together || !wait); i++ {
		pod := named[name(i)]
		var err error
		switch {
		case pod == nil:
			err = w.createMember(ctx, set, name(i), i, update)
		case object.Finished(pod) && !leaving(pod):
			err = w.deleteMember(ctx, set, pod)
		case ready(pod) && !leaving(pod):
			delete(named, name(i))
			continue
		}
		if err != nil {
			return err
		}
		wait = true
	}
	if wait {
		return nil
	}
	var last object.Object // of those that are left, which are too many
	most := -1
	for one, pod := range named {
		if n, err := strconv.Atoi(strings.TrimPrefix(one, set.Name()+"-")); err == nil && n > most {
			last, most = pod, n
		}
	}
	switch {
	case leaving(last):
		return nil
	case last != nil:
		return w.deleteMember(ctx, set, last)
	}
	if set.Text("spec", "updateStrategy", "type") == "OnDelete" {
		return nil
	}
	for i := wanted - 1; i >= int(set.Int("spec", "updateStrategy", "rollingUpdate", "partition")); i-- {
		if pod := w.One(pods, set.Namespace(), name(i)); pod != nil && pod.Labels()[revisionHash] != update {
			return w.deleteMember(ctx, set, pod)
		}
	}
	return nil
}

// keepClaims says of the claims of pods whose they are: they go with their owner, or stay.
func (w *work) keepClaims(ctx context.Context, set object.Object, mine []object.Object) error {
	policy := object.Object(set.Map("spec", "persistentVolumeClaimRetentionPolicy"))
	for _, pod := range mine {
		owners := object.List{}
		if n, err := strconv.Atoi(strings.TrimPrefix(pod.Name(), set.Name()+"-")); err == nil && n >= int(set.Int("spec", "replicas")) && policy.Text("whenScaled") == "Delete" {
			owners = object.List{refer(pod)}
		} else if policy.Text("whenDeleted") == "Delete" {
			owners = object.List{refer(set)}
		}
		for _, template := range set.Items("spec", "volumeClaimTemplates") {
			claim := w.One(claims, set.Namespace(), template.Name()+"-"+pod.Name())
			if claim == nil || len(owners) == len(claim.List("metadata", "ownerReferences")) && (len(owners) == 0 || object.At(owners[0], "uid") == claim.Owner().Text("uid")) {
				continue
			}
			next := claim.Clone()
			next.Set(owners, "metadata", "ownerReferences")
			if _, err := w.Update(ctx, claims, next, ""); err != nil {
				return err
			}
		}
	}
	return nil
}

// createMember makes a pod, and the claims that it has for itself.
func (w *work) createMember(ctx context.Context, set object.Object, name string, ordinal int, update string) error {
	pod := podOf(set)
	pod.Remove("metadata", "generateName")
	pod.Set(name, "metadata", "name")
	for label, value := range map[string]string{revisionHash: update, "statefulset.kubernetes.io/pod-name": name, "apps.kubernetes.io/pod-index": fmt.Sprint(ordinal)} {
		pod.Set(value, "metadata", "labels", label)
	}
	pod.Set(name, "spec", "hostname")
	if service := set.Text("spec", "serviceName"); service != "" {
		pod.Set(service, "spec", "subdomain")
	}
	volumes := pod.List("spec", "volumes")
	for _, template := range set.Items("spec", "volumeClaimTemplates") {
		claim := template.Clone()
		of := template.Name()
		claim["kind"], claim["apiVersion"] = claims.Kind, claims.APIVersion()
		claim.Set(of+"-"+name, "metadata", "name")
		claim.Set(set.Namespace(), "metadata", "namespace")
		for label, value := range set.Map("spec", "selector", "matchLabels") {
			claim.Set(value, "metadata", "labels", label)
		}
		switch _, err := w.Create(ctx, claims, claim); {
		case err == nil:
			w.Tell(ctx, set, object.Happening{Reason: "SuccessfulCreate", Message: fmt.Sprintf("create Claim %s Pod %s in StatefulSet %s success", claim.Name(), name, set.Name())})
		case !object.IsReason(err, "AlreadyExists"):
			return err
		}
		volumes = append(volumes, object.Map{"name": of, "persistentVolumeClaim": object.Map{"claimName": of + "-" + name}})
	}
	if len(volumes) > 0 {
		pod.Set(volumes, "spec", "volumes")
	}
	_, err := w.Create(ctx, pods, pod)
	w.tellMember(ctx, set, "create", name, err)
	return err
}

func (w *work) deleteMember(ctx context.Context, set, pod object.Object) error {
	err := w.Delete(ctx, pods, pod)
	w.tellMember(ctx, set, "delete", pod.Name(), err)
	return err
}

func (w *work) tellMember(ctx context.Context, set object.Object, verb, name string, err error) {
	h := object.Happening{Reason: "Successful" + map[string]string{"create": "Create", "delete": "Delete"}[verb], Message: fmt.Sprintf("%s Pod %s in StatefulSet %s successful", verb, name, set.Name())}
	if err != nil {
		h = object.Happening{Warning: true, Reason: "Failed" + h.Reason[len("Successful"):], Message: fmt.Sprintf("%s Pod %s in StatefulSet %s failed error: %v", verb, name, set.Name(), err)}
	}
	w.Tell(ctx, set, h)
}
