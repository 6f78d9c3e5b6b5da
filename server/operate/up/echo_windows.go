package up

import (
	"os"

	"golang.org/x/sys/windows"
)

// setEcho sets whether a console shows what is typed.
func setEcho(tty *os.File, on bool) error {
	var mode uint32
	if err := windows.GetConsoleMode(windows.Handle(tty.Fd()), &mode); err != nil {
		return err
	}
	if mode &^= windows.ENABLE_ECHO_INPUT; on {
		mode |= windows.ENABLE_ECHO_INPUT
	}
	return windows.SetConsoleMode(windows.Handle(tty.Fd()), mode)
}
