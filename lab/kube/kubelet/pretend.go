package kubelet

import (
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/machine/shell"
)

// pretended is the program of a container that the API server wants: there is nothing in its
// image. It goes on until it is stopped, unless its command is one of those that end by
// themselves, as people use them to try things out.
type pretended struct {
	once  sync.Once
	deaf  bool // it does not hear SIGTERM: a shell's sleep as the first process of a container
	ended func(exit int)
}

// leaves is how long a server needs to end when it is asked.
const leaves = time.Second

// shells are images that run a shell, which ends at once where there is no terminal.
var shells = []string{"busybox", "alpine", "ubuntu", "debian", "bash", "hello-world"}

// pretend starts the program of a container.
func pretend(c *container, ended func(exit int)) shell.Program {
	p := &pretended{ended: ended}
	args := append(append([]string(nil), c.Command...), c.Args...)
	lasts, exit := time.Duration(0), 0
	ends := false
	if len(args) == 0 {
		image, _, _ := strings.Cut(path.Base(c.Image), ":")
		for _, one := range shells {
			ends = ends || one == image
		}
	} else {
		lasts, exit, ends = p.play(c, args)
	}
	if ends {
		time.AfterFunc(max(lasts, 10*time.Millisecond), func() { p.end(exit) })
	}
	return p
}

// play gives how long a command takes and what it ends with; ends is false if it does not.
func (p *pretended) play(c *container, args []string) (lasts time.Duration, exit int, ends bool) {
	switch name := path.Base(args[0]); name {
	case "sleep":
		p.deaf = true
		if len(args) < 2 {
			return 0, 1, true
		}
		d, ok := seconds(args[1])
		return d, 0, ok
	case "sh", "bash", "ash":
		if len(args) > 2 && strings.HasSuffix(args[1], "c") {
			return p.script(c, args[2])
		}
		return 0, 0, true
	case "echo":
		c.print(strings.Join(args[1:], " "))
		return 0, 0, true
	case "date":
		c.print(time.Now().UTC().Format("Mon Jan _2 15:04:05 UTC 2006"))
		return 0, 0, true
	case "-v": // kubeadm's health check asks the pause image for its version
		return 0, 0, strings.Contains(c.Image, "/pause:")
	case "false":
		return 0, 1, true
	case "exit":
		if len(args) > 1 {
			exit, _ = strconv.Atoi(args[1]) // what is no number is 0
		}
		return 0, exit, true
	case "true", "ls", "env", "pwd", "cat", "uname", "hostname", "id", "printf", "test", "touch", "wget", "curl", "nslookup":
		return 0, 0, true
	}
	return 0, 0, false
}

// script plays the commands of a line one after the other; loops go on for ever.
func (p *pretended) script(c *container, text string) (lasts time.Duration, exit int, ends bool) {
	for _, one := range strings.FieldsFunc(text, func(r rune) bool { return r == ';' || r == '&' || r == '\n' }) {
		words := strings.Fields(one)
		if len(words) == 0 {
			continue
		}
		for i := range words {
			words[i] = strings.Trim(words[i], `"'`)
		}
		d, code, over := p.play(c, words)
		lasts, exit = lasts+d, code
		if !over || words[0] == "while" {
			p.deaf = true
			return 0, 0, false
		}
		if words[0] == "exit" {
			break
		}
	}
	return lasts, exit, true
}

// seconds reads what sleep takes.
func seconds(text string) (time.Duration, bool) {
	if n, err := strconv.ParseFloat(text, 64); err == nil && n < 1e9 {
		return time.Duration(n * float64(time.Second)), true
	}
	d, err := time.ParseDuration(text)
	return d, err == nil // infinity does not end
}

func (p *pretended) end(exit int) { p.once.Do(func() { p.ended(exit) }) }

// Stop implements shell.Program.
func (p *pretended) Stop() {
	if !p.deaf {
		time.AfterFunc(leaves, func() { p.end(0) })
	}
}

// Kill implements shell.Program.
func (p *pretended) Kill() { go p.end(shell.ExitKilled) }

// Ready implements shell.Program.
func (p *pretended) Ready() bool { return true }

// Healthy implements shell.Program.
func (p *pretended) Healthy(string) bool { return true }
