package runner

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"quorumlab/internal/test/realetcd"
)

const (
	promptStart = "\x1eprompt:" // followed by the exit status, or by nothing within a command
	promptEnd   = '\x1f'
	maxOutput   = 16 << 20
)

// bashrc reports a missing program through `lab`, so that no redirection can hide it.
const bashrc = `PS1='` + promptStart + `$?` + string(promptEnd) + `' PS2='` + promptStart + string(promptEnd) + `'
set +H +o history
command_not_found_handle() { lab missing-program "$1"; return 127; }
export -f command_not_found_handle
`

// shell is an interactive bash. It has a terminal, because ls, curl and job control behave differently without one.
type shell struct {
	keyboard io.Writer
	screen   *bufio.Reader
}

// openShell creates bash with command, and starts it inside do.
func openShell(command func(string, ...string) *exec.Cmd, do func(func() error) error, environment ...string) (*shell, error) {
	master, terminal, err := openTerminal()
	if err = cmp.Or(err, os.WriteFile("/etc/bashrc", []byte(bashrc), 0o644)); err != nil {
		return nil, err
	}
	defer terminal.Close()
	cmd := command("bash", "--noediting", "--rcfile", "/etc/bashrc", "-i")
	cmd.Env = append(environment, "PATH="+searchPath, "USER=learner", "LANG=C.UTF-8", "TERM=dumb")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := do(cmd.Start); err != nil {
		return nil, err
	}
	s := &shell{master, bufio.NewReader(io.LimitReader(master, maxOutput))}
	_, err = s.awaitPrompt()
	return s, err
}

// openTerminal returns a pseudo-terminal without echo, carriage returns or a limit on the length of a line.
func openTerminal() (master, terminal *os.File, err error) {
	master, err = os.OpenFile("/dev/pts/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		return nil, nil, err
	}
	fd := int(master.Fd())
	modes, err := unix.IoctlGetTermios(fd, unix.TCGETS)
	if err != nil {
		return nil, nil, err
	}
	modes.Lflag &^= unix.ECHO | unix.ICANON
	modes.Oflag &^= unix.OPOST
	err = cmp.Or(unix.IoctlSetTermios(fd, unix.TCSETS, modes), unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	if err != nil {
		return nil, nil, err
	}
	terminal, err = os.OpenFile("/dev/pts/0", os.O_RDWR|unix.O_NOCTTY, 0) // the first of this sandbox's devpts
	return master, terminal, err
}

// enter types a line and waits for the next prompt.
func (s *shell) enter(line string) (realetcd.Reply, error) {
	if _, err := fmt.Fprintln(s.keyboard, line); err != nil {
		return realetcd.Reply{}, err
	}
	return s.awaitPrompt()
}

func (s *shell) awaitPrompt() (realetcd.Reply, error) {
	var output strings.Builder
	for {
		part, err := s.screen.ReadString(promptEnd)
		if err == io.EOF {
			return realetcd.Reply{}, fmt.Errorf("the script printed more than %d MiB", maxOutput>>20)
		} else if err != nil {
			return realetcd.Reply{}, fmt.Errorf("the shell exited: %s", part)
		}
		text, status, found := strings.Cut(part, promptStart)
		output.WriteString(text)
		if found {
			exit, err := strconv.Atoi(status[:len(status)-1])
			return realetcd.Reply{Output: output.String(), Exit: exit, Incomplete: err != nil}, nil
		}
	}
}
