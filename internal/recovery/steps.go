package recovery

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Step is one step of a procedure, as the script defines it.
type Step struct {
	Name     string
	Sentence string // what the script prints for it
	Source   string // its function, and those that do its work
}

var (
	assignment = regexp.MustCompile(`(?m)^(STEPS|ABOUT)\["([a-z-]+)"\]="(.*)"$`)
	// A function has the comment above it, and ends on its first line or at a brace in the first column.
	definition = regexp.MustCompile(`(?m)^(?:#.*\n)*([a-z_]+)\(\) \{(?:.*\}$|(?s:.*?)^\}$)`)
	word       = regexp.MustCompile(`[a-z_]+`)
	text       = regexp.MustCompile(`(?m)^ *#.*$|"[^"]*"`)
)

// plumbing has the parts and the functions that would appear in the source of almost every step.
var plumbing = strings.Fields("base settings inspect survey status runs main on on_data ctl status_of log_command")

type index struct {
	values    map[string]string // by "STEPS NAME" and "ABOUT NAME"
	functions map[string]string
}

var readIndex = sync.OnceValue(func() index {
	found := index{values: map[string]string{}, functions: map[string]string{}}
	for _, part := range parts {
		code := source(part)
		for _, match := range assignment.FindAllStringSubmatch(code, -1) {
			found.values[match[1]+" "+match[2]] = match[3]
		}
		if slices.Contains(plumbing, part) {
			continue
		}
		for _, match := range definition.FindAllStringSubmatch(code, -1) {
			if !slices.Contains(plumbing, match[1]) {
				found.functions[match[1]] = match[0]
			}
		}
	}
	return found
})

// Steps returns the steps of a procedure in order, or nil if the script has no procedure of that name.
func Steps(procedure string) (steps []Step) {
	script := readIndex()
	for name := range strings.FieldsSeq(script.values["STEPS "+procedure]) {
		needed := []string{"step_" + strings.ReplaceAll(name, "-", "_")}
		var texts []string
		for i := 0; i < len(needed); i++ {
			function := script.functions[needed[i]]
			texts = append(texts, function)
			for _, called := range word.FindAllString(text.ReplaceAllStringFunc(function, commandsIn), -1) {
				if script.functions[called] != "" && !slices.Contains(needed, called) {
					needed = append(needed, called)
				}
			}
		}
		steps = append(steps, Step{Name: name, Sentence: script.values["ABOUT "+name], Source: strings.Join(texts, "\n\n")})
	}
	return steps
}

// commandsIn returns what a comment or a quoted text runs.
func commandsIn(quoted string) string {
	_, commands, _ := strings.Cut(quoted, "$(")
	return " " + commands + " "
}
