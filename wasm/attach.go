package main

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"quorumlab/grader"
	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
)

// attempt is the exercise that a world is about, if any.
type attempt struct {
	world  *cluster.World
	grader *grader.Grader
	spec   *grader.Spec

	inspector      grader.Inspector
	recordBaseline func()
	traced         bool
	incident       *incident // nil for other exercises
	program        *program  // nil for other exercises
	lastInputTick  int       // of a sealed task; 0 for other exercises
}

// exerciseInput brings an exercise in; Spec is what package exercises compiled,
// to the byte, and SHA256 its name.
type exerciseInput struct {
	Type   string          `json:"type"`
	ID     string          `json:"id"`
	SHA256 string          `json:"sha256"`
	Spec   json.RawMessage `json:"spec"`
	Trace  bool            `json:"trace"` // emit script events, for the author
	// Exam marks a run of the mock exam, whose tasks can also be practiced. A sealed task needs no mark.
	Exam bool `json:"exam"`
}

// attach lets the world take exercises.
func attach(w *cluster.World) *attempt {
	a := &attempt{world: w}
	w.Extra["exercise"] = a.begin
	w.Extra["check"] = a.check
	w.Extra["hint"] = a.hint
	w.Extra["reveal"] = a.reveal
	w.Extra["finish"] = func([]byte) error { return errors.New("finish: there is no programming exercise") }
	w.BeforeReady = a.start
	ticks := 0
	w.AfterTick = func(nowMicros int64) {
		ticks++
		// The server needs the rest of the recording for grading, so a later command must not appear to count.
		if a.lastInputTick > 0 && ticks > a.lastInputTick {
			w.CloseShell("this task has reached its limit of simulated time; your earlier work will be graded")
		}
		if a.program != nil {
			a.program.tick(nowMicros)
		} else if a.grader != nil {
			a.grader.Tick(nowMicros)
		}
	}
	w.Observe(func(e *event.Event) {
		if a.grader != nil {
			a.grader.Observe(e)
		}
		if a.incident != nil {
			a.incident.observe(e)
		}
		if e.Type == event.Incident && e.What == "reboot" {
			go w.Reboot(e.Key) // an observer must not emit events
		}
		if e.Type == event.Incident && e.What == "restart" {
			go w.Restart(e.Key, e.Text)
		}
	})
	return a
}

func (a *attempt) begin(raw []byte) error {
	var in exerciseInput
	if err := json.Unmarshal(raw, &in); err != nil {
		return fmt.Errorf("exercise: %w", err)
	}
	if a.grader != nil || a.world.Ready() {
		return errors.New("exercise: must be loaded exactly once, before the first tick")
	}
	if sum := sha256.Sum256(in.Spec); hex.EncodeToString(sum[:]) != in.SHA256 {
		return fmt.Errorf("exercise %s: its SHA-256 is %x, not %s", in.ID, sum, in.SHA256)
	}
	spec, err := grader.Parse(in.Spec)
	if err != nil {
		return fmt.Errorf("exercise %s: %w", in.ID, err)
	}
	inspector := a.world.NewInspector()
	if in.Trace && !spec.Sealed {
		a.traced, inspector.Trace = true, a.emitAfterTick()
	}
	g, err := grader.New(spec, grader.Options{
		Model: a.world.Model(), Emit: a.world.Emit, Inspector: inspector, Auditor: a.world.NewAuditor(),
		Trace:        inspector.Trace,
		ExplainUnmet: func(unmet grader.Unmet) string { return a.world.ExplanationOf(cluster.WhyGoal(unmet)) },
	})
	if err != nil {
		return fmt.Errorf("exercise %s: %w", in.ID, err)
	}
	if !spec.IsProgram() { // rules that judge the learner's commands would not see a real client
		a.world.Extra["expose"] = func([]byte) error { return errors.New("expose: this exercise takes no real clients") }
	} else if a.program, err = startProgram(a.world, g, spec); err != nil {
		return fmt.Errorf("exercise %s: %w", in.ID, err)
	}
	a.grader, a.spec, a.inspector = g, spec, inspector
	a.recordBaseline = func() {
		inspector.RecordBaseline()
		a.world.NoteBaseline()
		g.NoteBaseline()
	}
	a.world.RestrictWhy(cluster.WhyRules{
		Refused: spec.Exam || in.Exam, Hint: spec.Incident == nil && spec.Fault != "", HintIfBroken: spec.Incident == nil,
	})
	a.world.JudgeWhy(g.BrokenRules)
	a.world.ConcealFaults(in.Exam || spec.Sealed)
	if spec.Sealed {
		a.seal()
	}
	if spec.Incident != nil {
		a.incident = &incident{attempt: a, Incident: spec.Incident}
		a.world.LabFilter, a.world.OnLog = a.incident, g.Observe
	}
	return nil
}

// seal leaves one input that concerns the grader: the end of the attempt, which the workshop server adds.
func (a *attempt) seal() {
	a.lastInputTick = a.spec.LastInputTick()
	for _, name := range []string{"hint", "reveal"} {
		a.world.Extra[name] = func([]byte) error { return errors.New(name + ": not available in an exam") }
	}
	a.world.Extra["finish"] = func([]byte) error {
		a.grader.EndSealed()
		return nil
	}
}

// start runs the exercise's start script, before the learner gets the prompt.
func (a *attempt) start() {
	if a.spec == nil {
		return
	}
	a.placeFiles()
	if a.incident != nil {
		a.incident.stage()
		return
	}
	a.runScript("start", a.spec.Start)
	a.recordBaseline()
	a.runScript("fault", a.spec.Fault)
}

func (a *attempt) placeFiles() {
	for _, f := range a.spec.Files {
		if len(f.Machines) == 0 {
			f.Machines = []string{""}
		}
		for _, machine := range f.Machines {
			err := a.world.PlaceFile(machine, f.Path, f.Mode, f.Data)
			if err != nil {
				a.setupFailed("its file was not written: %v", err)
			}
			if err != nil && a.traced {
				a.world.Emit(event.ScriptEvent{
					Source: "files", Failure: "misused", Script: f.Path, Line: 1, Output: err.Error(),
				}.Flat())
			}
		}
	}
}

func (a *attempt) runScript(name, script string) (output string) {
	if script == "" {
		return ""
	}
	var code int
	if a.traced {
		code, output = a.world.TraceScript(name, script)
	} else {
		code, output = a.world.RunScript(script)
	}
	if code != 0 {
		a.setupFailed("its %s script exited with status %d: %s", name, code, output)
	}
	return output
}

func (a *attempt) setupFailed(format string, args ...any) {
	a.world.Emit(event.ErrorEvent{Text: "exercise " + a.spec.ID + ": " + fmt.Sprintf(format, args...)}.Flat())
}

func (a *attempt) check([]byte) error {
	if a.grader == nil {
		return errors.New("check: there is no exercise")
	}
	return a.grader.RequestCheck()
}

func (a *attempt) hint([]byte) error {
	if a.grader == nil {
		return errors.New("hint: there is no exercise")
	}
	return nil // opening a hint costs nothing; that it was opened is in the recording
}

func (a *attempt) reveal([]byte) error {
	if a.grader == nil {
		return errors.New("reveal: there is no exercise")
	}
	a.grader.Reveal()
	a.world.ConcealFaults(false)
	if a.incident != nil {
		a.incident.revealed.Store(true)
	}
	return nil
}
