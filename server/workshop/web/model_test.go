package web_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/simtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
)

// The model shares no grading or identity code with the server.
type (
	modelPerson struct {
		name, id, link string // link is empty until they join
		mergedInto     *modelPerson
		deleted        bool
		until          time.Time
		device         *modelDevice
		runs           map[string]*Run
		deliveries     []delivery
		attempts       []modelAttempt
		erasedAttempts int
		decided        []decidedWork
	}
	modelDevice struct {
		*Client
		user    *modelPerson
		offline bool
		queue   []delivery
	}
	// delivery is an upload. received is set once the server has acknowledged it.
	delivery struct {
		owner                      *modelPerson
		exercise, run, route, body string
		inputs, points             int
		attempt                    string
		hint, adds                 bool // adds: it had inputs that the server lacked
		decision                   string
		received                   time.Time
	}
	model struct {
		*Course
		*rand.Rand
		people      []*modelPerson
		devices     []*modelDevice
		due, closed time.Time
		examPaused  bool
		restore     func()            // nil unless there is a backup that has not been restored
		corrections []modelCorrection // the applied ones in order
		unstable    map[string]bool   // by run
		happened    map[string]int    // by kind of event, across terms
	}
)

const modelSettings = "title=Course&partial=1&late=35&hint-cost=15&exam-minutes=20&exam-attempts=3&due="

var modelItems = [...]string{ExerciseA, ExerciseB, ExamTask}

func TestRandomTerm(t *testing.T) { randomTerms(t, 0, 1) }

func TestRandomTerms_slow(t *testing.T) {
	from, to := simtest.Seeds(1, 3, 10)
	happened := randomTerms(t, from, to)
	t.Log("events:", happened)
	for _, event := range strings.Fields("start refused pause resume extend end reopen finish closing time " +
		"accept late decline erase-attempts copy resend confirmed " +
		"correct-version correct-credit correct-step correct-omit undo-correction interrupt crash") {
		if happened[event] == 0 && simtest.Round() == 0 { // other seeds need not have every event
			t.Errorf("no term had the event %q", event)
		}
	}
}

// randomTerms compares the server with the model, once for each seed in a half-open range. It counts events.
func randomTerms(t *testing.T, from, to int) map[string]int {
	happened := map[string]int{}
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			m := &model{Rand: rand.New(rand.NewPCG(uint64(seed), 0)), happened: happened}
			m.Course = NewCourse(t, "exam=1&task="+ExerciseA+"&task="+ExerciseB+"&"+modelSettings)
			m.Judge, m.unstable = m.judge, map[string]bool{}
			for _, name := range []string{"Ana Bell", "Cy Dunn", "Ed Fox", "Gia Hall", "Ida Jung"} {
				m.people = append(m.people, &modelPerson{name: name, runs: map[string]*Run{}})
			}
			actions := []func(*modelPerson){
				m.work, m.work, m.work, m.work, m.work, m.work, m.join, m.join, m.toggleNetwork, m.changeDevice,
				m.toggleOpen, m.moveDueDate, m.extend, m.merge, m.delete, m.undo, m.undo, m.importRoster, m.decide,
				m.decide, m.work, m.work, m.startExam, m.startExam, m.finishExam, m.proctor, m.proctor, m.proctor, m.erase,
				m.join, m.changeDevice, m.startExam, m.finishExam, m.work, m.work, m.propose, m.settleCorrection,
				m.settleCorrection,
			}
			for step := 1; step <= 400 && !t.Failed(); step++ {
				p := m.anyone()
				if !p.signedIn() { // most steps need someone who is
					p = m.anyone()
				}
				actions[m.IntN(len(actions))](p)
				m.deliver()
				if m.IntN(60) == 0 {
					m.Restart()
				}
				if step%130 == 0 {
					m.copyWorkshop()
				}
				if step == 150 {
					m.backUp()
				}
				if step > 170 && m.restore != nil && m.IntN(20) == 0 {
					m.restore()
				}
				m.checkAttempts()
				if step%12 == 0 {
					m.checkAccounts()
					m.checkGrades()
				}
			}
			m.checkWork()
		})
	}
	return happened
}

func (m *model) anyone() *modelPerson { return m.people[m.IntN(len(m.people))] }

