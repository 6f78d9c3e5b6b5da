package transcript

import (
	"strings"
	"time"

	"quorumlab/lab/observe/scenario"
)

// patience is how long a command may take beyond three times what it took there.
const patience = 60 * time.Second

// command runs one command to its end, and then lets the time pass that it took there: what
// follows finds the cluster as late as it did.
func (p *replayPlayer) command(s *scenario.Step) (replayOutcome, error) {
	outcomes := make([]replayOutcome, 1)
	err := p.atOnce([]scenario.Step{*s}, outcomes)
	return outcomes[0], err
}

// running is a command that was typed.
type running struct {
	step    *scenario.Step
	outcome *replayOutcome
	session int
	began   time.Duration
}

func (p *replayPlayer) now() time.Duration { return p.passed() }

// took is how long a step took where it was recorded.
func took(s *scenario.Step) time.Duration { return time.Duration(s.Ms) * time.Millisecond }

// atOnce types commands at the same time, each at a terminal of its own. There are fewer
// terminals than the largest scenario has commands: the last ones wait for the first to end.
func (p *replayPlayer) atOnce(steps []scenario.Step, outcomes []replayOutcome) error {
	began, longest := p.now(), time.Duration(0)
	var all []*running
	next := 0
	for next < len(steps) || len(all) > 0 {
		for next < len(steps) {
			session, err := p.freeSession(all)
			if err != nil {
				return err
			}
			if session == 0 {
				break
			}
			s := &steps[next]
			if err := p.Send(session, replayShellLine(p.captured.Fill(s.Cmd), s.Env)+" </dev/null"); err != nil {
				return err
			}
			all = append(all, &running{s, &outcomes[next], session, p.now()})
			longest = max(longest, took(s))
			next++
		}
		if err := p.Advance(1); err != nil {
			return err
		}
		rest := all[:0]
		for _, r := range all {
			if over, err := p.over(r); err != nil {
				return err
			} else if !over {
				rest = append(rest, r)
			}
		}
		all = rest
	}
	if longest == 0 {
		return p.awaitControllers()
	}
	return p.Wait(began + longest - p.now())
}

// over tells whether a command has ended; one that was to be interrupted is, and one that takes
// far too long.
func (p *replayPlayer) over(r *running) (bool, error) {
	t := p.Terminals[r.session]
	if t.Idle && t.Job != nil {
		*r.outcome = t.Job.Outcome()
		return true, nil
	}
	limit := patience + 3*took(r.step)
	if r.step.InterruptAfter > 0 {
		limit = time.Duration(r.step.InterruptAfter * float64(time.Second))
	}
	if p.now()-r.began < limit {
		return false, nil
	}
	if r.step.InterruptAfter == 0 {
		p.problem(r.step, "the command did not finish within %s and was interrupted", limit)
	}
	if err := p.Interrupt(r.session); err != nil {
		return false, err
	}
	*r.outcome = t.Job.Outcome()
	return true, nil
}

// maxSessions is how many terminals a world has.
const maxSessions = 16

// freeSession gives a session that shows its prompt, an old one or a new one; 0 if all are
// taken.
func (p *replayPlayer) freeSession(busy []*running) (int, error) {
	taken := map[int]bool{replayControl: true}
	for _, r := range busy {
		taken[r.session] = true
	}
	for _, b := range p.jobs {
		taken[b.session] = true
	}
	for session := replayForeground; session <= maxSessions; session++ {
		if taken[session] {
			continue
		}
		if t := p.Terminals[session]; t == nil {
			return session, p.Open(session)
		} else if t.Idle {
			return session, nil
		}
	}
	return 0, nil
}

// background starts a command in a session of its own. Its input stays open.
func (p *replayPlayer) background(s *scenario.Step) error {
	session, err := p.freeSession(nil)
	if err != nil {
		return err
	}
	if session == 0 || p.jobs[s.ID] != nil {
		p.problem(s, "too many background commands")
		return nil
	}
	p.jobs[s.ID] = &replayBackground{session, p.now()}
	if err := p.Send(session, replayShellLine(p.captured.Fill(s.Cmd), s.Env)); err != nil {
		return err
	}
	return p.Wait(2 * time.Second)
}

// end ends a command in the background, or waits until it has ended by itself.
func (p *replayPlayer) end(s *scenario.Step) (replayOutcome, error) {
	b := p.jobs[s.ID]
	if b == nil {
		p.problem(s, "there is no command %q in the background", s.ID)
		return replayOutcome{}, nil
	}
	delete(p.jobs, s.ID)
	t := p.Terminals[b.session]
	limit := patience + 3*took(s)
	if s.Signal == "INT" {
		limit = 0
	}
	if err := p.Wait(limit, t.Ended); err != nil {
		return replayOutcome{}, err
	}
	if !t.Ended() {
		if s.Signal == "" {
			p.problem(s, "the command did not exit within %s", limit)
		}
		if err := p.Interrupt(b.session); err != nil {
			return replayOutcome{}, err
		}
	}
	return t.Job.Outcome(), nil
}

// try types a line of the harness's own; its failure is the step's problem.
func (p *replayPlayer) try(s *scenario.Step, line string) error {
	j, err := p.Type(replayControl, line)
	if err != nil {
		return err
	}
	if o := j.Outcome(); o.Exit != 0 {
		p.problem(s, "%s: exit %d: %s", line, o.Exit, strings.TrimSpace(o.Stderr))
	}
	return nil
}
