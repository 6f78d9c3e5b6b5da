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

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// sealedGrace is the time that a workshop server allows for the end of a sealed task.
const sealedGrace = 2 * time.Minute

// asSealedTask returns what a player needs of an exercise, as a task of a sealed exam.
func asSealedTask(t *testing.T, e *exercises.Exercise) *exercises.Exercise {
	spec := e.Spec.Seal("sealed")
	text, err := json.Marshal(spec)
	if err == nil {
		text, err = recording.Canonical(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	return &exercises.Exercise{Spec: *spec, JSON: text, SHA256: fmt.Sprintf("%x", sha256.Sum256(text))}
}

// sealedCase plays a script as a sealed task, which must end with a verdict that is accepted.
func sealedCase(name string, task *exercises.Exercise, script string, accept func(*engine.Verdict) bool) attemptCase {
	return attemptCase{
		name:    name,
		grace:   sealedGrace,
		forSeed: func(uint64) (*exercises.Exercise, string) { return task, script },
		problem: func(v *engine.Verdict) string {
			if v.Complete && accept(v) {
				return ""
			}
			return fmt.Sprintf("it unexpectedly earns %d of %d points: %+v", v.Points, v.Of, v.Verdict)
		},
	}
}

func earns(points int) func(*engine.Verdict) bool {
	return func(v *engine.Verdict) bool { return v.Points == points }
}

func TestSealedTaskOnACluster(t *testing.T) {
	e := exerciseNamed(builtInExercises(t), "cka-backup")
	const manifest = "/etc/kubernetes/manifests/etcd.yaml"
	const stop, start = "mv " + manifest + " /root\nsleep 30\n", "mv /root/etcd.yaml " + manifest + "\nsleep 40\n"
	const wipe = stop + "rm -rf /var/lib/etcd\n" + start
	task := asSealedTask(t, e)
	checkAttempts(t, 1, []attemptCase{
		sealedCase("solved", task, e.Solution, earns(5)),
		sealedCase("a fatal mistake, repaired", task, stop+start+e.Solution, earns(3)),
		sealedCase("a fatal mistake, left", task, e.Solution+stop, earns(1)),
		sealedCase("wiped after idling", task, e.Solution+"lab wait 15s\n"+wipe, earns(1)),
		sealedCase("wiped after sleeping", task, e.Solution+"sleep 15\n"+wipe, earns(1)),
	})
}

func TestSealedTaskRestartsAnEditedService(t *testing.T) {
	e := exerciseNamed(builtInExercises(t), "new-addresses")
	const oldSettings = "sed -i s/10.0.0.5/10.0.0.1/g /etc/etcd/etcd.env\n"
	task := asSealedTask(t, e)
	checkAttempts(t, 1, []attemptCase{
		sealedCase("solved", task, e.Solution, earns(6)),
		sealedCase("unable to restart", task, e.Solution+oldSettings, earns(5)),
	})
}

func TestSealedTaskRefusesInputsThatCannotBeGraded(t *testing.T) {
	spec := exerciseNamed(builtInExercises(t), "put-and-get").Spec.Seal("sealed")
	spec.Steps = slices.Clone(spec.Steps)
	spec.Steps[0].HoldMicros = 0
	spec.Steps[0].HoldMicros = (2*time.Hour - 10*time.Second).Microseconds() - spec.EndMicros() // leaves ten seconds for inputs
	text, _ := json.Marshal(spec)
	synctest.Test(t, func(t *testing.T) {
		output := ""
		w, err := cluster.New(spec.World, func(line []byte) {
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
	e := levels[0].Variants[i]
	repair, resolve, _ := strings.Cut(e.Solution, "lab resolve")
	task := asSealedTask(t, e)
	i = slices.IndexFunc(levels[0].Variants, func(e *exercises.Exercise) bool { return e.Spec.Incident.SelfHealing })
	selfHealing := asSealedTask(t, levels[0].Variants[i])
	checkAttempts(t, 1, []attemptCase{
		sealedCase("recovered without the learner", selfHealing, "true", earns(0)),
		sealedCase("solved", task, e.Solution, earns(4)),
		sealedCase("repaired and escalated", task, repair+"lab escalate\n", earns(3)),
		sealedCase("resolved without a repair", task, "lab resolve"+resolve, earns(0)),
		sealedCase("powered off afterwards", task, e.Solution+"poweroff\n\n", earns(0)),
	})
}

// An exam can include any exercise that is done at the shell.
func TestSealedExercises_slow(t *testing.T) {
	if simtest.Round() == 0 {
		t.Skip("`make prove` plays every exercise and incident as a sealed task")
	}
	_, causes, err := exercises.OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	var cases []attemptCase
	for _, e := range append(builtInExercises(t), causes...) {
		if e.Kind == exercises.Runbook || e.Kind == exercises.Program {
			continue
		}
		task := asSealedTask(t, e)
		cases = append(cases, sealedCase(e.ID+"/solution", task, e.Solution, func(v *engine.Verdict) bool { return v.Passed }))
		cases = append(cases, sealedCase(e.ID+"/nothing", task, "true", earns(0)))
	}
	checkAttempts(t, 1, cases)
}
