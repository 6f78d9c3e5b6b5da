package exercises

import (
	"strings"
	"testing"
	"testing/fstest"
)

const programYAML = `version: 2
kind: program
title: Write
lesson: some-lesson
minutes: 5
level: 2
cluster: {members: 3}
scenario: sleep 1
steps:
  - id: written
    title: It is written
    until: revision > 1
`

func programFolder(old, new string, more ...string) fstest.MapFS {
	files := fstest.MapFS{
		"own/exercise.yaml": {Data: []byte(strings.Replace(programYAML, old, new, 1))},
		"own/task.md":       {Data: []byte("Write a key.")},
		"own/starter.py":    {Data: []byte("pass\n")},
		"own/solution.go":   {Data: []byte("//go:build ignore\n\npackage main\n")},
	}
	for _, name := range more {
		files["own/"+name] = &fstest.MapFile{Data: []byte("x")}
	}
	return files
}

func TestProgramInAnyLanguage(t *testing.T) {
	e := load(t, programFolder("", ""))
	if e.Starter != "pass\n" || e.StarterName != "main.py" || e.Solution != "package main\n" || !e.Spec.IsProgram() {
		t.Errorf("got %+v", e)
	}
	if rules := e.Spec.Rules(); rules != nil {
		t.Errorf("it announces default rules that are not enforced: %q", rules)
	}
}

func TestProgramErrors(t *testing.T) {
	for want, files := range map[string]fstest.MapFS{
		"own/exercise.yaml:7:11: scenario: requires `kind: program`": programFolder("kind: program\n", ""),
		"own/exercise.yaml:2:7: a programming exercise requires a":   programFolder("scenario: sleep 1\n", ""),
		"own/exercise.yaml:8: shell syntax":                          programFolder("sleep 1", "sleep (1"),
		"own/exercise.yaml:7:28: tls: not available":                 programFolder("3}", "3, tls: true}"),
		"own/exercise.yaml:13:11: hold: not available":               programFolder("> 1\n", "> 1\n    hold: 1s\n"),
		"own/exercise.yaml:6:6: par: not available":                  programFolder("level", "par: {commands: 1}\nlevel"),
		"own/starter.*: expected a client that fails in exactly one": programFolder("", "", "starter.go"),
	} {
		if _, err := Load(Folder{FS: files}); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, expected %s", err, want)
		}
	}
}
