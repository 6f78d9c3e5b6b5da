package cli

import (
	"errors"
	"fmt"
	"io"

	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// followTest passes the events of the script's terminal to the test, if there is one.
func (p *ScriptSession) followTest(options *engine.PlayOptions) {
	if p.Test == nil {
		return
	}
	kinds := engine.EventTypes(event.Prompt, event.Command, event.Read, event.Exit, event.Strict)
	next := options.Host.OnEvent
	options.Host.OnEvent = func(line []byte) {
		if next != nil {
			next(line)
		}
		if !engine.IsEvent(line, kinds) {
			return
		}
		if e, err := event.Decode(line); err == nil && e.Session == 1 {
			p.Test.See(&e)
		}
	}
}

// testScript types the lines until one fails.
func (p *ScriptSession) testScript(player *engine.Player, script io.Reader) error {
	if err := player.Strict(); err != nil {
		return err
	}
	p.prompt(player)
	err := p.Test.Run(script, func(line string) error {
		defer p.prompt(player)
		return player.Line(p.fill(line))
	})
	if stuck, ok := errors.AsType[*engine.Stuck](err); ok {
		return p.Test.Result(fmt.Sprintf("within %s of simulated time (--patience)", stuck.Patience))
	} else if err != nil {
		return err
	}
	return p.Test.Result("before the script ended")
}
