package web_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

const (
	modelDuration = 20 * time.Minute
	modelAttempts = 3
	modelLatency  = 10 * time.Second
)

// modelAttempt is a stopwatch that counts down the time that staff granted.
type modelAttempt struct {
	id               string
	owner            *modelPerson
	began, since     time.Time // since is zero while it is stopped
	left             time.Duration
	ended, byLearner bool
	gaps             [][2]time.Time // when work does not count; the last is open while it is stopped
}

func (a *modelAttempt) stop(at time.Time, latency time.Duration, ended bool) {
	if a.ended = ended; !a.since.IsZero() {
		a.left, a.since = max(0, a.left-at.Sub(a.since)), time.Time{}
		a.gaps = append(slices.Clone(a.gaps), [2]time.Time{at.Add(latency)})
	}
}

func (a *modelAttempt) restart(at time.Time) {
	a.gaps = slices.Clone(a.gaps)
	a.since, a.ended, a.byLearner, a.gaps[len(a.gaps)-1][1] = at, false, false, at
}

// attemptsOf returns the attempts of all of a person's entries, the oldest first.
func (m *model) attemptsOf(p *modelPerson) (all []*modelAttempt) {
	for _, other := range m.group(p) {
		for i := range other.attempts {
			all = append(all, &other.attempts[i])
		}
	}
	slices.SortFunc(all, func(a, b *modelAttempt) int { return a.began.Compare(b.began) })
	return all
}

