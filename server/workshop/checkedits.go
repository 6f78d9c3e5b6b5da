package workshop

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/observe/condition"
)

// CheckEdit replaces a phrase in the condition and the check script of one step.
type CheckEdit struct {
	Step, Find, Replace string
	InTitle             bool // and in its title
}

// commonCommands are those that an edit may add to a check. Only a lab knows all commands, and during an exam there is
// no run whose regrade would reveal a misspelled one.
var commonCommands = strings.Fields(`expect fail etcdctl etcdutl kubectl systemctl crictl journalctl ssh openssl
	anonymous_urls from_yaml longest_wait next_runs written_by apiserver_members apiserver_prefix
	: [ test true false exit return break continue set read echo printf
	awk base64 cat cut diff find grep head jq ls sed sort stat tail tr uniq wc`)

func (edit CheckEdit) apply(v Variant) (Variant, error) {
	spec, err := grader.Parse(v.Spec)
	if err != nil {
		return v, err
	}
	i := spec.StepIndex(edit.Step)
	if i < 0 {
		return v, errNoStep
	}
	step := &spec.Steps[i]
	if !checkHas(*step, edit.Find) && (!edit.InTitle || !strings.Contains(step.Title, edit.Find)) {
		return v, nil
	}
	script := strings.ReplaceAll(step.Script, edit.Find, edit.Replace)
	if err := validateScript(script, spec); err != nil {
		return v, InField("replace", err)
	}
	step.Script = script
	step.Until = strings.ReplaceAll(step.Until, edit.Find, edit.Replace)
	if edit.InTitle {
		step.Title = strings.ReplaceAll(step.Title, edit.Find, edit.Replace)
	}
	if strings.TrimSpace(step.Title) == "" {
		return v, InField("replace", Invalid("the step would have no title"))
	}
	if strings.TrimSpace(step.Until+step.Script) == "" {
		return v, InField("replace", Invalid("the step would check nothing. Give full credit for it instead"))
	}
	if step.Until != "" {
		if _, err := condition.Compile(step.Until, condition.Position{File: "until"}); err != nil {
			return v, InField("replace", Invalid("the condition would be invalid: %v", err))
		}
	}
	return v.withSpec(spec)
}

func checkHas(step grader.Step, phrase string) bool {
	return strings.Contains(step.Until, phrase) || strings.Contains(step.Script, phrase)
}

// errUnchanged explains why the edit changes nothing.
func (edit CheckEdit) errUnchanged(spec *grader.Spec) error {
	advice := "Copy the text exactly as it is shown"
	for _, step := range spec.Steps {
		if step.ID != edit.Step && checkHas(step, edit.Find) {
			advice = "The text is in the check of “" + step.Title + "”, so select that step"
			break
		}
	}
	return InField("find", Invalid("this changes nothing in the step's check. %s", advice))
}

// validateScript refuses a check that would not load, or that runs a command which is neither common nor used in spec.
func validateScript(text string, spec *grader.Spec) error {
	script, err := exercises.ParseCheck(text)
	if err != nil {
		return Invalid("the check would be invalid: %v", err)
	}
	called, functions := commandsIn(script)
	known := slices.Concat(commonCommands, functions)
	for _, step := range spec.Steps {
		if old, err := exercises.ParseCheck(step.Script); err == nil {
			used, _ := commandsIn(old)
			known = append(known, used...)
		}
	}
	for _, name := range called {
		if !slices.Contains(known, name) {
			return Invalid("the check would run “%s”, which this form cannot add. Check its spelling. "+
				"If it is correct, upload a ZIP file instead", name)
		}
	}
	return nil
}

// commandsIn returns the literal names of the commands that a script runs, and of the functions that it defines.
func commandsIn(script *syntax.File) (called, functions []string) {
	syntax.Walk(script, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.CallExpr:
			if len(node.Args) > 0 && node.Args[0].Lit() != "" {
				called = append(called, node.Args[0].Lit())
			}
		case *syntax.FuncDecl:
			if node.Name != nil {
				functions = append(functions, node.Name.Value)
			}
		}
		return true
	})
	return called, functions
}
