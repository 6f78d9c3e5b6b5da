package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// TestUpOnATerminal is the process that startUpOnATerminal starts.
func TestUpOnATerminal(t *testing.T) {
	if os.Getenv("UP_TEST_TERMINAL") == "" {
		return
	}
	cmd := root()
	cmd.SetArgs(withLab(t, "up", "--members", "1"))
	if err := cmd.ExecuteContext(t.Context()); err != nil {
		t.Fatal(err)
	}
	fmt.Println("up has stopped")
}

// pty is the keyboard and screen of a pseudo-terminal.
type pty struct {
	t            *testing.T
	master, port *os.File
	unread       string
}

func startUpOnATerminal(t *testing.T) *pty {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	must(err)
	p := &pty{t: t, master: os.NewFile(uintptr(fd), "ptmx")}
	t.Cleanup(func() { p.master.Close() })
	must(unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetUint32(fd, unix.TIOCGPTN)
	must(err)
	p.port, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	t.Cleanup(func() { p.port.Close() })

	self, err := os.Executable()
	must(err)
	up := exec.CommandContext(t.Context(), self, "-test.run=^TestUpOnATerminal$")
	up.Env = append(os.Environ(), "UP_TEST_TERMINAL=1")
	up.Stdin, up.Stdout, up.Stderr = p.port, p.port, p.port
	up.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	must(up.Start())
	t.Cleanup(func() { _ = up.Wait() }) // the end of the test kills it
	p.press("", "stops the cluster.\r\n$ ")
	return p
}

// press types keys, and returns what the screen shows until a text appears.
func (p *pty) press(keys, until string) string {
	p.t.Helper()
	_, _ = p.master.WriteString(keys)
	_ = p.master.SetReadDeadline(time.Now().Add(5 * time.Minute)) // the first start compiles the lab
	for buffer := make([]byte, 4096); ; {
		if before, after, found := strings.Cut(p.unread, until); found {
			p.unread = after
			return before
		}
		n, err := p.master.Read(buffer)
		if p.unread += string(buffer[:n]); err != nil {
			p.t.Fatalf("after %q, expected %q, but the screen shows %q: %v", keys, until, p.unread, err)
		}
	}
}

func (p *pty) echoes() bool {
	state, err := unix.IoctlGetTermios(int(p.port.Fd()), unix.TCGETS)
	if err != nil {
		p.t.Fatal(err)
	}
	return state.Lflag&unix.ECHO != 0
}

// askForAPassword returns when the terminal has stopped echoing, which follows the prompt.
func (p *pty) askForAPassword() {
	p.t.Helper()
	p.press("etcdctl user add x\n", "Password of x: ")
	for deadline := time.Now().Add(time.Minute); p.echoes(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			p.t.Fatal("the password would be shown")
		}
	}
}

func TestUpTerminal(t *testing.T) {
	needSite(t)
	const ctrlC, ctrlD, prompt, stopped = "\x03", "\x04", "\n$ ", "up has stopped"
	for name, test := range map[string]func(*pty){
		"Ctrl+D stops after an interrupted password prompt": func(p *pty) {
			p.askForAPassword()
			if p.press(ctrlC, prompt); !p.echoes() {
				p.t.Error("echo is still off")
			}
			p.press(ctrlD, stopped)
		},
		"Ctrl+C interrupts a command, and stops at the prompt": func(p *pty) {
			p.press("echo $((6*7)); sleep 1000\n", "42")
			p.press(ctrlC, prompt)
			p.press("echo status $?\n", "status 130\r"+prompt)
			p.press(ctrlC, stopped)
		},
		"exit leaves an inner shell, and then stops": func(p *pty) {
			p.press("bash\n", prompt)
			p.press("exit\n", prompt)
			p.askForAPassword()
			if screen := p.press("secret\nsecret\n", "User x created\r"+prompt); strings.Contains(screen, "secret") {
				p.t.Errorf("the screen shows %q", screen)
			}
			if screen := p.press("exit\n", stopped); strings.Contains(screen, "$ ") {
				p.t.Errorf("a prompt follows the last command: %q", screen)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := startUpOnATerminal(t)
			if test(p); !p.echoes() {
				t.Error("up has left echo off")
			}
		})
	}
}
