//go:build unix

package up

import (
	"os"

	"golang.org/x/sys/unix"
)

// setEcho sets whether a terminal shows what is typed. term.ReadPassword cannot serve, because it keeps reading after
// Ctrl+C, and ignores Ctrl+D.
func setEcho(tty *os.File, on bool) error {
	state, err := unix.IoctlGetTermios(int(tty.Fd()), getTermios)
	if err != nil {
		return err
	}
	if state.Lflag &^= unix.ECHO; on {
		state.Lflag |= unix.ECHO
	}
	return unix.IoctlSetTermios(int(tty.Fd()), setTermios, state)
}