func (p *modelPerson) main() *modelPerson {
	for p.mergedInto != nil {
		p = p.mergedInto
	}
	return p
}

func (p *modelPerson) present() bool { return p.id != "" && !p.deleted }

func (m *model) group(p *modelPerson) []*modelPerson {
	return slices.DeleteFunc(slices.Clone(m.people), func(other *modelPerson) bool { return other.main() != p.main() })
}

// missed reports whether a time is after a deadline and after all of the person's extensions.
func (m *model) missed(p *modelPerson, deadline, at time.Time) bool {
	extended := slices.ContainsFunc(m.group(p), func(other *modelPerson) bool { return at.Before(other.until) })
	return !deadline.IsZero() && at.After(deadline) && !extended
}

// someTime returns a nearby time that no request has exactly.
func (m *model) someTime() time.Time {
	return m.Now.Add(time.Duration(m.IntN(600)-400)*time.Second + time.Second/2)
}

func (m *model) join(p *modelPerson) {
	claimed := slices.ContainsFunc(m.group(p), func(other *modelPerson) bool { return other.link != "" })
	switch {
	case p.deleted:
		m.NewClient().Do(422, "POST /join", "new=1&code="+m.Code+"&name="+p.name)
	case claimed || m.missed(p, m.closed, m.Now.Add(time.Second)):
		m.NewClient().Do(422, "POST /join", "new=1&code="+m.Code+"&name="+strings.ToUpper(p.name))
	default:
		p.device = &modelDevice{Client: m.NewClient().Join(p.name), user: p}
		if p.id != "" && p.id != p.device.Learner {
			m.T.Errorf("%s did not get their roster entry", p.name)
		}
		p.id, p.link, m.devices = p.device.Learner, p.device.Link, append(m.devices, p.device)
	}
}

func (m *model) work(p *modelPerson) {
	if p.device == nil || p.device.user != p {
		return
	}
	exercise, attempt := modelItems[m.IntN(len(modelItems))], ""
	if exercise == ExamTask {
		if len(p.attempts) == 0 {
			return
		}
		attempt = p.attempts[len(p.attempts)-1].id // which may be paused or over
	}
	_, seed := exercises.Personal(exercise, cmp.Or(attempt, p.id), 1)
	if p.runs[exercise] == nil || p.runs[exercise].Rec.Seed != seed || m.IntN(6) == 0 {
		p.runs[exercise] = NewRun(exercise, seed)
		m.unstable[p.runs[exercise].ID] = m.IntN(5) == 0
	}
	r := p.runs[exercise].Commands(1)
	d := delivery{owner: p, exercise: exercise, attempt: attempt, run: r.ID, points: len(workshop.CommandsIn(&r.Rec))}
	if d.hint = len(r.Rec.Inputs) == d.points+1 && m.IntN(8) == 0; d.hint {
		r.Enter(`{"type":"hint","step":"one"}`)
	}
	d.inputs = len(r.Rec.Inputs)
	d.route, d.body = r.Update()
	p.device.queue = append(p.device.queue, d)
	if d.points == FullMarks {
		if p.runs[exercise] = nil; exercise != ExamTask {
			d.route, d.body = r.Submission()
			p.device.queue = append(p.device.queue, d)
		}
	}
}

// deliver sends queued work. The server must store it, unless its owner is not signed in there.
func (m *model) deliver() {
	for _, device := range m.devices {
		device.queue = slices.DeleteFunc(device.queue, func(d delivery) bool {
			// Work sent through another entry of a merged person would not separate again.
			if device.offline || device.user != d.owner && device.user.main() == d.owner.main() {
				return false
			}
			device.Learner = d.owner.id
			status, body := device.Send(d.route, d.body)
			allowed := device.user == d.owner && !d.owner.deleted
			if allowed && status >= 300 || !allowed && status != 401 {
				m.T.Fatalf("work of %s on the device of %s: %d %s", d.owner.name, device.user.name, status, body)
			}
			if allowed {
				d.received, d.hint = m.Now, strings.Contains(d.body, `"hint"`)
				d.adds = !slices.ContainsFunc(d.owner.deliveries, func(e delivery) bool { return e.run == d.run && e.inputs >= d.inputs })
				d.owner.deliveries = append(d.owner.deliveries, d)
			}
			return allowed
		})
	}
}

