package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"

	"quorumlab/lab/event"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// This file has --strict, for `quorumlab play` and `quorumlab up`.

const strictUsage = "exit with status 1 if a command of the script fails, or if the script does not finish"

// cleanupTime is how long the command of `up` may take to exit after its script has failed.
const cleanupTime = 5 * time.Second

func scriptName(args []string) string {
	if len(args) == 0 || args[0] == "-" {
		return "standard input"
	}
	return args[0]
}

// followTest passes the events of the script's terminal to the test, if there is one.
func (p *playing) followTest(options *play.Options) {
	if p.test == nil {
		return
	}
	kinds := judge.Types(event.Prompt, event.Command, event.Read, event.Exit, event.Strict)
	next := options.Host.OnEvent
	options.Host.OnEvent = func(line []byte) {
		if next != nil {
			next(line)
		}
		if !judge.Is(line, kinds) {
			return
		}
		if e, err := event.Decode(line); err == nil && e.Session == 1 {
			p.test.See(&e)
		}
	}
}

// testScript types the lines until one fails.
func (p *playing) testScript(player *play.Player, script io.Reader) error {
	if err := player.Strict(); err != nil {
		return err
	}
	p.prompt(player)
	err := p.test.Run(script, func(line string) error {
		defer p.prompt(player)
		return player.Line(p.fill(line))
	})
	if stuck, ok := errors.AsType[*play.Stuck](err); ok {
		return p.test.Result(fmt.Sprintf("within %s of simulated time (--patience)", stuck.Patience))
	} else if err != nil {
		return err
	}
	return p.test.Result("before the script ended")
}

// strictResult combines the end of the command with that of the script. A command that failed by itself keeps its
// status, because it is usually the reason that the script did not finish.
func (r *upRun) strictResult(command error) error {
	if r.test == nil {
		return command
	}
	when := "before the session ended"
	if len(r.command) > 0 {
		when = "before " + r.command[0] + " exited"
	}
	script := r.test.Result(when)
	if command == nil {
		if script == nil && r.session.Unnoticed() {
			r.warn("no client got a response after the script's first fault")
		}
		return script
	}
	if script != nil {
		fmt.Fprintln(r.errs, "quorumlab:", script)
	}
	return command
}

// stopCommand asks a command to exit while the cluster still runs, and then kills what is left of it.
func stopCommand(child *exec.Cmd, exited <-chan error, signals <-chan os.Signal) {
	if signalTree(child, syscall.SIGTERM) == nil {
		select {
		case <-exited:
			_ = child.Cancel() // it fails if no process is left
			return
		case <-signals:
		case <-time.After(cleanupTime):
		}
	}
	_ = child.Cancel()
	<-exited
}
