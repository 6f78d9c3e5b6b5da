//go:build !unix

package main

import (
	"os/exec"
	"strconv"
)

// killTreeOnCancel makes the end of a command's context kill its descendants too, such as the program that `go run`
// has started.
func killTreeOnCancel(cmd *exec.Cmd) {
	cmd.Cancel = func() error {
		if exec.Command("taskkill", "/T", "/F", "/PID", strconv.Itoa(cmd.Process.Pid)).Run() != nil {
			return cmd.Process.Kill()
		}
		return nil
	}
}
