package transcript

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/observe/scenario"
)

// command runs one command to its end, through bash -c in the shell's home.
func (p *player) command(s *scenario.Step) (*outcome, error) {
	input, err := p.stdin(s)
	if err != nil {
		return nil, err
	}
	cmd := p.captured.Fill(s.Cmd)
	if err := p.Send(replayForeground, replayShellLine(cmd, s.Env)+" <"+input); err != nil {
		return nil, err
	}
	t := p.Terminals[replayForeground]
	patience := commandPatience + 3*milliseconds(s.Record)
	if s.InterruptAfter > 0 {
		patience = time.Duration(s.InterruptAfter * float64(time.Second))
	}
	if err := p.Wait(patience, func() bool { return t.Idle }); err != nil {
		return nil, err
	}
	if !t.Idle {
		if s.InterruptAfter == 0 {
			p.problem(s, "the command did not finish within %s and was interrupted", patience)
		}
		if err := p.Interrupt(replayForeground); err != nil {
			return nil, err
		}
	}
	if t.Job == nil || !t.Idle {
		return nil, fmt.Errorf("%w from line %d", errStuck, s.Line)
	}
	return p.captures(s, t.Job.Outcome(), cmd), nil
}

// milliseconds is what a command took where it was recorded.
func milliseconds(record scenario.Object) time.Duration {
	var took struct{ Ms float64 }
	_ = record.Into(&took)
	return time.Duration(took.Ms * float64(time.Millisecond))
}

func quoteAll(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = replayQuote(word)
	}
	return strings.Join(quoted, " ")
}

// captures completes an outcome by what later steps need of it.
func (p *player) captures(s *scenario.Step, came replayOutcome, cmd string) *outcome {
	o := &outcome{replayOutcome: came, expanded: cmd}
	for _, f := range s.Capture {
		rule, _ := f.Value.(scenario.Object)
		value, err := find(rule.Text("regex"), o.Stdout)
		if err != nil {
			p.problem(s, "capture %s: %v", f.Name, err)
		} else {
			p.captured.Set(f.Name, value)
		}
		one := slices.Clone(rule)
		one.Set("value", value)
		o.capture = append(o.capture, scenario.Field{Name: f.Name, Value: one})
	}
	return o
}

func find(pattern, text string) (string, error) {
	re, err := regexp.Compile(pattern)
	if err != nil {
		return "", err
	}
	m := re.FindStringSubmatch(text)
	if len(m) < 2 {
		return "", fmt.Errorf("%q is not in the output", pattern)
	}
	return m[1], nil
}

// background is a command that runs beside the others.
type background struct {
	session  int
	expanded string
}

// background starts a command in a session of its own. Its input stays open.
func (p *player) background(s *scenario.Step) error {
	if p.jobs[s.ID] != nil {
		p.problem(s, "background command %q is already running", s.ID)
		return nil
	}
	session, err := p.freeSession()
	if err != nil {
		return err
	}
	b := &background{session, p.captured.Fill(s.Cmd)}
	p.jobs[s.ID] = b
	if err := p.Send(session, replayShellLine(b.expanded, s.Env)); err != nil {
		return err
	}
	if s.Stdin != nil && *s.Stdin != "" {
		typed := map[string]any{"type": "line", "session": session, "text": strings.TrimSuffix(p.captured.Fill(*s.Stdin), "\n")}
		if err := p.Give(typed); err != nil {
			return err
		}
	}
	return p.Wait(afterBackground)
}

// freeSession gives a session that shows its prompt, an old one or a new one.
func (p *player) freeSession() (int, error) {
	session := replayFirstBackground
	for ; p.Terminals[session] != nil; session++ {
		if p.Terminals[session].Idle && !p.taken(session) {
			return session, nil
		}
	}
	if err := p.Open(session); err != nil {
		return 0, err
	}
	_, err := p.Type(session, "unset ETCDCTL_ENDPOINTS")
	return session, err
}

func (p *player) taken(session int) bool {
	for _, b := range p.jobs {
		if b.session == session {
			return true
		}
	}
	return false
}

// end ends a command in the background, or waits until it has ended by itself.
func (p *player) end(s *scenario.Step) (*outcome, error) {
	b := p.jobs[s.ID]
	if b == nil {
		p.problem(s, "there is no command %q in the background", s.ID)
		return &outcome{}, nil
	}
	delete(p.jobs, s.ID)
	t := p.Terminals[b.session]
	patience := commandPatience
	if s.Signal == "INT" {
		patience = beforeInterrupt
	}
	if err := p.Wait(patience, t.Ended); err != nil {
		return nil, err
	}
	if !t.Ended() {
		if s.Signal == "" {
			p.problem(s, "the command did not exit within %s", patience)
		}
		if err := p.Interrupt(b.session); err != nil {
			return nil, err
		}
	}
	return p.captures(s, t.Job.Outcome(), b.expanded), nil
}
