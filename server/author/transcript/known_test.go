package transcript

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/observe/scenario"
)

// knownMismatch is an entry of known.txt; see lab/testdata/kubernetes/README.md.
type knownMismatch struct {
	howOften string // always, sometimes or rarely
	patterns []linePattern
	moving   []*regexp.Regexp // lines that both outputs have, possibly in different places
}

// linePattern matches a line of a diff, with its sign.
type linePattern struct {
	*regexp.Regexp
	text     string
	optional bool
}

var (
	entryLine   = regexp.MustCompile(`^(\S+:\d+) (always|sometimes|rarely): \S`)
	patternLine = regexp.MustCompile(`^  (\??)([-+]) (.+)$`)
	movingLine  = regexp.MustCompile(`^  ~ (.+)$`)
)

// knownMismatches reads the known.txt of a directory, and returns its entries by RECORDING:LINE.
func knownMismatches(t *testing.T, dir string) map[string]*knownMismatch {
	text, err := os.ReadFile(dir + "known.txt")
	if err != nil {
		t.Fatal(err)
	}
	known, err := parseKnown(string(text))
	if err != nil {
		t.Fatalf("%sknown.txt:%v", dir, err)
	}
	return known
}

func parseKnown(text string) (map[string]*knownMismatch, error) {
	known := map[string]*knownMismatch{}
	var current *knownMismatch
	for i, line := range strings.Split(text, "\n") {
		entry := entryLine.FindStringSubmatch(line)
		pattern := patternLine.FindStringSubmatch(line)
		moving := movingLine.FindStringSubmatch(line)
		switch {
		case line == "" || line[0] == '#':
		case entry != nil:
			current = &knownMismatch{howOften: entry[2]}
			known[entry[1]] = current
		case pattern != nil && current != nil:
			compiled, err := regexp.Compile(`^[` + pattern[2] + `] (?:` + pattern[3] + `)$`)
			if err != nil {
				return nil, fmt.Errorf("%d: %w", i+1, err)
			}
			current.patterns = append(current.patterns, linePattern{compiled, strings.TrimSpace(line), pattern[1] != ""})
		case moving != nil && current != nil:
			compiled, err := regexp.Compile(`^- (?:` + moving[1] + `)$`)
			if err != nil {
				return nil, fmt.Errorf("%d: %w", i+1, err)
			}
			current.moving = append(current.moving, compiled)
		default:
			return nil, fmt.Errorf("%d: expected `RECORDING:LINE always|sometimes|rarely: REASON` or a pattern, not %q",
				i+1, line)
		}
	}
	return known, nil
}

// deviations says how a difference is not the stated one.
func (k *knownMismatch) deviations(d scenario.Difference) (found []string) {
	changed := k.withoutMoved(changedLines(d))
	for _, line := range changed {
		if !slices.ContainsFunc(k.patterns, func(p linePattern) bool { return p.MatchString(line) }) {
			found = append(found, fmt.Sprintf("no pattern matches %q", line))
		}
	}
	for _, p := range k.patterns {
		if !p.optional && !slices.ContainsFunc(changed, p.MatchString) {
			found = append(found, "no line matches the pattern "+p.text)
		}
	}
	return found
}

// withoutMoved drops each pair of a removed line and the same added line, if that line is allowed to move.
func (k *knownMismatch) withoutMoved(changed []string) []string {
	rest := slices.Clone(changed)
	for _, removed := range changed {
		mayMove := slices.ContainsFunc(k.moving, func(p *regexp.Regexp) bool { return p.MatchString(removed) })
		if added := slices.Index(rest, "+"+removed[1:]); mayMove && added >= 0 {
			rest = slices.Delete(rest, added, added+1)
			at := slices.Index(rest, removed)
			rest = slices.Delete(rest, at, at+1)
		}
	}
	return rest
}

