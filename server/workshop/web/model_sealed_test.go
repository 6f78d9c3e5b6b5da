package web_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/simtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
)

// The model of a sealed task knows what really happened to each command, which the server can only infer.
type (
	sealedCommand struct {
		points  int
		illicit bool // it was entered while the clock stood still
		remote  bool // its device had been out of contact
		late    bool // it arrived after the attempt, and staff accepted it
	}
	sealedDevice struct {
		*Client
		run              *Run
		offline, touched bool // touched: it has been offline or replaced its run since its last upload
	}
	sealedModel struct {
		*Course
		*rand.Rand
		task, state string
		devices     []*sealedDevice
		commands    map[string]*sealedCommand
		main        []string
		apart       [][]string // acknowledged runs that did not join the main run
		accepted    [][]string
		happened    map[string]int
	}
)

func TestRandomSealedExam(t *testing.T) { randomSealedExams(t, 0, 2) }

func TestRandomSealedExams_slow(t *testing.T) {
	from, to := simtest.Seeds(2, 8, 40)
	happened := randomSealedExams(t, from, to)
	t.Log("events:", happened)
	for _, event := range strings.Fields("main behind fork held illicit flagged accept decline restore reopen") {
		if happened[event] == 0 && simtest.Round() == 0 {
			t.Errorf("no exam had the event %q", event)
		}
	}
}

func randomSealedExams(t *testing.T, from, to int) map[string]int {
	happened := map[string]int{}
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			m := &sealedModel{
				Rand: rand.New(rand.NewPCG(uint64(seed), 1)), state: "running", commands: map[string]*sealedCommand{},
				happened: happened,
			}
			course, ana, task, run := sealedExam(t, strings.Replace(sealedSettings, "=30", "=1440", 1))
			m.Course, m.task = course, task
			for range 3 {
				d := &sealedDevice{Client: m.NewClient(), run: branch(run, 1)}
				d.Do(303, "GET /join/"+ana.Link, "")
				m.devices = append(m.devices, d)
			}
			actions := []func(*sealedDevice){
				m.enter, m.enter, m.enter, m.enter, m.enter, m.toggleNetwork, m.toggleNetwork, m.takeOver, m.takeOver,
				m.undo, m.proctor, m.proctor, m.restore, m.workThroughAStop,
			}
			for step, d := 0, m.devices[0]; step < 80 && !t.Failed(); step++ {
				if m.IntN(5) == 0 {
					d = m.devices[m.IntN(len(m.devices))]
				}
				actions[m.IntN(len(actions))](d)
			}
		})
	}
	return happened
}

func textsOf(rec *recording.Recording) (texts []string) {
	for _, command := range workshop.CommandsIn(rec) {
		texts = append(texts, command.Text)
	}
	return texts
}

func startsWith(texts, start []string) bool {
	return len(texts) >= len(start) && slices.Equal(texts[:len(start)], start)
}

// upload sends a device's run, and checks what the server makes of it.
func (m *sealedModel) upload(d *sealedDevice) {
	if d.offline {
		return
	}
	texts, want := textsOf(&d.run.Rec), workshop.IsFork
	unaccepted := func(other []string) bool { return len(other) > len(m.main) && startsWith(texts, other[:len(m.main)+1]) }
	switch {
	case slices.Equal(texts, m.main):
		want = workshop.IsMain
	case startsWith(m.main, texts):
		want = workshop.IsBehind
	case startsWith(texts, m.main) && m.state == "ended":
		want = workshop.IsHeld
	case startsWith(texts, m.main) && !slices.ContainsFunc(m.apart, unaccepted):
		want, m.main = workshop.IsMain, texts
	}
	if want == workshop.IsFork || want == workshop.IsHeld {
		m.apart = append(m.apart, texts)
	}
	expectRelation(d.Client, d.run, want)
	if got, err := recording.Parse([]byte(m.Page("/runs/" + d.run.ID))); err != nil || !slices.Equal(textsOf(got), texts) {
		m.T.Errorf("staff cannot download the acknowledged inputs (%v)", err)
	}
	d.touched = false
	m.happened[string(want)]++
}

// enter types a command. A connected page takes none while the clock stands still.
func (m *sealedModel) enter(d *sealedDevice) {
	if m.state != "running" && !d.offline {
		return
	}
	c := &sealedCommand{points: m.IntN(FullMarks + 1), illicit: m.state != "running", remote: d.offline || d.touched}
	texts := textsOf(&earn(d.run, c.points).Rec)
	m.commands[texts[len(texts)-1]] = c
	m.upload(d)
}

func (m *sealedModel) toggleNetwork(d *sealedDevice) {
	d.offline, d.touched = !d.offline, true
	m.upload(d)
}

// workThroughAStop goes offline with the latest run, and reconnects during the stop or after it.
func (m *sealedModel) workThroughAStop(d *sealedDevice) {
	if m.state != "running" || d.offline {
		return
	}
	m.takeOver(d)
	m.toggleNetwork(d)
	m.proctor(d)
	m.enter(d)
	if m.IntN(2) == 0 {
		m.proctor(d)
	}
	m.toggleNetwork(d)
}

