package author

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// Run collects the events of a recording.
type Run struct{ events [][]byte }

// chatter is most of a run's events. Neither goals nor scripts depend on it.
var chatter = engine.EventTypes(event.Send, event.Deliver, event.Drop, event.Resend, event.Log, event.Scrape, event.Why)

// See takes the next event.
func (r *Run) See(line []byte) {
	if !engine.IsEvent(line, chatter) {
		r.events = append(r.events, slices.Clone(line))
	}
}

// each decodes the events up to an instant.
func (r *Run) each(untilMicros int64, see func(*event.Event)) {
	for _, line := range r.events {
		if e, err := event.Decode(line); err == nil && e.T <= untilMicros {
			see(&e)
		}
	}
}

// place is where a terminal's shell is. A cluster without a topology has no host.
type place struct{ host, dir string }

// command is one typed command or one click in the diagram.
type command struct {
	text          string // with aliases expanded
	at, after     place
	began, ended  int64
	code          int
	stopped       bool // by Ctrl+C, or by the end of the run
	input, output string
	faults        []string // as arguments of lab, with members instead of roles
	breaks        bool     // it injected a fault, changed a machine or destroyed data
	editing       *event.Event
	lost          string // what the run does not have of it
}

// reaction is a change of the cluster that the next command may depend on.
type reaction struct {
	micros int64
	what   string
}

// history is what the author did in a run, in all terminals.
type history struct {
	home          place
	setup, repair []*command
	readyMicros   int64
	markMicros    int64
	reactions     []reaction

	all    []*command
	places map[int]place    // by terminal
	latest map[int]*command // by terminal, until its next prompt
	mark   *command
}

const (
	forever        = int64(1) << 62
	maxOutputBytes = 64 << 10
)

var (
	shellPrompt = regexp.MustCompile(`^(?:([^:]+):.*)?[#$] $`)
	markCommand = regexp.MustCompile(`(?:&&|;)?\s*\blab\s+mark\b\s*(?:&&|;)?`)
)

func (r *Run) history() (*history, error) {
	h := &history{places: map[int]place{}, latest: map[int]*command{}}
	r.each(forever, h.see)
	at := slices.Index(h.all, h.mark)
	if at < 0 {
		return nil, errors.New("the run has no mark; break the cluster, run `lab mark`, repair it, and save the run again")
	}
	halves := markCommand.Split(h.mark.text, 2)
	if len(halves) < 2 || parse(halves[0]) == nil || parse(halves[1]) == nil {
		return nil, errors.New("`lab mark` ran inside another command or a script; type it on a line of its own")
	}
	before, after := *h.mark, *h.mark
	before.text, before.ended, before.code, before.stopped = strings.TrimSpace(halves[0]), h.markMicros, 0, false
	after.text, after.began = strings.TrimSpace(halves[1]), h.markMicros
	h.setup, h.repair = append(h.all[:at:at], &before), append([]*command{&after}, h.all[at+1:]...)
	return h, nil
}

func (h *history) see(e *event.Event) {
	h.seeEffect(e)
	c := h.latest[e.Session]
	switch {
	case e.Type == event.Ready:
		h.readyMicros = e.T
	case e.Type == event.Prompt:
		h.seePrompt(e)
	case e.Type == event.Echo && strings.HasPrefix(e.Text, "lab "):
		h.all = append(h.all, &command{text: e.Text, began: e.T, ended: e.T})
	case e.Type == event.Command:
		at := h.places[e.Session]
		c = &command{text: e.Text, at: at, after: at, began: e.T, ended: forever, stopped: true}
		if e.Value != "" {
			c.text = e.Value
		}
		h.all, h.latest[e.Session] = append(h.all, c), c
	case c == nil:
	case e.Type == event.Mark:
		h.mark, h.markMicros = c, e.T
	case e.Type == event.Exit:
		c.ended, c.code, c.stopped = e.T, e.Code, c.stopped && strings.HasSuffix(c.output, "^C\n")
	case e.Type == event.Output && e.N > 0:
		c.output += e.Text
		c.output = c.output[max(0, len(c.output)-maxOutputBytes):]
	case e.Type == event.Stdin:
		c.input += e.Text + "\n"
	case e.Type == event.Typing && e.What == "hidden":
		c.lost = "the password that you typed; pass it as an argument"
	case e.Type == event.Edit:
		c.seeEdit(e)
	}
}

func (h *history) seePrompt(e *event.Event) {
	match := shellPrompt.FindStringSubmatch(e.Text)
	if match == nil {
		return
	}
	at := place{match[1], e.Cwd}
	if len(h.places) == 0 {
		h.home = at
	}
	h.places[e.Session] = at
	if c := h.latest[e.Session]; c != nil && c.at.host == at.host {
		c.after = at
	}
	delete(h.latest, e.Session)
}

// seeEffect attributes a change to the latest command, because not every event names its terminal.
func (h *history) seeEffect(e *event.Event) {
	if len(h.all) == 0 {
		return
	}
	c := h.all[len(h.all)-1]
	react := func(what ...any) { h.reactions = append(h.reactions, reaction{e.T, fmt.Sprintln(what...)}) }
	switch e.Type {
	case event.Fault:
		c.faults, c.breaks = append(c.faults, e.Text), true
	case event.Change:
		c.breaks = true
	case event.KV:
		for _, op := range e.Ops {
			managed := h.home.host != "" && (strings.HasPrefix(op.Key, registry) || op.Key == compactionKey)
			if e.T <= c.ended && (op.Op == "delete" || op.Version > 1 && !managed) {
				c.breaks = true
			}
			if !managed && e.T > c.ended+second {
				react(op.Op, op.Key)
			}
		}
	case event.Member, event.Role, event.Leader, event.Machine, event.Process, event.API, event.Alarm, event.Object:
		react(e.Type, e.Member, e.What, e.Key, e.State, e.Role, e.Peer, e.N)
	}
}

const second = 1_000_000

// wait returns how many seconds of a pause the cluster needed, as opposed to the author. Changes that repeat, as in a
// crash loop, count once.
func (h *history) wait(fromMicros, toMicros int64) int {
	last, seen := fromMicros, map[string]bool{}
	for _, r := range h.reactions {
		if r.micros > fromMicros && r.micros <= toMicros && !seen[r.what] {
			last, seen[r.what] = r.micros, true
		}
	}
	if last == fromMicros {
		return 0
	}
	// Another seed may take longer, and etcd changes its members only after 5 seconds of stable connections.
	return int((min(last+5*second, toMicros) - fromMicros + second/2) / second)
}
