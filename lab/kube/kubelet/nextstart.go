package kubelet

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine/shell"
)

// This file tells the grader what the kubelet would start next. Nothing here changes the machine.

// Rehearse reads the settings of a kubelet that starts with some arguments, and returns its kubeconfig, if any.
func (k *Kubelet) Rehearse(args []string) (kubeconfig string, err error) {
	s, err := k.readSettings(args, func(string) {})
	k.mu.Lock()
	defer k.mu.Unlock()
	if err == nil && len(k.queue) > 0 && path.Clean(s.StaticPodPath) != path.Clean(k.folder) {
		err = fmt.Errorf("with its present %s, it would not run the static Pods in %s", configFile, k.folder)
	}
	return s.kubeconfig, err
}

// HasStaticPod reports whether a manifest has a container with a name.
func (k *Kubelet) HasStaticPod(container string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.wanted(container) != nil
}

// wanted returns the first static Pod that has a container, or nil; mu is held.
func (k *Kubelet) wanted(container string) *manifest.Pod {
	for _, want := range k.queue {
		if slices.ContainsFunc(want.Spec.Containers, func(c *manifest.Container) bool { return c.Name == container }) {
			return want
		}
	}
	return nil
}

// NextStart returns the process that the container of a static Pod would run at its next start, or why it would not.
func (k *Kubelet) NextStart(container string) (shell.ProgramStart, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	want := k.wanted(container)
	if want == nil {
		return shell.ProgramStart{}, fmt.Errorf("%s has no valid manifest for it", Manifests)
	}
	if err := k.manifestProblem(want); err != nil {
		return shell.ProgramStart{}, err
	}
	i := slices.IndexFunc(k.pods, func(p *pod) bool { return p.UID == want.UID })
	if i < 0 || k.pods[i].workload == nil {
		return shell.ProgramStart{}, errors.New("the kubelet has not started it yet")
	}
	w := k.pods[i].workload
	if w.problem != nil {
		return shell.ProgramStart{}, w.problem
	}
	given := w.container(container)
	if reason, _ := unavailable(given.Text("image")); reason != "" {
		return shell.ProgramStart{}, fmt.Errorf("%s: %s", reason, given.Text("image"))
	}
	s := w.process(given, path.Join(k.pods[i].own(), container, "next", "rootfs"))
	s.Image = given.Text("image")
	return s, nil
}

// manifestProblem returns why a kubelet that reads all files afresh may not run a Pod that this one runs; mu is held.
func (k *Kubelet) manifestProblem(want *manifest.Pod) error {
	for _, name := range slices.Sorted(maps.Keys(k.read)) {
		file, s := path.Join(k.folder, name), k.read[name]
		switch {
		case s.pod == nil || s.pod.Metadata != want.Metadata:
		case s.error != "":
			return fmt.Errorf("%s is invalid", file)
		case !bytes.Equal(s.pod.Text, want.Text):
			return fmt.Errorf("the same Pod is defined differently in %s", file)
		}
	}
	return nil
}
