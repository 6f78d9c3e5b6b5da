package workshop

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

const (
	// maxExperienceBytes bounds the output that one replay keeps for a comparison.
	maxExperienceBytes = 8 << 20
	commandBytes       = 100 // what a command counts in addition to its text
	// endSlackMicros is how close to the end of the shorter replay a command may be missing or unfinished in it.
	endSlackMicros = 1_000_000
)

// Experience is what a learner met and saw in one replay. A changed check shifts the timing of a simulation, so the
// same inputs do not guarantee the same experience. The zero value is empty.
type Experience struct {
	Commands    []*ExperiencedCommand `json:"commands"`
	Answers     map[int64][]byte      `json:"answers,omitempty"` // what a real client received, by connection
	EndMicros   int64                 `json:"endMicros"`
	ReadyMicros int64                 `json:"readyMicros,omitempty"` // when the learner got the first prompt
	Cut         bool                  `json:"cut,omitempty"`         // there was more output than can be compared

	leader  string
	members map[string]string // their states
	latest  map[int]*ExperiencedCommand
	bytes   int
}

// ExperiencedCommand is a command with the cluster that it met, and its result.
type ExperiencedCommand struct {
	Session    int    `json:"session"`
	Text       string `json:"text"`
	AtMicros   int64  `json:"atMicros"`
	Leader     string `json:"leader"`             // the latest when it started
	NotUp      string `json:"notUp,omitempty"`    // the members that were not running then
	Disrupts   bool   `json:"disrupts,omitempty"` // members or faults changed before the next command
	Output     []byte `json:"output,omitempty"`
	ExitMicros int64  `json:"exitMicros,omitempty"` // 0 while it runs
	Status     int    `json:"status,omitempty"`
}

// ExperienceEvents are the types of events that an [Experience] reads.
var ExperienceEvents = append([]event.Type{
	event.Command, event.Echo, event.Output, event.Stdin, event.Edit, event.Exit, event.Role, event.Member, event.Answer,
	event.Ready,
}, disruptions...)

// disruptions are the events whose consequences depend on which member is the leader, apart from a member's state.
var disruptions = []event.Type{event.Fault, event.Membership, event.Machine, event.Firewall, event.Disk}

// Observe takes in the next event of a replay.
func (x *Experience) Observe(e *event.Event) {
	if x.latest == nil {
		x.latest = map[int]*ExperiencedCommand{}
		x.members = map[string]string{}
		x.Answers = map[int64][]byte{}
	}
	switch command := x.latest[e.Session]; {
	case e.Type == event.Ready:
		x.ReadyMicros = e.T
	case e.Type == event.Role:
		if e.Role == "leader" {
			x.leader = e.Member
		}
	case e.Type == event.Member:
		x.members[e.Member] = e.State
		fallthrough
	case slices.Contains(disruptions, e.Type):
		for _, latest := range x.latest {
			latest.Disrupts = true
		}
	case e.Type == event.Answer:
		if body, err := base64.StdEncoding.DecodeString(e.Body); err == nil && x.fits(len(body)) {
			x.Answers[int64(e.ID)] = append(x.Answers[int64(e.ID)], body...)
		}
	case e.Session == 0: // the exercise's own scripts
	case e.Type == event.Command || e.Type == event.Echo:
		command = &ExperiencedCommand{Session: e.Session, Text: e.Text, AtMicros: e.T, Leader: x.leader, NotUp: x.notUp()}
		if x.latest[e.Session] = command; x.fits(len(e.Text) + commandBytes) {
			x.Commands = append(x.Commands, command)
		}
	case command == nil:
	case e.Type == event.Exit:
		command.ExitMicros, command.Status = e.T, e.Code
	case x.fits(len(e.Text)):
		command.Output = append(command.Output, e.Text...)
	}
}

func (x *Experience) fits(size int) bool {
	x.bytes += size
	x.Cut = x.bytes > maxExperienceBytes
	return !x.Cut
}

func (x *Experience) notUp() string {
	var states []string
	for _, member := range slices.Sorted(maps.Keys(x.members)) {
		if state := x.members[member]; state != "up" {
			states = append(states, member+" "+state)
		}
	}
	return strings.Join(states, ", ")
}

// PromptDelay returns how long after the learner's first command another replay of the same inputs showed its first
// prompt. If that is positive, the other replay has dropped the command, which a browser would have held until then.
func (x *Experience) PromptDelay(other *Experience) (micros int64) {
	for _, command := range x.Commands {
		if command.AtMicros >= x.ReadyMicros { // earlier ones belong to the setup
			return other.ReadyMicros - command.AtMicros
		}
	}
	return 0
}

