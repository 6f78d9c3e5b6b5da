package cluster

import (
	"context"
	"errors"
	"fmt"

	"quorumlab/lab/cluster/labctl"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/observe/condition"
)

// LabFilter replaces parts of the `lab` command. Each method receives the unfiltered implementation.
type LabFilter interface {
	Run(p *shell.Process, unfiltered shell.Command) int
	Complete(words []string, word string, unfiltered shell.Completer) []string
}

// labCommand is the `lab` command behind [World.LabFilter].
type labCommand struct{ w *World }

func (c labCommand) run(p *shell.Process) int {
	c.w.letTickEnd()
	run := labctl.Command(c.w.faultsFor(p))
	if c.w.LabFilter != nil {
		return c.w.LabFilter.Run(p, run)
	}
	return run(p)
}

func (c labCommand) Complete(words []string, word string) []string {
	if c.w.LabFilter != nil {
		return c.w.LabFilter.Complete(words, word, labctl.Completer(authoredFaults{World: c.w}))
	}
	return labctl.Completer(authoredFaults{World: c.w}).Complete(words, word)
}

// ConcealFaults limits what the learner's `lab` commands show to what real tools would, or lifts that limit. Unlike an
// incident's [LabFilter], it leaves every command available, because exam tasks are repaired with them.
func (w *World) ConcealFaults(on bool) { w.concealed.Store(on) }

// Concealed tells labctl whether to hide faults. The exercise's own scripts, which have no author, see everything.
func (a authoredFaults) Concealed() bool { return a.concealed.Load() && a.by != shell.Author{} }

// Until refuses a condition whose truth would reveal what is concealed.
func (a authoredFaults) Until(ctx context.Context, source string) (seen string, err error) {
	if a.Concealed() {
		goal, err := condition.CompileGoal(source)
		if err != nil {
			return "", err
		}
		if word := goal.Revealing(); word != "" {
			return "", fmt.Errorf("%q is not available in an exam, because no real tool shows it", word)
		}
	}
	return a.World.Until(ctx, source)
}

// Reboot reboots a machine of the topology, as its reboot command does, or boots it if it is off. It ignores other names.
func (w *World) Reboot(name string) {
	if m := w.fleet.Named(name); m != nil && m.Powered() {
		w.fleet.Record.Add(shell.Author{Lab: true}, name, event.ChangedPower, "")
		m.Power(true)
	} else if m != nil {
		m.Boot()
	}
}

// StartWorkload starts an application on the first worker that writes through the Kubernetes API once per second. It
// keeps its own copy of the administrator's kubeconfig.
func (w *World) StartWorkload() error {
	admin, worker := w.fleet.Named(w.config.FirstControlPlane()), w.fleet.Named("node01")
	if admin == nil || worker == nil {
		return errors.New("the workload needs a control plane node and a worker")
	}
	text, err := admin.Files().ReadFile("/etc/kubernetes/admin.conf")
	if err != nil {
		return err
	}
	config, err := kubeconfig.Parse(text)
	if err != nil {
		return err
	}
	target, err := config.Context("", admin.Files().ReadFile)
	if err != nil {
		return err
	}
	dial := func(ctx context.Context) (*rest.Conn, error) { return target.Dial(ctx, worker.Host) }
	go runWorkload(kubeconfig.Keep(dial), w.Emit)
	return nil
}
