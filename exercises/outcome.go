package exercises

import (
	"errors"

	"go.yaml.in/yaml/v4"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/grader"
	"quorumlab/internal/shellparse"
)

// version reads the format version. Version 1 is stored as 0, so exercises of earlier releases keep their hashes.
func (y *yamlReader) version() value {
	into := &y.reader.exercise.Spec.Version
	number := y.number(into, 1, grader.OutcomeVersion)
	return value{number.form, func(n *yaml.Node) {
		if number.read(n); *into == 1 {
			*into = 0
		}
	}}
}

// sinceVersion2 records the use of a field that version 1 lacks. The version may come later in the file.
func (y *yamlReader) sinceVersion2(v value) value {
	return value{v.form, func(n *yaml.Node) {
		y.version2 = append(y.version2, n)
		v.read(n)
	}}
}

func (y *yamlReader) checkVersion() {
	if len(y.version2) > 0 && y.reader.exercise.Spec.Version < grader.OutcomeVersion {
		y.mistake(y.version2[0], "check, final, reboot, lasting, fault and allow require `version: 2` at the top of the file")
	}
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

func (y *yamlReader) allow() value {
	allow := &y.reader.exercise.Spec.Allow
	fields := []field{
		{"change", false, "Keys or objects whose content may change, such as /shop/* or " +
			"deployments/shop/web#spec.replicas.", y.texts(&allow.Change)},
		{"delete", false, "Keys or objects that may be deleted, re-created or changed.", y.texts(&allow.Delete)},
		{"separate_clusters", false, "Allows the running members to belong to different clusters.", y.boolean(&allow.SeparateClusters)},
		{"insecure", false, "Authentication and TLS checks may be turned off.", y.boolean(&allow.Insecure)},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) { y.fields(n, "allow", fields) }}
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
	if !given["final"] {
		step.Final = given["check"]
	}
}
