package lab

import (
	"context"
	"errors"

	"quorumlab/lab/event"
	"quorumlab/lab/internal/workload"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/labctl"
	"quorumlab/lab/shell"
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
	run := labctl.Command(authoredFaults{c.w, p.Author()})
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
	go workload.Run(kubeconfig.Keep(dial), w.Emit)
	return nil
}
