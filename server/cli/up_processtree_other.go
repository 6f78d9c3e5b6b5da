//go:build !unix

package cli

import (
	"os"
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

// signalTree signals a command. Windows can only kill one, so other signals return an error.
func signalTree(cmd *exec.Cmd, signal os.Signal) error { return cmd.Process.Signal(signal) }
