package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop/grading"
)

// TestWaiting is the part of `make bench ONLY=waiting` that measures grading and play. It is a test because it uses the
// workshop's test server.
func TestWaiting(t *testing.T) {
	if os.Getenv("BENCH") == "" {
		t.Skip("a benchmark; run `make bench ONLY=waiting`")
	}
	compiled := compileEngine(t, "wazero") // measure cannot see the CPU time of child processes
	measureSubmission(t, compiled)
	measurePauses(t, compiled)
	measurePlay(t)
}

const waitingExercise = "one-control-plane-down" // three control plane nodes

func printRatio(name string, value, base time.Duration, of string) {
	fmt.Printf("%-44s%6.2f  (%d ms; %s: %d)\n", name, value.Seconds()/base.Seconds(), value.Milliseconds(), of, base.Milliseconds())
}

func measure(work func()) (wall, cpu time.Duration) {
	used := func() time.Duration {
		var usage syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	start, before := time.Now(), used()
	work()
	return time.Since(start), used() - before
}

// fullReplay grades a run without checkpoints, and returns the mean of two times.
func (r *classroom) fullReplay(rec *recording.Recording) (wall, cpu time.Duration) {
	e, err := r.Store.Records.Edition(r.T.Context(), r.ID, r.exercise.ID)
	NoError(r.T, err)
	wall, cpu = measure(func() {
		for range 2 {
			_, err := r.compiled.JudgeClass(r.T.Context(), "", e, func() (*recording.Recording, error) { return rec, nil })
			NoError(r.T, err)
		}
	})
	return wall / 2, cpu / 2
}

// measureSubmission has a command every 25 seconds.
func measureSubmission(t *testing.T, compiled *grading.Verifier) {
	r := newClassroom(t, compiled, waitingExercise, "")
	rec := r.solve(slices.Repeat([]time.Duration{25 * time.Second}, 21)...)
	fullWall, fullCPU := r.fullReplay(rec)
	var run *Run
	_, preparing := measure(func() { run = r.work(rec, noSteps, func() { NoError(t, r.preparer.Drain(t.Context())) }) })
	wall, cpu := measure(func() { r.submit(run) })
	printRatio(fmt.Sprintf("Submission to grade, %d-second run", rec.Ticks/100), wall, fullWall, "full replay")
	printRatio("CPU to prepare and grade it", preparing+cpu, fullCPU, "full replay")
}

// measurePauses has five pauses of 100 seconds, each after a passed step. No core is free to prepare the run.
func measurePauses(t *testing.T, compiled *grading.Verifier) {
	r := newClassroom(t, compiled, waitingExercise, "&partial=1")
	rec := r.solve(append([]time.Duration{20 * time.Second}, slices.Repeat([]time.Duration{100 * time.Second}, 5)...)...)
	_, full := r.fullReplay(rec)
	grade := func() {
		_, err := r.Store.Work.SubmitUnfinished(t.Context())
		NoError(t, err)
		NoError(t, r.Judging.Drain(t.Context()))
	}
	_, cpu := measure(func() { r.submit(r.work(rec, func(inputs int) int { return min(inputs-1, 5) }, grade)) })
	if graded := Column(t, r.Store, "SELECT id FROM submissions WHERE state = 'judged'"); len(graded) != 6 {
		t.Fatalf("the run was graded %d times, want 6", len(graded))
	}
	printRatio("CPU to grade a run with five pauses", cpu, full, "full replay")
}

// measurePlay prints medians of five times.
func measurePlay(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	report := func(name, script, answer string, args func(round int) []string) {
		var times []time.Duration
		for round := range 6 {
			times = append(times, timeToAnswer(t, exec.Command("../../../dist/quorumlab", args(round)...), script, answer))
		}
		warm := slices.Sorted(slices.Values(times[1:])) // round 0 fills the cache
		fmt.Printf("%-44s%6.1f s\n", name, warm[2].Seconds())
	}
	report("play, one etcdctl put", "etcdctl put a b", "OK", func(int) []string { return []string{"play"} })
	incident := func(number int) []string { return []string{"play", "--incident", fmt.Sprint(number)} }
	report("play --incident, the same number again", "echo $((6 * 7))", "42", func(int) []string { return incident(42) })
	report("play --incident, a new number", "echo $((6 * 7))", "42", func(round int) []string { return incident(43 + round) })
}

func timeToAnswer(t *testing.T, cmd *exec.Cmd, script, answer string) time.Duration {
	cmd.Stdin = strings.NewReader(script + "\n")
	out, err := cmd.StdoutPipe()
	NoError(t, err)
	start := time.Now()
	NoError(t, cmd.Start())
	defer cmd.Wait()
	defer cmd.Process.Kill()
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if lines.Text() == answer {
			return time.Since(start)
		}
	}
	t.Fatalf("%s did not print %s", cmd, answer)
	return 0
}