// changedLines returns the lines that only the recording has ("- ") or only the lab has ("+ "), except empty ones.
func changedLines(d scenario.Difference) (changed []string) {
	for _, field := range d.Fields {
		if field.Name == "exit" {
			changed = append(changed, "- exit "+field.Want, "+ exit "+field.Got)
			continue
		}
		for _, line := range lineDiff(strings.Split(field.Want, "\n"), strings.Split(field.Got, "\n")) {
			if line[0] != ' ' && len(line) > len("- ") {
				changed = append(changed, line)
			}
		}
	}
	return changed
}

// unexpected returns the differences of a recording that are not known, and the known ones that did not occur as stated.
func unexpected(s *scenario.Scenario, differences []scenario.Difference, known map[string]*knownMismatch) (found []string) {
	differs := map[string]bool{}
	for _, d := range differences {
		place := fmt.Sprintf("%s:%d", s.Name, d.Line)
		differs[place] = true
		why := []string{"known.txt does not list it"}
		if entry := known[place]; entry != nil {
			why = entry.deviations(d)
		}
		if len(why) > 0 {
			var diff strings.Builder
			Print(&diff, s.File, &scenario.Comparison{Differences: []scenario.Difference{d}})
			found = append(found, fmt.Sprintf("%s differs, and %s\n%s", place, strings.Join(why, "; "), diff.String()))
		}
	}
	for place, entry := range known {
		if entry.howOften == "always" && strings.HasPrefix(place, s.Name+":") && !differs[place] {
			found = append(found, "known.txt says that "+place+" always differs, but it matches")
		}
	}
	return found
}

func TestAKnownMismatchMustBeTheStatedOne(t *testing.T) {
	known, err := parseKnown("a:1 always: why\n  - real\n  + lab \\d\n  ?+ extra\na:2 sometimes: why\n  - x\n")
	if err != nil {
		t.Fatal(err)
	}
	output := func(line int, got string, more ...scenario.FieldDifference) []scenario.Difference {
		stdout := scenario.FieldDifference{Name: "stdout", Want: "same\nreal\n", Got: got}
		return []scenario.Difference{{Line: line, Fields: append(more, stdout)}}
	}
	failed := scenario.FieldDifference{Name: "exit", Want: "0", Got: "1"}
	for _, test := range []struct {
		name        string
		differences []scenario.Difference
		want        string // empty if it is accepted
	}{
		{"as stated", output(1, "same\nlab 1\n"), ""},
		{"with an optional line", output(1, "same\nlab 1\nextra\n"), ""},
		{"with other output", output(1, "same\nlab 12\n"), `no pattern matches "+ lab 12"`},
		{"without the lab's line", output(1, "same\n"), `no line matches the pattern + lab \d`},
		{"without another line", output(1, "lab 1\n"), `no pattern matches "- same"`},
		{"with another exit status", output(1, "same\nlab 1\n", failed), `no pattern matches "+ exit 1"`},
		{"no longer different", nil, "a:1 always differs, but it matches"},
		{"an occasional one, in another way", output(2, "same\n"), `no pattern matches "- real"`},
		{"an unlisted one", output(3, ""), "a:3 differs, and known.txt does not list it"},
	} {
		got := strings.Join(unexpected(&scenario.Scenario{Name: "a"}, test.differences, known), "\n")
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAMovingLineMustBeInBothOutputs(t *testing.T) {
	known, err := parseKnown("a:1 always: why\n  ~ moves\n")
	if err != nil {
		t.Fatal(err)
	}
	for got, want := range map[string]string{
		"x\ny\nmoves\n":        "",
		"x\ny\n":               `no pattern matches "- moves"`,
		"x\ny\nmoves\nmoves\n": `no pattern matches "+ moves"`,
		"moves\ny\nx\n":        "no pattern matches",
	} {
		stdout := scenario.FieldDifference{Name: "stdout", Want: "moves\nx\ny\n", Got: got}
		found := strings.Join(known["a:1"].deviations(scenario.Difference{Fields: []scenario.FieldDifference{stdout}}), "; ")
		if !strings.Contains(found, want) || (found == "") != (want == "") {
			t.Errorf("%q: got %q, want %q", got, found, want)
		}
	}
}
