package main

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
	"quorumlab/server/workshop/grading"
)

func TestInvalidGradingFlags(t *testing.T) {
	needSite(t)
	t.Setenv("PATH", "")
	t.Setenv("QUORUMLAB_DATABASE", "")
	for line, want := range map[string]string{
		"grader":                      "--database or QUORUMLAB_DATABASE is required",
		"grader --engine v8":          "expected auto, node or wazero",
		"grader --grading-timeout 0s": "must be between",
		"serve --engine node":         "install Node.js",
		"serve --addr 127.0.0.1:0 --metrics-addr 9464": "--metrics-addr: ",
		"serve --no-grading":                           "requires --database",
	} {
		if _, _, err := quorumlab(t, "", strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}

// This also runs the engine script that is embedded in the binary.
func TestNewerLabsAndExercisesAreLeftToNewerGraders_slow(t *testing.T) {
	needSite(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, newerLab := t.Context(), strings.Repeat("a", 64)
	stored := func(sum string) (engine.Lab, bool) {
		unknownSection := engine.JoinSections(engine.Section{ID: 99})
		return engine.Lab{SHA256: sum, Wasm: func() ([]byte, error) { return unknownSection, nil }}, true
	}
	options := grading.VerifierOptions{Replays: 1, Timeout: time.Hour}
	c := grading.StartVerifier(ctx, &course.LabSource{Engine: "node"}, stored, &course.Known{}, options, slog.New(slog.DiscardHandler))
	check(c.Wait(ctx))
	all, err := exercises.All()
	check(err)
	current, err := edition.Of(all[0])
	check(err)
	begin, err := c.Engine.Begin(ctx, c.Labs.Today())
	check(err)
	player, err := engine.StartPlayerIn("", begin, engine.PlayOptions{World: all[0].World, Exercise: &course.Judgeables(all[:1])[0]})
	check(err)
	check(player.Close())
	replay := func(e *workshop.Edition, lab string) error {
		rec := player.Recording()
		rec.Lab = lab
		_, err := c.JudgeClass(ctx, "", e, func() (*recording.Recording, error) { return rec, nil })
		return err
	}
	check(replay(current, c.Labs.Today()))

	newer := &workshop.Edition{Variants: []workshop.Variant{{Spec: []byte(`{"newField":1}`)}}}
	for lab, e := range map[string]*workshop.Edition{c.Labs.Today(): newer, newerLab: current} {
		e.ScriptLab = lab
		_, scriptErr := c.JudgeScript(ctx, "", e, "true", 1)
		if err := replay(e, lab); !errors.Is(err, workshop.ErrUnsupported) || !errors.Is(scriptErr, workshop.ErrUnsupported) {
			t.Errorf("lab %.8s: a recording gives %v, and a script %v", lab, err, scriptErr)
		}
	}
}
