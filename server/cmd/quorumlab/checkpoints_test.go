package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/internal/test/pgtest"
	"quorumlab/internal/test/testlab"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/cli"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	queue "quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/workshopserver"
)

// classroom is a workshop with one real exercise and one learner, on a simulated clock.
type classroom struct {
	*Course
	ana      *Client
	compiled *queue.Verifier
	preparer *queue.Preparer
	exercise *exercises.Exercise // Ana's variant
	seed     uint64
}

func newClassroom(t *testing.T, compiled *queue.Verifier, id, form string) *classroom {
	NoError(t, compiled.Wait(t.Context()))
	e, err := course.FindExercise(id, nil)
	NoError(t, err)
	r := &classroom{compiled: compiled, exercise: e}
	r.Course = NewCourse(t, "task="+id+form, func(c *handler.Config) { c.Tasks = workshopserver.TasksOf([]*exercises.Exercise{e}, nil) })
	compiled.Checkpoints = compiled.Options.CheckpointDir(t.TempDir(), Discard)
	r.Judge, r.ana = compiled.JudgeClass, r.NewClient().Join("Ana")
	r.preparer = &queue.Preparer{Store: r.Store, Judge: compiled.JudgeClass, Checkpoints: compiled.Checkpoints}
	var own struct {
		Seed   uint64
		SHA256 string
	}
	NoError(t, json.Unmarshal([]byte(r.ana.Do(200, "GET /api/v1/class/exercises/"+id, "")), &own))
	if at := slices.IndexFunc(e.Variants, func(v *exercises.Exercise) bool { return v.SHA256 == own.SHA256 }); at >= 0 {
		r.exercise = e.Variants[at]
	}
	r.seed = own.Seed
	return r
}

func compileEngine(t *testing.T, engine string) *queue.Verifier {
	options := queue.VerifierOptions{Replays: 1, Timeout: time.Hour, CheckpointMB: queue.DefaultCheckpointMB}
	return queue.StartVerifier(t.Context(), &course.LabSource{Engine: engine}, nil, &course.Known{}, options, Discard)
}

// solve lets Ana enter a command after each wait, and then the solution.
func (r *classroom) solve(waits ...time.Duration) *recording.Recording {
	ctx, lab, known := r.T.Context(), r.compiled.Labs.Today(), course.Judgeable(r.exercise)
	begin, err := r.compiled.Engine.Begin(ctx, lab)
	NoError(r.T, err)
	player, err := engine.StartPlayerIn(lab, begin, engine.PlayOptions{World: r.exercise.World, Seed: r.seed, Exercise: &known})
	NoError(r.T, err)
	defer player.Close()
	for _, wait := range waits {
		NoError(r.T, player.Wait(wait, player.Decided))
		NoError(r.T, player.Line("date"))
	}
	for line := range strings.Lines(r.exercise.Solution) {
		NoError(r.T, player.Line(strings.TrimSuffix(line, "\n")))
	}
	NoError(r.T, player.Wait(engine.Grace(known.Spec), player.Decided))
	return player.Recording()
}

// work uploads a run as a browser does: after each input, and after 30 seconds without one. The clock advances with the
// run, and after is called after each upload.
func (r *classroom) work(whole *recording.Recording, passed func(inputs int) int, after func()) *Run {
	const heartbeat = int(30 * time.Second / (recording.TickMicros * time.Microsecond))
	run := NewRun(r.exercise.ID, r.seed)
	run.Rec = *whole
	for n, now := 1, 0; ; {
		next := min(now+heartbeat, whole.Ticks)
		if n < len(whole.Inputs) && whole.Inputs[n].Tick <= next {
			next, n = whole.Inputs[n].Tick, n+1
		}
		r.Wait(time.Duration(next-now)*recording.TickMicros*time.Microsecond - time.Second) // a request takes one second
		now, run.Rec.Ticks, run.Rec.Inputs = next, next, whole.Inputs[:n]
		if now == whole.Ticks {
			return run
		}
		route, body := run.Update()
		r.ana.Do(200, route, `{"passed":`+JSONText(passed(n))+","+body[1:])
		after()
	}
}

