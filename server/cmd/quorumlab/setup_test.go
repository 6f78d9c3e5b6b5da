package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestCheckNamesTheLineThatFailed_slow(t *testing.T) {
	const start = "  etcdctl put city Oslo\n"
	for _, test := range []struct {
		old, now string
		want     []string
	}{
		{"start: |\n", "fault: lab disk m2 slwo 200ms\nstart: |\n  etcdclt put a 1\n  etcdctl member lsit\n", []string{
			"yaml:7: fault: `lab disk m2 slwo 200ms` exited with status 2: lab disk: ",
			"yaml:9: start: `etcdclt put a 1` exited with status 127",
			"yaml:10: start: `etcdctl member lsit` has an unknown subcommand",
		}},
		{start, "  false || [ a = b ] && :\n  if false; then :; fi; false &\n  for f in a b; do\n    cat $f\n  done\n" + start, []string{
			"yaml:11: start: `cat $f` exited with status 1: cat: a: No such file",
		}},
		{"check: expect", "check: |\n      echo fine\n      echo a | grep -q b\n      expect", []string{
			"yaml:23: check: `grep -q b` exited with status 1 and printed nothing",
		}},
		{"start: |\n", "files: [{from: task.md, to: a}, {from: task.md, to: a/b}]\nstart: |\n", []string{
			"yaml:7: files: mkdir",
		}},
		{"check: expect", "check: exepct", []string{"yaml:21: check: failed at `exepct"}},
		{"start: |\n", "fault: >\n  true\n\n  etcdctl put a 1 --leese 3\nstart: |\n", []string{
			"yaml:10: fault: `etcdctl put a 1 --leese 3` exited with status 1: Error: unknown flag",
		}},
	} {
		dir, edit := newExercise(t)
		edit(test.old, test.now)
		args := withLab(t, "exercise", "check", "--draft", "--seeds", "1", "--attempt", "solution", dir)
		_, errs, err := quorumlab(t, "", args...)
		if !strings.Contains(errs, " exercise check --draft --seeds 1 ") {
			t.Errorf("no command that repeats the failure:\n%s", errs)
		}
		for _, want := range test.want {
			located := regexp.MustCompile(`yaml:\d+: `).FindAllString(errs, -1)
			if !strings.Contains(errs, want) || err == nil || len(located) != len(test.want) {
				t.Errorf("want %q, got %v:\n%s", want, err, errs)
			}
		}
	}
}

func TestCheckExplainsAMistypedAttempt_slow(t *testing.T) {
	dir, _ := newExercise(t)
	solution, _ := os.ReadFile(filepath.Join(dir, "solution.sh"))
	_ = os.Mkdir(filepath.Join(dir, "alternatives"), 0o700)
	for _, test := range []struct{ attempt, script, want string }{
		{"solution", "false\n" + string(solution), ""},
		{"solution", "# Repair\n\nlab strat m1\n", "solution.sh:3: `lab strat m1` fails: lab: "},
		{"alternatives/a", "[ ! -e a ]\ncat > a <<E\n[ ! -e a ]\nE\n[ ! -e a ]\n", "a.sh:5: `[ ! -e a ]` fails: exit status 1"},
		{"wrong/a", "# stops at: ectd\ntrue\n", "its first line names ectd, which is not a step"},
	} {
		if err := os.WriteFile(filepath.Join(dir, test.attempt+".sh"), []byte(test.script), 0o600); err != nil {
			t.Fatal(err)
		}
		args := withLab(t, "exercise", "check", "--draft", "--seeds", "1", "--attempt", test.attempt, dir)
		_, errs, err := quorumlab(t, "", args...)
		if passes := test.want == ""; (err == nil) != passes || (errs == "") != passes || !strings.Contains(errs, test.want) {
			t.Errorf("want %q, got %v:\n%s", test.want, err, errs)
		}
	}
}