func (m *model) lastAttempt(p *modelPerson) *modelAttempt {
	if all := m.attemptsOf(p); len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

func (m *model) attemptLimit(p *modelPerson) int {
	limit := modelAttempts
	for _, other := range m.group(p) {
		limit -= other.erasedAttempts
	}
	return max(0, limit)
}

func (m *model) closesFor(p *modelPerson) time.Time {
	closes := m.closed
	for _, other := range m.group(p) {
		if !closes.IsZero() && other.until.After(closes) {
			closes = other.until
		}
	}
	return closes
}

func (m *model) isClosed(p *modelPerson) bool {
	return !m.closed.IsZero() && !m.Now.Before(m.closesFor(p))
}

// outsideAttemptSince is [model.missedSince] for the exam's clock.
func (m *model) outsideAttemptSince(d delivery) time.Time {
	all := m.attemptsOf(d.owner)
	i := slices.IndexFunc(all, func(a *modelAttempt) bool { return a.id == d.attempt })
	if i >= m.attemptLimit(d.owner) {
		return time.Unix(1, 0)
	}
	for _, gap := range all[i].gaps {
		if d.received.After(gap[0]) && (gap[1].IsZero() || d.received.Before(gap[1])) {
			return gap[0].Add(time.Microsecond)
		}
	}
	return time.Time{}
}

// stopClocks ends the attempts that are over. One that a change has just ended was running until now.
func (m *model) stopClocks(changed bool) {
	for _, p := range m.people {
		for i := range p.attempts {
			a, closes := &p.attempts[i], m.closesFor(p)
			expires, running := a.since.Add(a.left), !a.since.IsZero()
			switch {
			case a.ended:
			case m.isClosed(p) && (!running || !closes.After(expires)):
				if m.happened["closing"]++; changed {
					closes = m.Now
				}
				a.stop(closes, 0, true)
			case running && !expires.After(m.Now):
				m.happened["time"]++
				a.stop(expires, modelLatency, true)
			}
		}
	}
}

// change submits a staff form, and applies the same change to the model.
func (m *model) change(page, form string, apply func()) {
	m.Staff(page, form)
	m.stopClocks(false)
	apply()
	m.stopClocks(true)
}

func (p *modelPerson) signedIn() bool { return p.device != nil && p.device.user == p && !p.deleted }

func (m *model) startExam(p *modelPerson) {
	if !p.signedIn() {
		return
	}
	p.device.Learner = p.id
	status, body := p.device.Send("POST /api/v1/class/exam", "{}")
	m.stopClocks(false)
	want, last := 200, m.lastAttempt(p)
	switch {
	case last != nil && !last.ended:
	case m.isClosed(p) || m.examPaused || len(m.attemptsOf(p)) >= m.attemptLimit(p):
		want = 422
		m.happened["refused"]++
	default:
		var response struct {
			Exam struct{ Attempt struct{ ID string } }
		}
		NoError(m.T, json.Unmarshal([]byte(body), &response))
		p.attempts = append(p.attempts,
			modelAttempt{id: response.Exam.Attempt.ID, owner: p, began: m.Now, since: m.Now, left: modelDuration})
		m.happened["start"]++
	}
	if status != want {
		m.T.Fatalf("%s starts the exam: status %d, want %d: %s", p.name, status, want, body)
	}
}

func (m *model) finishExam(p *modelPerson) {
	if a := m.lastAttempt(p); a != nil && p.signedIn() && m.IntN(2) == 0 {
		p.device.Learner = p.id
		p.device.Do(200, "POST /api/v1/class/exam", `{"finish":"`+a.id+`"}`)
		if m.stopClocks(false); !a.ended {
			a.stop(m.Now, 0, true)
			a.byLearner = true
			m.happened["finish"]++
		}
	}
}

// proctor pauses, resumes, extends, ends or reopens the exam, for one person or for everyone.
func (m *model) proctor(p *modelPerson) {
	action := []string{"pause", "pause", "resume", "extend", "end", "reopen"}[m.IntN(6)]
	if a := m.lastAttempt(p); (m.examPaused || a != nil && !a.ended && a.since.IsZero()) && m.IntN(4) > 0 {
		action = "resume"
	}
	minutes, everyone := 10*m.IntN(3), !p.present() || m.IntN(2) == 0
	if action == "extend" {
		minutes++
	}
	form := fmt.Sprintf("change=%s&minutes=%d", action, minutes)
	if !everyone {
		form += "&person=" + p.id
	}
	status, body := m.Instructor.Send("POST /class/w/"+m.ID+"/exam/attempts", form)
	m.stopClocks(false)
	want, added := 422, time.Duration(minutes)*time.Minute
	if everyone && (action == "pause" || action == "resume") {
		want, m.examPaused = 303, action == "pause"
	}
	for _, other := range m.people {
		a := m.lastAttempt(other)
		switch {
		case a == nil || other.main() != other || other.deleted || !everyone && other != p.main():
			continue
		case action == "pause" && !a.since.IsZero():
			a.stop(m.Now, modelLatency, false)
		case action == "resume" && a.since.IsZero() && !a.ended:
			a.restart(m.Now)
		case action == "extend" && !a.ended:
			a.left += added
		case action == "end" && !a.ended:
			a.stop(m.Now, modelLatency, true)
		case action == "reopen" && a.ended && a.left+added > 0 && !m.isClosed(other) && !(a.byLearner && everyone):
			a.left += added
			a.restart(m.Now)
		default:
			continue
		}
		want = 303
		m.happened[action]++
	}
	if status != want {
		m.T.Fatalf("%s: status %d, want %d: %s", form, status, want, body)
	}
}

// checkAttempts verifies that everyone has exactly the attempts and the time that staff granted.
func (m *model) checkAttempts() {
	m.stopClocks(false)
	candidates, err := m.Store.Exams.Candidates(m.T.Context(), m.Workshop())
	NoError(m.T, err)
	for _, got := range candidates {
		p := m.people[slices.IndexFunc(m.people, func(p *modelPerson) bool { return p.id == got.ID })]
		want := workshop.ExamClock{State: "none"}
		switch a := m.lastAttempt(p); {
		case a == nil:
		case a.ended:
			want = workshop.ExamClock{State: "ended", Unused: a.left}
		case a.since.IsZero():
			want = workshop.ExamClock{State: "paused", Unused: a.left}
		default:
			want = workshop.ExamClock{State: "running", Ends: a.since.Add(a.left)}
			if closes := m.closesFor(p); !closes.IsZero() && closes.Before(want.Ends) {
				want.Ends = closes
			}
		}
		used := len(m.attemptsOf(p))
		for _, other := range m.group(p) {
			used += other.erasedAttempts
		}
		if c := got.Clock; c.State != want.State || c.Unused != want.Unused || !c.Ends.Equal(want.Ends) || got.Attempts != used {
			m.T.Fatalf("%s has used %d attempts and is at %+v, want %d and %+v", p.name, got.Attempts, c, used, want)
		}
	}
}
