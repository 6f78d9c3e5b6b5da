// Package compat checks that scripts written for a release still work. Its test runs the documented examples with
// dist/quorumlab, and compares the results with those that each release gave. See docs/host/releases.md.
package compat

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// Compare returns an error if a script that reads the released output could fail on the current one. A rule is one of:
//
//	status        the output is for people, and is not compared
//	text          the output is the same
//	layout        the same, except for numbers, hashes and generated IDs
//	lines         each released line is still there
//	csv           the rows are the same, but may have more columns at the end
//	json[:KEY,…]  the values are the same, but objects may have more fields; under a KEY, only types are compared
//	types         as json, but only types are compared, because the values depend on the lab or the course
func Compare(rule, released, current string) error {
	name, keys, _ := strings.Cut(rule, ":")
	switch name {
	case "status":
		return nil
	case "text":
		return compareText(released, current)
	case "layout":
		current = strings.ReplaceAll(current, " (modified)\n", "\n") // the version of a build with uncommitted changes
		return compareText(generated.ReplaceAllString(released, "#"), generated.ReplaceAllString(current, "#"))
	case "lines":
		return compareLines(released, current)
	case "csv":
		return compareCSV(released, current)
	case "json", "types":
		// Messages are for people. Scripts read the code next to them.
		return compareJSON(released, current, name == "types", append(strings.Split(keys, ","), "message"))
	}
	return fmt.Errorf("unknown rule %q", rule)
}

var generated = regexp.MustCompile(`\w{16,}|\w*\d\w*`)

func compareText(released, current string) error {
	if released != current {
		return fmt.Errorf("the output was\n%s\nand is now\n%s", released, current)
	}
	return nil
}

func compareLines(released, current string) error {
	lines := strings.Split(current, "\n")
	for line := range strings.SplitSeq(released, "\n") {
		if !slices.Contains(lines, line) {
			return fmt.Errorf("the line %q is gone", line)
		}
	}
	return nil
}

func compareCSV(released, current string) error {
	before, err := readCSV(released)
	if err != nil {
		return err
	}
	now, err := readCSV(current)
	if err != nil {
		return err
	}
	extends := func(before, now []string) bool {
		return len(now) >= len(before) && slices.Equal(before, now[:len(before)])
	}
	if !slices.EqualFunc(before, now, extends) {
		return compareText(released, current)
	}
	return nil
}

func readCSV(text string) ([][]string, error) {
	r := csv.NewReader(strings.NewReader(text))
	r.LazyQuotes = true // a byte order mark can precede the first quote
	return r.ReadAll()
}

func compareJSON(released, current string, typesOnly bool, varying []string) error {
	before, err := readJSON(released)
	if err != nil {
		return err
	}
	now, err := readJSON(current)
	if err != nil {
		return err
	}
	if len(before) > 1 && strings.Count(released, "\n") == len(before) && strings.Count(current, "\n") != len(now) {
		return errors.New("the output no longer has one value per line")
	}
	return jsonRule{varying}.compare("output", before, now, typesOnly)
}

// readJSON returns all the values in a text, which can be JSON Lines.
func readJSON(text string) ([]any, error) {
	var values []any
	for decoder := json.NewDecoder(strings.NewReader(text)); ; {
		var value any
		err := decoder.Decode(&value)
		if err == io.EOF {
			return values, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%w in\n%s", err, text)
		}
		values = append(values, value)
	}
}

// jsonRule names the keys under which only types are compared.
type jsonRule struct{ varying []string }

func (r jsonRule) compare(path string, before, now any, typesOnly bool) error {
	if reflect.TypeOf(before) != reflect.TypeOf(now) {
		return fmt.Errorf("%s was %#v, and is now %#v", path, before, now)
	}
	switch before := before.(type) {
	case map[string]any:
		return r.compareObjects(path, before, now.(map[string]any), typesOnly)
	case []any:
		return r.compareArrays(path, before, now.([]any), typesOnly)
	}
	if !typesOnly && before != now {
		return fmt.Errorf("%s was %#v, and is now %#v", path, before, now)
	}
	return nil
}

func (r jsonRule) compareObjects(path string, before, now map[string]any, typesOnly bool) error {
	for _, key := range slices.Sorted(maps.Keys(before)) {
		value, ok := now[key]
		if !ok {
			return fmt.Errorf("%s.%s is gone", path, key)
		}
		if err := r.compare(path+"."+key, before[key], value, typesOnly || slices.Contains(r.varying, key)); err != nil {
			return err
		}
	}
	return nil
}

// compareArrays compares by position. With typesOnly, a released element may match any current one.
func (r jsonRule) compareArrays(path string, before, now []any, typesOnly bool) error {
	if len(before) != len(now) && (!typesOnly || len(now) == 0) {
		return fmt.Errorf("%s had %d elements, and now has %d", path, len(before), len(now))
	}
	for i, element := range before {
		place := fmt.Sprintf("%s[%d]", path, i)
		matches := func(other any) bool { return r.compare(place, element, other, true) == nil }
		if typesOnly && slices.ContainsFunc(now, matches) {
			continue
		}
		if err := r.compare(place, element, now[min(i, len(now)-1)], typesOnly); err != nil {
			return err
		}
	}
	return nil
}
