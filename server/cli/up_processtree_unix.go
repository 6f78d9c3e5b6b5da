//go:build unix

package cli

import (
	"os"
	"os/exec"
	"syscall"
)

// killTreeOnCancel makes the end of a command's context kill its descendants too, such as the program that `go run`
// has started. The command then gets no signals from the terminal, and cannot read from it.
func killTreeOnCancel(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}

// signalTree signals a command, and after killTreeOnCancel its descendants too.
func signalTree(cmd *exec.Cmd, signal os.Signal) error {
	if number, ok := signal.(syscall.Signal); ok && cmd.SysProcAttr != nil {
		return syscall.Kill(-cmd.Process.Pid, number)
	}
	return cmd.Process.Signal(signal)
}