func (m *model) toggleNetwork(p *modelPerson) {
	if p.device != nil {
		p.device.offline = !p.device.offline
	}
}

// changeDevice signs in on a new device, or on one that somebody else has used.
func (m *model) changeDevice(p *modelPerson) {
	if p.link == "" || p.deleted {
		return
	}
	if p.device = m.devices[m.IntN(len(m.devices))]; m.IntN(2) == 0 {
		p.device = &modelDevice{Client: m.NewClient()}
		m.devices = append(m.devices, p.device)
	}
	p.device.user, p.device.offline = p, false
	p.device.Do(303, "GET /join/"+p.link, "")
}

func (m *model) toggleOpen(*modelPerson) {
	if !m.closed.IsZero() {
		m.changeAsConfirmed("/closing", "open=1", func() { m.closed = time.Time{} })
	} else if m.IntN(2) == 0 {
		m.changeAsConfirmed("/closing", "", func() { m.closed = m.Now })
	}
}

func (m *model) moveDueDate(*modelPerson) {
	m.due = m.someTime()
	m.Staff("/settings", modelSettings+m.due.Format(time.RFC3339Nano))
}

func (m *model) extend(p *modelPerson) {
	if until := m.someTime(); p.present() {
		m.change("/people/"+p.id+"/until", "until="+until.Format(time.RFC3339Nano), func() {
			for _, other := range m.group(p) {
				other.until = until
			}
		})
	}
}

func (m *model) merge(p *modelPerson) {
	if from, into := p.main(), m.anyone().main(); from != into && from.present() && into.present() {
		all := append(m.attemptsOf(from), m.attemptsOf(into)...)
		slices.SortFunc(all, func(a, b *modelAttempt) int { return b.began.Compare(a.began) })
		if m.grade(); len(all) > 1 && slices.ContainsFunc(all[1:], func(a *modelAttempt) bool { return !a.ended }) {
			return // TestMergingDuringAnExam checks the refusal
		}
		m.changeAsConfirmed("/people/"+from.id+"/merge", "into="+into.id, func() { from.mergedInto = into })
	}
}

func (m *model) setDeleted(p *modelPerson, action string) {
	m.Staff("/people/"+p.id+"/"+action, "")
	for _, other := range m.group(p) {
		other.deleted = action == "delete"
	}
}

func (m *model) delete(p *modelPerson) {
	if p.present() && m.IntN(2) == 0 {
		m.setDeleted(p, "delete")
	}
}

func (m *model) undo(p *modelPerson) {
	if p.deleted {
		m.setDeleted(p, "restore")
	} else if p.mergedInto != nil {
		m.change("/people/"+p.id+"/unmerge", "", func() { p.mergedInto = nil })
	}
}

func (m *model) importRoster(p *modelPerson) {
	m.Staff("/people/roster", "sure=1&text=Name,ID number\n"+p.name+","+p.name[:2])
	ids := Column(m.T, m.Store, "SELECT id FROM learners WHERE name = ?", p.name)
	if len(ids) != 1 {
		m.T.Fatalf("%s has %d entries after an import", p.name, len(ids))
	}
	p.id = ids[0]
}

// checkAccounts verifies that each device reaches its user's account and no other.
func (m *model) checkAccounts() {
	for _, device := range m.devices {
		device.Learner = m.anyone().id
		own := func(p *modelPerson) bool { return device.Learner == "" || device.Learner == p.id }
		if device.user.deleted || !slices.ContainsFunc(m.group(device.user), own) {
			device.Do(401, "GET /api/v1/class/runs", "")
		} else {
			ExpectText(m.T, device.Do(200, "GET /api/v1/class/runs", ""), `"name":"`+device.user.main().name)
		}
	}
}

// checkWork verifies that staff can download every acknowledged input, even of deleted people.
func (m *model) checkWork() {
	checked := 0
	for _, p := range m.people {
		for _, d := range p.deliveries {
			rec, err := recording.Parse([]byte(m.Page("/runs/" + d.run)))
			if checked++; err != nil || len(rec.Inputs) < d.inputs {
				m.T.Errorf("a run of %s has lost inputs (%v)", p.name, err)
			}
		}
	}
	if checked == 0 {
		m.T.Error("the term had no work")
	}
}
