package cli

import (
	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// followExit notes an `exit` in the outermost shell. The lab's terminal stays open after it, so a guard such as
// `check || exit 1` would otherwise stop nothing.
func (p *ScriptSession) followExit(options *engine.PlayOptions) {
	kinds, next := engine.EventTypes(event.Exit), options.Host.OnEvent
	options.Host.OnEvent = func(line []byte) {
		next(line)
		if !engine.IsEvent(line, kinds) {
			return
		}
		if e, err := event.Decode(line); err == nil && e.Session == 1 && e.What == "logout" {
			p.exitStatus = &e.Code
		}
	}
}
