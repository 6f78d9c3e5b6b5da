package cli

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"

	"quorumlab/server/operate/up"
)

// cleanupTime is how long the command of `up` may take to exit after its script has failed.
const cleanupTime = 5 * time.Second

// result combines the end of the command with that of the script, and with the warnings. A command that failed by
// itself keeps its status, because it is usually the reason that the script did not finish.
func (r *upRun) result(command error) error {
	var script error
	if r.test != nil {
		when := "before the session ended"
		if len(r.command) > 0 {
			when = "before " + r.command[0] + " exited"
		}
		script = r.test.Result(when)
	}
	if command != nil && script != nil {
		fmt.Fprintln(r.errs, "quorumlab:", script)
	}
	if err := cmp.Or(command, script); err != nil {
		return err
	}
	if r.script != "" && r.session.Unnoticed() {
		r.warn(up.WarnUnnoticedFault, "no client got a response after the script's first fault")
	}
	return r.warnings.err()
}

// stopCommand asks a command to exit while the cluster still runs, and then kills what is left of it.
func stopCommand(child *exec.Cmd, exited <-chan error, signals <-chan os.Signal) {
	if signalTree(child, syscall.SIGTERM) == nil {
		select {
		case <-exited:
			_ = child.Cancel() // it fails if no process is left
			return
		case <-signals:
		case <-time.After(cleanupTime):
		}
	}
	_ = child.Cancel()
	<-exited
}
