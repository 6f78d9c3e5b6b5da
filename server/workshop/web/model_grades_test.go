package web_test

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// decidedWork is what "decline" and "late" cover: everything since the deadline that the run missed.
type decidedWork struct {
	decision, exercise, attempt string
	from, to                    time.Time
}

// missedSince returns when the time began in which a delivery needs approval, or zero if it needs none.
func (m *model) missedSince(d delivery) (since time.Time) {
	if d.exercise == ExamTask {
		since = m.outsideAttemptSince(d)
	}
	if closes := m.closesFor(d.owner); m.missed(d.owner, m.closed, d.received) && (since.IsZero() || closes.Before(since)) {
		return closes
	}
	return since
}

func (m *model) decide(*modelPerson) {
	held := m.grade().Held()
	if len(held) == 0 {
		return
	}
	run, decision := held[m.IntN(len(held))].Held, []string{"accept", "late", "decline", "decline"}[m.IntN(4)]
	m.Staff("/review", "decision="+decision+"&run="+run.ID)
	m.happened[decision]++
	for _, p := range m.people {
		for i, d := range p.deliveries {
			if !d.received.Equal(run.Sent) {
				continue
			}
			if p.deliveries[i].decision = decision; decision != "accept" {
				p.decided = append(p.decided, decidedWork{decision, d.exercise, d.attempt, m.missedSince(d), d.received})
				slices.SortFunc(p.decided, func(a, b decidedWork) int { return a.to.Compare(b.to) })
			}
		}
	}
}

// expectedGrade is the reference calculation: the most that any acknowledged upload is worth. A decision applies
// whatever has happened since.
func (m *model) expectedGrade(p *modelPerson, exercise string) (best float64) {
	var all []delivery
	for _, other := range m.group(p) {
		all = append(all, other.deliveries...)
	}
	all = slices.DeleteFunc(all, func(d delivery) bool { return d.exercise != exercise })
	for _, d := range all {
		for _, w := range d.owner.decided {
			if w.exercise == exercise && w.attempt == d.attempt && !d.received.Before(w.from) && !d.received.After(w.to) {
				d.decision = cmp.Or(d.decision, w.decision)
			}
		}
		hundredths := 100 * float64(m.correctedPoints(d))
		if slices.ContainsFunc(all, func(h delivery) bool { return h.hint && !h.received.After(d.received) }) {
			hundredths = hundredths * 85 / 100
		}
		if d.decision == "late" || m.missed(p, m.due, d.received) && d.decision != "accept" {
			hundredths = hundredths * 35 / 100
		}
		if d.adds && d.decision != "decline" && (d.decision != "" || m.missedSince(d).IsZero()) {
			best = max(best, math.Round(hundredths)/100)
		}
	}
	return m.correctedGrade(p, exercise, best)
}

// grade lets time pass until the server has verified everything that it may.
func (m *model) grade() *workshop.Gradebook {
	book := m.Grade()
	m.stopClocks(false)
	return book
}

func (m *model) checkGrades() {
	rows := m.grade().Rows
	people := slices.DeleteFunc(slices.Clone(m.people), func(p *modelPerson) bool { return !p.present() || p.main() != p })
	if len(rows) != len(people) {
		m.T.Fatalf("the gradebook has %d people, want %d", len(rows), len(people))
	}
	for i, p := range people { // both are sorted by name
		taking := slices.ContainsFunc(m.attemptsOf(p), func(a *modelAttempt) bool { return !a.ended })
		for n, item := range modelItems {
			// An attempt is graded once it has ended.
			got, want := rows[i].Cells[n].Points, m.expectedGrade(p, item)
			if rows[i].Name != p.name || got > want || got < want && !(taking && item == ExamTask) {
				m.T.Errorf("%s has %v for %s, want %v for %s", rows[i].Name, got, item, want, p.name)
			}
		}
	}
}

var confirmedGrade = regexp.MustCompile(`<th scope="row">([^<]+)</th>\n<td>([^<]+)</td><td>[^<]+</td><td>(no grade|[\d.]+)`)

// changeAsConfirmed is [model.change], and checks that each verified grade becomes what the confirmation says.
func (m *model) changeAsConfirmed(page, form string, apply func()) {
	before, said := m.grade(), map[string]string{}
	confirmation := m.Instructor.Do(200, "POST /class/w/"+m.ID+page, "ask=1&"+form)
	for _, row := range confirmedGrade.FindAllStringSubmatch(confirmation, -1) {
		said[row[1]+" "+row[2]] = row[3]
		m.happened["confirmed"]++
	}
	m.change(page, form, apply)
	after, mayRise := m.grade(), strings.Contains(confirmation, "can add partial credit")
	text := func(st *workshop.Standing) string {
		if !st.Graded() {
			return "no grade"
		}
		return fmt.Sprint(st.Points)
	}
	successor := func(was *workshop.Row) *workshop.Row {
		return after.Rows[slices.IndexFunc(after.Rows, func(r *workshop.Row) bool { return slices.Contains(r.EntryIDs(), was.ID) })]
	}
	for _, was := range before.Rows {
		for n, title := range []string{"Kill the leader", "&lt;b&gt;Put&lt;/b&gt;", "Exam: Exam task"} {
			want, listed := said[was.Name+" "+title]
			if !listed {
				want = text(was.Cells[n])
			}
			pending := func(r *workshop.Row) bool { return r.Cells[n].Pending && successor(r) == successor(was) }
			if slices.ContainsFunc(before.Rows, pending) {
				continue // the confirmation covers only verified work
			}
			if got := text(successor(was).Cells[n]); got != want && !(mayRise && isHigher(got, want)) {
				m.T.Errorf("%s %s gave %s %s for %s, but the confirmation meant %s", page, form, was.Name, got, title, want)
			}
		}
	}
}

func isHigher(grade, other string) bool {
	a, err := strconv.ParseFloat(grade, 64)
	b, _ := strconv.ParseFloat(other, 64) // no grade counts as 0
	return err == nil && a >= b
}
