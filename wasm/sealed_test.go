//go:build !wasip1

package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/rotation"
	"quorumlab/lab"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// sealedVerdict plays a script as a sealed task. The player ends it after the time that a workshop server allows.
func sealedVerdict(t *testing.T, executor play.Executor, e *exercises.Exercise, script string) grader.Verdict {
	spec := e.Spec.Seal("sealed")
	text, err := json.Marshal(spec)
	if err == nil {
		text, err = recording.Canonical(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	outcome, err := executor.Play(t.Context(), &play.Attempt{
		Exercise: judge.Exercise{SHA256: fmt.Sprintf("%x", sha256.Sum256(text)), JSON: text, Spec: spec},
		Seed:     1, Script: script, Grace: 2 * time.Minute,
	})
	if err != nil {
		t.Fatal(err)
	} else if !outcome.Verdict.Complete {
		t.Errorf("%s has no verdict after:\n%s", e.ID, script)
	}
	return outcome.Verdict.Verdict
}

func TestSealedTaskOnACluster(t *testing.T) {
	e, executor := exerciseNamed(builtInExercises(t), "cka-backup"), native(t)
	const manifest = "/etc/kubernetes/manifests/etcd.yaml"
	const stop, start = "mv " + manifest + " /root\nsleep 30\n", "mv /root/etcd.yaml " + manifest + "\nsleep 40\n"
	const wipe = stop + "rm -rf /var/lib/etcd\n" + start
	for _, test := range []struct {
		name, script string
		want         int
	}{
		{"solved", e.Solution, 5},
		{"a fatal mistake, repaired", stop + start + e.Solution, 3},
		{"a fatal mistake, left", e.Solution + stop, 1},
		{"wiped after idling", e.Solution + "lab wait 15s\n" + wipe, 1},
		{"wiped after sleeping", e.Solution + "sleep 15\n" + wipe, 1},
	} {
		if v := sealedVerdict(t, executor, e, test.script); v.Points != test.want {
			t.Errorf("%s: got %+v, want %d points", test.name, v, test.want)
		}
	}
}

func TestSealedTaskRefusesInputsThatCannotBeGraded(t *testing.T) {
	spec := exerciseNamed(builtInExercises(t), "put-and-get").Spec.Seal("sealed")
	spec.Steps = slices.Clone(spec.Steps)
	spec.Steps[0].HoldMicros = (2*time.Hour - 12*time.Second).Microseconds() // leaves ten seconds for inputs
	text, _ := json.Marshal(spec)
	synctest.Test(t, func(t *testing.T) {
		output := ""
		w, err := lab.New(spec.World, func(line []byte) {
			if e, _ := event.Decode(line); e.Type == event.Output {
				output += e.Text
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		attach(w)
		inputs := map[int]string{
			0:    fmt.Sprintf(`{"type":"exercise","sha256":"%x","spec":%s}`, sha256.Sum256(text), text),
			999:  `{"type":"line","text":"echo in time"}`,
			1000: `{"type":"line","text":"echo too late"}`,
		}
		for tick := range 1010 {
			if input, ok := inputs[tick]; ok {
				_ = w.Input([]byte(input)) // the output shows whether it was accepted
			}
			w.RunTick()
		}
		if spec.LastInputTick() != 999 || !strings.HasPrefix(output, "in time\nlab: this task has reached its limit") ||
			strings.Contains(output, "too late") {
			t.Errorf("the last tick is %d, and the terminal shows:\n%s", spec.LastInputTick(), output)
		}
	})
}

func TestSealedIncident_slow(t *testing.T) {
	levels, _, err := exercises.OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(levels[0].Variants, func(e *exercises.Exercise) bool { return len(e.Spec.Incident.Reboot) > 0 })
	e, executor := levels[0].Variants[i], native(t)
	repair, resolve, _ := strings.Cut(e.Solution, "lab resolve")
	for script, want := range map[string]int{
		e.Solution:                  4,
		repair + "lab escalate\n":   3,
		"lab resolve" + resolve:     1,
		e.Solution + "poweroff\n\n": 1,
	} {
		if v := sealedVerdict(t, executor, e, script); v.Points != want {
			t.Errorf("%s\ngot %+v, want %d points", script, v, want)
		}
	}
}

// An exam can include any exercise that is done at the shell.
func TestSealedExercises_slow(t *testing.T) {
	if rotation.Round() == 0 {
		t.Skip("`make prove` plays every exercise and incident as a sealed task")
	}
	_, causes, err := exercises.OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	executor := native(t)
	for _, e := range append(builtInExercises(t), causes...) {
		if e.Kind == exercises.Runbook || e.Kind == exercises.Program {
			continue
		}
		t.Run(e.ID, func(t *testing.T) {
			t.Parallel()
			if v := sealedVerdict(t, executor, e, e.Solution); !v.Passed {
				t.Errorf("the solution earns %d of %d: %+v", v.Points, v.Of, v)
			}
			if e.Kind == exercises.Incident { // some recover by themselves
				return
			}
			if v := sealedVerdict(t, executor, e, "true"); v.Points > 0 {
				t.Errorf("doing nothing earns %d of %d: %+v", v.Points, v.Of, v)
			}
		})
	}
}
