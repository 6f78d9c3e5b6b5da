package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/testlab"
	"quorumlab/lab/recording"
	"quorumlab/server/operate"
)

func TestScriptStopsOnlyWhereItMust(t *testing.T) {
	module := testlab.Module(t)
	for _, c := range []struct {
		name, script string
		strict       bool
		transcript   string
		err          string
	}{
		{name: "a failed command", script: "false\necho $?\n", transcript: "$ false\n$ echo $?\n1\n"},
		{name: "a failed command in a test", script: "false\necho later\n", strict: true, transcript: "$ false\n",
			err: "test.sh: line 1: `false` exited with status 1"},
		{name: "exit", script: "false || exit 3\necho later\n", transcript: "$ false || exit 3\n", err: "exit status 3"},
		{name: "an open quote", script: "echo 'a\n", err: "the script ended in the middle of a command; look for an unclosed quote, block or here-document"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out strings.Builder
			session := &ScriptSession{
				World:    recording.World{Members: 1},
				Seed:     1,
				Patience: time.Minute,
				Record:   filepath.Join(t.TempDir(), "run.json"),
				Strict:   c.strict,
				Out:      &out,
				Errs:     io.Discard,
			}
			if c.strict {
				session.Test = operate.NewStrictTest("test.sh")
			}
			message := ""
			if err := session.Run(t.Context(), module, strings.NewReader(c.script), true); err != nil {
				message = err.Error()
			}
			if message != c.err || out.String() != c.transcript {
				t.Errorf("got %q and error %q, want %q and %q", out.String(), message, c.transcript, c.err)
			}
			if _, err := os.Stat(session.Record); err != nil {
				t.Errorf("the run was not recorded: %v", err)
			}
		})
	}
}

func TestAProgrammingExerciseNeedsUp(t *testing.T) {
	session := ScriptSession{Exercise: "exact-counter", Errs: io.Discard}
	if _, err := session.options(false); err == nil || !strings.Contains(err.Error(), "`quorumlab up --exercise exact-counter -- COMMAND`") {
		t.Errorf("got %v", err)
	}
}

func TestExerciseChoosesTheClusterAndStaysOutOfTheTranscript(t *testing.T) {
	var out, errs strings.Builder
	session := &ScriptSession{Exercise: "split-six", World: recording.World{Members: 3}, Out: &out, Errs: &errs}
	options, err := session.options(false)
	if err != nil {
		t.Fatal(err)
	}
	if options.World.Members != 6 || options.Exercise.Spec.ID != "split-six" {
		t.Errorf("got %d members for %s", options.World.Members, options.Exercise.Spec.ID)
	}
	if out.Len() > 0 || !strings.HasPrefix(errs.String(), session.trace.Exercise.Title) {
		t.Errorf("the task belongs on standard error; got %q and %q", out.String(), errs.String())
	}
}
