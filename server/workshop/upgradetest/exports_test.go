package upgradetest

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// compareExport returns an error if today's export lacks or changes anything in the one that a release gave. It may add
// fields to an object, and columns at the end of a row.
func compareExport(file, released, current string) error {
	read := readJSON
	if path.Ext(file) == ".csv" {
		read = readCSV
	}
	before, err := read(released)
	if err != nil {
		return err
	}
	now, err := read(current)
	if err != nil {
		return fmt.Errorf("%w in\n%s", err, current)
	}
	return compareValues("export", before, now)
}

func readJSON(text string) (value any, err error) {
	err = json.Unmarshal([]byte(text), &value)
	return value, err
}

func readCSV(text string) (any, error) {
	records, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text, "\ufeff"))).ReadAll()
	var rows []any
	for _, record := range records {
		rows = append(rows, record)
	}
	return rows, err
}

func compareValues(place string, before, now any) error {
	changed := fmt.Errorf("%s was %#v, and is now %#v", place, before, now)
	if reflect.TypeOf(before) != reflect.TypeOf(now) {
		return changed
	}
	switch before := before.(type) {
	case map[string]any:
		for key, value := range before {
			current, found := now.(map[string]any)[key]
			if !found {
				return fmt.Errorf("%s.%s is gone", place, key)
			}
			if err := compareValues(place+"."+key, value, current); err != nil {
				return err
			}
		}
	case []any:
		if len(before) != len(now.([]any)) {
			return changed
		}
		for i, value := range before {
			if err := compareValues(fmt.Sprintf("%s[%d]", place, i), value, now.([]any)[i]); err != nil {
				return err
			}
		}
	case []string:
		if row := now.([]string); len(row) < len(before) || !slices.Equal(before, row[:len(before)]) {
			return changed
		}
	default:
		if before != now {
			return changed
		}
	}
	return nil
}

func TestAnExportMayOnlyGrow(t *testing.T) {
	for _, test := range []struct {
		file, released, current string
		ok                      bool
	}{
		{"a.csv", "a,b\n1,2\n", "a,b,c\n1,2,3\n", true},
		{"a.csv", "a,b\n1,2\n", "a,b\n1,3\n", false},
		{"a.csv", "a,b\n1,2\n", "a\n1\n", false},
		{"a.csv", "a,b\n1,2\n", "a,b\n", false},
		{"a.json", `{"a":[{"b":1}]}`, `{"a":[{"b":1,"c":2}]}`, true},
		{"a.json", `{"a":[{"b":1}]}`, `{"a":[{"b":2}]}`, false},
		{"a.json", `{"a":null}`, `{}`, false},
	} {
		if err := compareExport(test.file, test.released, test.current); (err == nil) != test.ok {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}
