package scriptrun

import (
	"quorumlab/lab/event"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// followExit notes an `exit` in the outermost shell. The lab's terminal stays open after it, so a guard such as
// `check || exit 1` would otherwise stop nothing.
func (p *Session) followExit(options *play.Options) {
	kinds, next := judge.Types(event.Exit), options.Host.OnEvent
	options.Host.OnEvent = func(line []byte) {
		next(line)
		if !judge.Is(line, kinds) {
			return
		}
		if e, err := event.Decode(line); err == nil && e.Session == 1 && e.What == "logout" {
			p.exitStatus = &e.Code
		}
	}
}
