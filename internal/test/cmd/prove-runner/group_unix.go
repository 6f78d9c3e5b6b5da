//go:build unix

package main

import (
	"errors"
	"os/exec"
	"syscall"
	"time"
)

// runWithChildren runs a command in a process group, so that the servers and browsers of a stopped test end with it.
func runWithChildren(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = 5 * time.Second
	if err := cmd.Start(); err != nil {
		return err
	}
	err := cmd.Wait()
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // fails if nothing is left
	if errors.Is(err, exec.ErrWaitDelay) {
		return nil // the command passed, but a child still had its output open
	}
	return err
}
