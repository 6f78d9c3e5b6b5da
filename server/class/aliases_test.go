package class

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// aliases has a value of each type that this package publishes as an alias.
var aliases = []any{
	Board{}, Change{}, &Closing{}, Edition{}, Glance{}, Gradebook{}, Judge(nil), JudgeScript(nil), Learner{}, Mark{},
	News{}, Person{}, Reading{}, Row{}, Rules{}, Same{}, ScriptVerdict{}, Seat{}, Standing{}, Stat{}, StoredLab{},
	Stuck{}, Submission{}, TableCopy{}, Task{}, Variant{}, Work{}, Workshop{},
}

// members describes the exported fields and methods of the aliases, including promoted ones.
func members() (lines []string) {
	ownPackage := regexp.MustCompile(`\b(class|workshop|store|grading|web)\.`)
	for _, value := range aliases {
		typ := reflect.Indirect(reflect.ValueOf(value)).Type()
		add := func(format string, args ...any) {
			lines = append(lines, strings.TrimSpace(typ.Name()+ownPackage.ReplaceAllString(fmt.Sprintf(format, args...), "")))
		}
		if typ.Kind() == reflect.Func {
			add(" %v", reflect.FuncOf(slices.Collect(typ.Ins()), slices.Collect(typ.Outs()), false))
			continue
		}
		if typ.Comparable() {
			add(" is comparable")
		}
		for _, field := range reflect.VisibleFields(typ) {
			if field.IsExported() {
				add(".%s %v %s", field.Name, field.Type, field.Tag)
			}
		}
		for method := range reflect.PointerTo(typ).Methods() {
			add(".%s %v", method.Name, method.Type)
		}
	}
	return lines
}

// apidiff does not look into a type of another package, so it cannot see a change behind an alias. When a release
// documents a new field or method, add its line to the file.
func TestAliasesKeepTheirReleasedMembers(t *testing.T) {
	released, err := os.ReadFile("testdata/aliases.txt")
	if err != nil {
		t.Fatal(err)
	}
	current := members()
	for line := range strings.SplitSeq(strings.TrimSpace(string(released)), "\n") {
		if !slices.Contains(current, line) {
			t.Errorf("a release has %s", line)
		}
	}
}