func TestADraftWithFilesCanBePlayed(t *testing.T) {
	dir, edit := newExercise(t, "--topology", "bare")
	edit("steps:", "files: [{from: hi, to: \"/opt/it's/\", machines: server-2}, {from: hi, to: ~/key, mode: 600}]\nsteps:")
	if os.RemoveAll(filepath.Join(dir, "wrong")) != nil ||
		os.WriteFile(filepath.Join(dir, "hi"), []byte("#!/bin/sh\r\necho on $(hostname)\r\n"), 0o600) != nil {
		t.Fatal("cannot edit the exercise")
	}
	args := withLab(t, "play", "--exercise", "my-exercise", "--exercises", dir)
	out, _, err := quorumlab(t, "ssh server-2 '/opt/*/hi'; stat -c %a key\n", args...)
	if err != notPassed || !strings.HasSuffix(out, "\non server-2\n600\n") {
		t.Errorf("%v\n%s", err, out)
	}
	_, _, err = quorumlab(t, "", "exercise", "check", dir)
	if err == nil || !strings.Contains(err.Error(), "expected at least two wrong attempts") {
		t.Errorf("the check of a draft: %v", err)
	}
}

func TestOnlyATraceShowsTheSourceOfACheck(t *testing.T) {
	dir, edit := newExercise(t)
	edit("check: expect", "check: echo a | grep -q the-answer; expect")
	solution := filepath.Join(dir, "solution.sh")
	args := withLab(t, "play", "--json", "--exercise", "my-exercise", "--exercises", dir, solution)
	plain, result, err := quorumlab(t, "", args...)
	if err != notPassed || strings.Contains(result, "the-answer") {
		t.Errorf("without --trace: %v\n%s", err, result)
	}
	traced, notes, err := quorumlab(t, "", append(args, "--trace")...)
	if err != notPassed || !strings.Contains(notes, "check: `grep -q the-answer` exited with status 1") {
		t.Errorf("with --trace: %v\n%s", err, notes)
	}
	if traced != plain || !strings.HasPrefix(notes, result) {
		t.Errorf("--trace changed the run:\n%s%s\nwant:\n%s%s", traced, notes, plain, result)
	}
}

func TestPlayReportsAFailedSetup(t *testing.T) {
	for fault, want := range map[string]string{
		"lab kil m2; sleep 1":       "yaml:7: fault: `lab kil m2` exited",
		"etcdctl put a 1 --leese 3": "unknown flag: --leese",
		"cat missing":               "yaml:7: fault: `cat missing` exited",
		"cat missing; true":         "yaml:7: fault: `cat missing` exited",
		"cat missing || true":       "",
	} {
		dir, edit := newExercise(t)
		edit("start: |\n", "fault: "+fault+"\nstart: |\n")
		args := withLab(t, "play", "--exercise", "my-exercise", "--exercises", dir, filepath.Join(dir, "solution.sh"))
		out, errs, err := quorumlab(t, "", args...)
		if refused := err != nil && out == ""; refused != (want != "") || !strings.Contains(errs, want) {
			t.Errorf("%s: want %q, got %v\n%s%s", fault, want, err, out, errs)
		}
	}
}

func TestTraceNeedsAnExerciseAndNoRecording(t *testing.T) {
	for want, flags := range map[string][]string{
		"requires --exercise":          nil,
		"cannot be used with --record": {"--exercise", "kill-the-leader", "--record", filepath.Join(t.TempDir(), "run")},
	} {
		_, _, err := quorumlab(t, "", append([]string{"play", "--trace"}, flags...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestNewExerciseWarnsOfABuiltInName(t *testing.T) {
	for id, warns := range map[string]bool{"kill-the-leader": true, "our-outage": false} {
		_, errs, err := quorumlab(t, "", "exercise", "new", filepath.Join(t.TempDir(), id))
		if err != nil || strings.Contains(errs, "will replace the built-in exercise") != warns {
			t.Errorf("%s: got %v, %q", id, err, errs)
		}
	}
}
