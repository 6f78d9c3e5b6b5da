package exercises

import (
	"errors"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/grader"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/lab/machine/shellparse"
	"quorumlab/lab/observe/condition"
)

// version reads the format of the file, which changes nothing while there is only one.
func (y *yamlReader) version() value {
	const only = 2
	form := numberForm(only, only)
	form.name = "2"
	return value{form, func(n *yaml.Node) {
		if v, ok := courseyaml.Int(n); !ok || v != only {
			y.mistake(n, "version: remove this line, because every exercise is graded in the same way")
		}
	}}
}

// script reads a shell script, and reports a syntax error at its line in the YAML file.
func (y *yamlReader) script(into *string) value {
	return value{textForm, func(n *yaml.Node) {
		y.text(into).read(n)
		script, err := shellparse.Parse(*into)
		if parse, ok := errors.AsType[syntax.ParseError](err); ok {
			line := y.position(n).Line + int(parse.Pos.Line()) - 1
			y.mistakeOnLine(line, "shell syntax: %s", parse.Text)
		} else if err != nil {
			y.mistake(n, "shell syntax: %v", err)
		} else {
			lintPasted(script, y.reportIn(n))
		}
	}}
}

// check reads a check script. It reports mistakes that are valid shell syntax but would not work as intended.
func (y *yamlReader) check(into *string) value {
	return value{textForm, func(n *yaml.Node) {
		y.script(into).read(n)
		if n.Style&yaml.FoldedStyle != 0 {
			y.mistake(n, "write `check: |`, because `>` joins the lines of the script into one command")
		}
		script, err := shellparse.Parse(*into)
		if err != nil {
			return // already reported
		}
		lintCheck(script, y.reportIn(n))
	}}
}

// reportIn returns a function that reports a part of the script in n, at its line in the YAML file.
func (y *yamlReader) reportIn(n *yaml.Node) func(at syntax.Node, message string) {
	return func(at syntax.Node, message string) {
		y.mistakeOnLine(y.position(n).Line+int(at.Pos().Line())-1, "%s", message)
	}
}

// completeStep applies the rules that involve several fields of a step.
func (y *yamlReader) completeStep(n *yaml.Node, step *grader.Step) {
	if n.Kind != yaml.MappingNode {
		return
	}
	given := map[string]bool{}
	for i := 0; i < len(n.Content); i += 2 {
		given[n.Content[i].Value] = true
	}
	if !given["until"] && !given["check"] {
		y.mistake(n, "a step must have until, check, or both")
	}
	if given["holds_until"] && step.Final {
		y.mistake(courseyaml.Field(n, "final"), "a step holds either until the end or until another step; remove final or holds_until")
	}
	if !given["final"] && !given["holds_until"] {
		step.Final = given["check"] || !given["while"] && y.describesState(step.Until)
	}
}

func (y *yamlReader) describesState(until string) bool {
	c, err := y.reader.conditions.compile(until, condition.Position{})
	return err == nil && !c.IsAboutHistory()
}

// laterStep reads the ID of a step that has not been read yet.
func (y *yamlReader) laterStep(into *string) value {
	return value{idForm, func(n *yaml.Node) {
		*into = n.Value
		y.holdsUntil = append(y.holdsUntil, reference{n, len(y.reader.exercise.Spec.Steps)})
	}}
}

// reference is a value of holds_until, with the index of its own step.
type reference struct {
	node *yaml.Node
	from int
}

func (y *yamlReader) checkHoldsUntil() {
	for _, r := range y.holdsUntil {
		var later []string
		for _, step := range y.reader.exercise.Spec.Steps[r.from+1:] {
			later = append(later, step.ID)
		}
		if later == nil {
			y.mistake(r.node, "holds_until: no step follows this one; remove the line, and the step must hold at the end")
		} else if !slices.Contains(later, r.node.Value) {
			y.mistake(r.node, "holds_until: expected the ID of one later step: %s", strings.Join(later, ", "))
		}
	}
}