// EndAtResolution makes a replay that ended during `lab resolve` comparable only up to the start of that command, whose
// result is the verdict of the checks. What the learner did after a wrong refusal has no bearing on a better result.
func (x *Experience) EndAtResolution() {
	if len(x.Commands) == 0 {
		return
	}
	last := x.Commands[len(x.Commands)-1]
	if last.ExitMicros == 0 && resolves.MatchString(last.Text) {
		last.Output = nil
		x.EndMicros = last.AtMicros + endSlackMicros
	}
}

var resolves = regexp.MustCompile(`^\s*lab\s+resolve\b[^;&|]*$`)

// Difference describes the first thing that the learner would have met or seen differently in another replay of the same
// inputs, or returns "". A replay ends with its result, so only the time that both cover is compared.
func (x *Experience) Difference(other *Experience) string {
	if x.Cut || other.Cut {
		return "The run has too much output to compare"
	}
	if !maps.EqualFunc(x.Answers, other.Answers, bytes.Equal) {
		return "The learner's program would have received different responses"
	}
	settled := min(x.EndMicros, other.EndMicros) - endSlackMicros
	unmatched := map[int][]*ExperiencedCommand{}
	for _, command := range other.Commands {
		unmatched[command.Session] = append(unmatched[command.Session], command)
	}
	for _, was := range x.Commands {
		candidates := unmatched[was.Session]
		if len(candidates) == 0 && was.AtMicros >= settled {
			continue
		}
		if len(candidates) == 0 || candidates[0].Text != was.Text {
			return quoteCommand(was.Text) + " would not have run at that point"
		}
		if difference := was.difference(candidates[0], settled); difference != "" {
			return quoteCommand(was.Text) + " " + difference
		}
		unmatched[was.Session] = candidates[1:]
	}
	for _, now := range other.Commands {
		if now.AtMicros < settled && slices.Contains(unmatched[now.Session], now) {
			return quoteCommand(now.Text) + " would have run as an additional command"
		}
	}
	return ""
}

func (was *ExperiencedCommand) difference(now *ExperiencedCommand, settled int64) string {
	if was.NotUp != now.NotUp {
		const allUp = "all members up"
		return fmt.Sprintf("would have met a cluster with %s instead of %s", cmp.Or(now.NotUp, allUp), cmp.Or(was.NotUp, allUp))
	}
	// Another leader is the same cluster to a command that has the same result and leaves the members alone.
	if was.Leader != now.Leader && (was.Disrupts || now.Disrupts) {
		return fmt.Sprintf("would have met a cluster whose leader is %s instead of %s", now.Leader, was.Leader)
	}
	finished := was.ExitMicros > 0 && now.ExitMicros > 0
	if exit := max(was.ExitMicros, now.ExitMicros); !finished && exit > 0 && exit < settled {
		return "finishes in only one of the replays"
	}
	if finished && was.Status != now.Status {
		return fmt.Sprintf("would have exited with status %d instead of %d", now.Status, was.Status)
	}
	before, after := strings.Split(string(was.Output), "\n"), strings.Split(string(now.Output), "\n")
	lines := max(len(before), len(after))
	if !finished { // either may stop in the middle of a line
		lines = min(len(before), len(after)) - 1
	}
	for i := range lines {
		old, changed := lineAt(before, i), lineAt(after, i)
		if old != changed && withoutTiming(old) != withoutTiming(changed) {
			return fmt.Sprintf("would have printed %s instead of %s", quoteCommand(changed), quoteCommand(old))
		}
	}
	return ""
}

func lineAt(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}

// timing matches what differs when the same thing happens a moment later: timestamps, measured durations, and the
// padding of the tables that have them.
var timing = regexp.MustCompile(`\d\d:\d\d:\d\d(\.\d+)?|\b\d+\.\d+(µs|ms|s)\b|\b\d+(µs|ms)\b|"ts":[\d.]+|\s+|-{2,}`)

func withoutTiming(line string) string { return timing.ReplaceAllString(line, "") }

func quoteCommand(text string) string {
	text = strings.Join(strings.Fields(terminalCodes.ReplaceAllString(strings.ReplaceAll(text, "`", "'"), "")), " ")
	if text == "" {
		return "nothing"
	}
	return fmt.Sprintf("`%.160s`", text)
}