// submit returns the stored verdict.
func (r *classroom) submit(run *Run) string {
	r.ana.Submit(run)
	NoError(r.T, r.Judging.Drain(r.T.Context()))
	verdicts := Column(r.T, r.Store, "SELECT verdict FROM submissions WHERE passed = 1 AND unfinished = 0")
	if len(verdicts) != 1 {
		r.T.Fatalf("%d passing submissions among %v", len(verdicts), Column(r.T, r.Store, "SELECT verdict FROM submissions"))
	}
	return verdicts[0]
}

func noSteps(int) int { return 0 }

func TestAPreparedRunGetsTheSameGradeAndIsErased_slow(t *testing.T) {
	needSite(t)
	r := newClassroom(t, compileEngine(t, "wazero"), "kill-the-leader", "")
	rec, dir := r.solve(40*time.Second, 40*time.Second), r.compiled.Checkpoints
	run := r.work(rec, noSteps, func() { NoError(t, r.preparer.Drain(t.Context())) })

	files, _ := filepath.Glob(filepath.Join(dir.Path, r.ana.Learner+".*"))
	old := time.Now().Add(-time.Hour)
	for _, file := range files {
		NoError(t, os.Chtimes(file, old, old))
	}
	got := r.submit(run)
	used := func(file string) bool {
		info, err := os.Stat(file)
		return err == nil && info.ModTime().After(old.Add(time.Minute))
	}
	if !slices.ContainsFunc(files, used) {
		t.Errorf("grading used none of %v", files)
	}
	e, err := r.Store.Records.Edition(t.Context(), r.ID, r.exercise.ID)
	NoError(t, err)
	want, err := r.compiled.JudgeClass(t.Context(), "", e, func() (*recording.Recording, error) { return rec, nil })
	if err != nil || got != JSONText(want) {
		t.Errorf("the verdict is\n%s\nbut a full replay gives\n%s (%v)", got, JSONText(want), err)
	}

	if NoError(t, r.preparer.Sweep(t.Context())); len(dir.Owners()) != 1 {
		t.Errorf("before the erasure, the owners are %v", dir.Owners())
	}
	r.ana.Do(303, "POST /my/delete", "")
	NoError(t, r.preparer.Sweep(t.Context()))
	if left, err := os.ReadDir(dir.Path); err != nil || len(left) > 0 {
		t.Errorf("after the erasure, there are %v (%v)", left, err)
	}
}

func testErasureWithoutGrading(t *testing.T, server *pgtest.Server) {
	database, err := server.CreateDatabase()
	NoError(t, err)
	dir := t.TempDir()
	file := filepath.Join(dir, "erased."+strings.Repeat("0", 64)+".1.checkpoint")
	NoError(t, os.WriteFile(file, nil, 0o600))
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	cmd := exec.CommandContext(ctx, built.Path(t, "quorumlab"), "serve", "--addr", "127.0.0.1:0",
		"--database", database, "--no-grading", "--checkpoints", dir)
	defer func() { stop(); _ = cmd.Wait() }()
	NoError(t, cmd.Start())
	for ; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
			return
		}
	}
	t.Error("the checkpoint of an erased learner is still there")
}

func TestPlayIsTheSameFromACheckpoint(t *testing.T) {
	module, cache := testlab.Module(t), t.TempDir()
	t.Setenv("XDG_CACHE_HOME", cache)
	t.Setenv("HOME", cache)
	attempt := func() string {
		var out bytes.Buffer
		p := &cli.ScriptSession{Exercise: "kill-the-leader", Seed: 1, Record: filepath.Join(t.TempDir(), "run.json"), Out: &out, Errs: &out}
		if err := p.Run(t.Context(), module, strings.NewReader("lab kill leader; date\n"), false); err != notPassed {
			t.Fatal(err)
		}
		return out.String() + ReadFile(t, p.Record)
	}
	first := attempt()
	base, _ := os.UserCacheDir()
	files, _ := filepath.Glob(filepath.Join(base, "quorumlab", "startups", "*"))
	if len(files) != 1 {
		t.Fatalf("the checkpoints are %v, want one", files)
	}
	if again := attempt(); again != first {
		t.Errorf("from a checkpoint:\n%s\nwithout:\n%s", again, first)
	}
	NoError(t, os.Truncate(files[0], 1000))
	if again := attempt(); again != first {
		t.Errorf("with a truncated checkpoint:\n%s\nwithout:\n%s", again, first)
	}
}
