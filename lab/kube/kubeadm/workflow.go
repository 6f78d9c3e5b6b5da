package kubeadm

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
)

// phase is a step of init, join, reset or upgrade. Its name includes that of its parent, as in "certs/ca".
type phase struct {
	name string
	run  func() error
}

// hiddenEtcdPhase is a phase of join that the help omits. The name is still valid, but the phase never runs.
const hiddenEtcdPhase = "control-plane-join/etcd"

// runPhases runs a workflow in order: the one phase that the command names, or else all that are not skipped.
func (t *tool) runPhases(all []phase) error {
	workflow, chosen, _ := strings.Cut(t.path, " phase ")
	chosen = strings.ReplaceAll(strings.TrimSuffix(chosen, " all"), " ", "/")
	skipped := t.list("skip-phases")
	for _, name := range skipped {
		if workflow == "join" && name == hiddenEtcdPhase {
			t.Notice("skipping " + name + " has no effect since kubeadm 1.33; the phase etcd-join adds the member")
			continue
		}
		path := workflow + " phase " + strings.ReplaceAll(name, "/", " ")
		if !slices.ContainsFunc(all, func(p phase) bool { return p.name == name }) &&
			!slices.ContainsFunc(helpPages(), func(page *helpPage) bool { return page.path == path }) {
			return fmt.Errorf("invalid phase name: %s", name)
		}
	}
	ran := false
	for _, p := range all {
		includes := func(name string) bool { return strings.HasPrefix(p.name+"/", name+"/") }
		if chosen != "" && !includes(chosen) {
			continue
		}
		if ran = true; slices.ContainsFunc(skipped, includes) {
			continue
		}
		if err := p.run(); err != nil {
			return fmt.Errorf("error execution phase %s: %w", p.name, err)
		}
	}
	if !ran {
		return fmt.Errorf("the lab does not simulate the phase %s", chosen)
	}
	return nil
}

// isWholeWorkflow is false for a command that runs one phase.
func (t *tool) isWholeWorkflow() bool { return !strings.Contains(t.path, " phase ") }

// unlessDryRun makes phases only announce themselves under --dry-run.
func (t *tool) unlessDryRun(all ...phase) []phase {
	for i, p := range all {
		if t.yes("dry-run") {
			all[i].run = t.saying("[dryrun] Would run the phase %s", p.name)
		}
	}
	return all
}

// saying returns a phase that only prints a line.
func (t *tool) saying(format string, args ...any) func() error {
	return func() error {
		t.say(format, args...)
		return nil
	}
}

// configFields are the fields of a workflow's configuration that stand for flags.
var configFields = map[string]string{
	"certificateRenewal": "certificate-renewal", "certificatesDir": "cert-dir", "cleanupTmpDir": "cleanup-tmp-dir",
	"contextLines": "context-lines", "dryRun": "dry-run", "etcdUpgrade": "etcd-upgrade", "force": "force",
	"forceUpgrade": "force", "printConfig": "print-config", "skipPhases": "skip-phases",
}

// configure makes the fields of a configuration the defaults of their flags.
func (t *tool) configure(options object.Object) {
	t.configured = map[string]string{}
	for field, flag := range configFields {
		if options.List(field) != nil {
			t.configured[flag] = strings.Join(listed(options, field), ",")
		} else if value := options[field]; value != nil {
			t.configured[flag] = fmt.Sprint(value)
		}
	}
}

// configOfKind returns one document of --config, which is empty without that flag.
func (t *tool) configOfKind(kind string) (object.Object, error) {
	file := t.text("config")
	if err := t.unmixed(); err != nil || file == "" {
		return nil, err
	}
	text, err := t.read(file)
	if err != nil {
		return nil, fmt.Errorf("unable to read config from %q : %w", file, err)
	}
	all, err := t.configuration(text, false)
	if err == nil && all[kind] == nil {
		err = fmt.Errorf("no %s found in the supplied config", kind)
	}
	return all[kind], err
}
