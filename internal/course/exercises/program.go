package exercises

import (
	"io/fs"
	"path"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/courseyaml"
)

// ignoreTag keeps a Go starter out of the module that contains the exercise. Learners get the file without it.
const ignoreTag = "//go:build ignore\n\n"

// readProgramFiles reads starter.EXT and solution.EXT, which may be in any language.
func (r *reader) readProgramFiles() {
	e := r.exercise
	e.Starter, e.StarterName = r.source("starter", "a client that fails")
	e.Solution, _ = r.source("solution", "a client that passes")
}

// source returns the one file with a base name, and the name under which a learner saves it.
func (r *reader) source(base, what string) (text, name string) {
	found, _ := fs.Glob(r.folder.FS, r.file(base+".*"))
	if len(found) != 1 {
		r.mistake(r.where(base+".*"), "expected %s in exactly one file, such as %s.go, but found %d", what, base, len(found))
		return "", ""
	}
	text = string(coursefs.TextOrBytes([]byte(r.text(path.Base(found[0]), what))))
	if !utf8.ValidString(text) {
		r.mistake(r.where(path.Base(found[0])), "this is not valid UTF-8; save the file as UTF-8")
	}
	return strings.TrimPrefix(text, ignoreTag), "main" + path.Ext(found[0])
}

// checkProgram refuses the fields that have no effect when the steps are judged once and nobody types.
func (y *yamlReader) checkProgram(root *yaml.Node) {
	e := y.reader.exercise
	refuse := func(in *yaml.Node, message string, names ...string) {
		for _, name := range names {
			if found := courseyaml.Field(in, name); found != in {
				y.mistake(found, "%s: %s", name, message)
			}
		}
	}
	if e.Kind != Program {
		refuse(root, "requires `kind: program`", "scenario", "scenario_timeout")
		return
	}
	if !e.Spec.IsProgram() {
		y.mistake(courseyaml.Field(root, "kind"), "a programming exercise requires a scenario")
	}
	const unavailable = "not available in a programming exercise"
	refuse(root, unavailable, "vary", "allow", "par", "may_lose")
	if cluster := courseyaml.Field(root, "cluster"); cluster != root {
		refuse(cluster, unavailable, "topology", "tls")
	}
	if steps := courseyaml.Field(root, "steps"); steps.Kind == yaml.SequenceNode {
		for _, step := range steps.Content {
			refuse(step, unavailable, "while", "stays", "hold", "within", "final", "holds_until", "credit", "fatal", "hint", "hints")
		}
	}
}
