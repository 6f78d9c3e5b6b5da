package engine

import "syscall"

// childAttributes keep the terminal's Ctrl+C away from a child, because the parent decides when a simulation ends. A
// child exits when its input closes, and Pdeathsig covers one that is stuck in a loop.
func childAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}