// takeOver continues the server's run on a device.
func (m *sealedModel) takeOver(d *sealedDevice) {
	if d.offline {
		return
	} else if m.state != "running" {
		d.Do(403, "GET /api/v1/class/work/"+m.task, "")
		return
	}
	if d.run = mainRun(d.Client, m.task); !slices.Equal(textsOf(&d.run.Rec), m.main) {
		m.T.Fatalf("the server continues %q, want %q", textsOf(&d.run.Rec), m.main)
	}
	m.upload(d)
}

// undo goes back to an earlier state, as opening a saved file would.
func (m *sealedModel) undo(d *sealedDevice) {
	d.run, d.touched = branch(d.run, 1+m.IntN(len(d.run.Rec.Inputs))), true
}

// restore loses a few uploads, which the device then sends again.
func (m *sealedModel) restore(d *sealedDevice) {
	if m.state != "running" || d.offline {
		return
	}
	m.takeOver(d)
	restoreRows, main, apart := Snapshot(m.T, m.Store), m.main, slices.Clone(m.apart)
	m.enter(d)
	m.enter(d)
	whole := m.main
	restoreRows()
	m.Restart()
	m.main, m.apart = main, apart
	if m.upload(d); !slices.Equal(m.main, whole) {
		m.T.Errorf("the restore has lost work")
	}
	m.happened["restore"]++
}

func (m *sealedModel) proctor(*sealedDevice) {
	change := map[string]string{"paused": "resume", "ended": "reopen", "running": []string{"pause", "end"}[m.IntN(2)]}[m.state]
	if change == "reopen" {
		m.review()
	}
	proctor(m.Course, change)
	m.state = map[string]string{"pause": "paused", "end": "ended", "resume": "running", "reopen": "running"}[change]
	m.happened[change]++
	for _, d := range m.devices {
		if m.state == "running" {
			m.upload(d)
		}
	}
}

// review checks the grade, takes a decision if one is due, and checks it again.
func (m *sealedModel) review() {
	cell, decision := m.checkGrade(), []string{"accept", "decline"}[m.IntN(2)]
	run := cell.Flagged
	if run == nil && cell.NeedsReview() {
		run = cell.Held
	} else if run == nil {
		return
	}
	rec, err := m.Store.Grades.ParsedRecording(m.T.Context(), m.ID, run.ID)
	NoError(m.T, err)
	decide(m.Course, run, decision)
	m.happened[decision]++
	switch texts := textsOf(rec); {
	case run == cell.Flagged && decision == "decline":
		// The server may doubt more than was illicit, so the model learns from it where the run is cut.
		l, err := m.Store.Records.Learner(m.T.Context(), run.Learner)
		NoError(m.T, err)
		stored, err := m.Store.Work.TaskRuns(m.T.Context(), l, m.task, run.Attempt)
		NoError(m.T, err)
		cut := textsOf(new(stored.Main().Recording))
		if !startsWith(m.main, cut) || len(cut) == len(m.main) || !m.commands[m.main[len(cut)]].remote {
			m.T.Fatalf("declining cuts %q to %q", m.main, cut)
		}
		m.apart, m.main = append(m.apart, m.main), cut
	case decision == "accept":
		if m.accepted = append(m.accepted, texts); startsWith(texts, m.main) {
			for _, text := range texts[len(m.main):] {
				m.commands[text].late = true
			}
			m.main = texts
		}
		for _, text := range texts {
			if startsWith(m.main, texts) {
				m.commands[text].illicit = false
			}
		}
	}
	m.checkGrade()
}

// checkGrade expects the end state of the main run, or more if staff have accepted another.
func (m *sealedModel) checkGrade() *workshop.Standing {
	pointsOf := func(texts []string) float64 {
		if len(texts) == 0 {
			return 0
		}
		return float64(m.commands[texts[len(texts)-1]].points)
	}
	onTime := m.main
	for len(onTime) > 0 && m.commands[onTime[len(onTime)-1]].late {
		onTime = onTime[:len(onTime)-1]
	}
	own, others := max(pointsOf(m.main), pointsOf(onTime)), -1.0
	for _, texts := range m.accepted {
		if !startsWith(m.main, texts) {
			others = max(others, pointsOf(texts))
		}
	}
	cell := m.Grade().Rows[0].Cells[0]
	if cell.Points != max(own, others) {
		m.T.Fatalf("the grade is %v, want %v for %q", cell.Points, max(own, others), m.main)
	}
	has := func(is func(*sealedCommand) bool) bool {
		return slices.ContainsFunc(m.main, func(text string) bool { return is(m.commands[text]) })
	}
	illicit := has(func(c *sealedCommand) bool { return c.illicit })
	if illicit && own > others && cell.Flagged == nil || cell.Flagged != nil && !has(func(c *sealedCommand) bool { return c.remote }) {
		m.T.Fatalf("illicit work: %t, but flagged: %+v", illicit, cell.Flagged)
	}
	if illicit {
		m.happened["illicit"]++
	}
	if cell.Flagged != nil {
		m.happened["flagged"]++
	}
	return cell
}
