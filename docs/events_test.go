package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The TypeScript declarations list the fields of each type. static/test/event.test.ts compares them with the lab.
func TestReferenceListsEveryInputAndEvent(t *testing.T) {
	for _, test := range []struct{ section, source, declaration, field string }{
		{"Inputs", "static/src/core/recording.ts", `\| \{ readonly type: "(\w+)"(.*)`, `readonly (\w+)`},
		{"Events", "static/src/core/event.ts", `(?s)extends Base<"(\w+)">(, [^\n]*\{\}| \{.*?\n\})`, `\n  readonly (\w+)`},
	} {
		_, section, _ := strings.Cut(read(t, repository, "docs/reference/events.md"), "\n## "+test.section+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		section = strings.ReplaceAll(section, "Those of `why`", "") // its declaration inherits them too
		documented := fieldsByType(section, "\n\\| `(\\w+)` \\|([^|]*)", `(\w+)`)
		declared := fieldsByType(read(t, repository, test.source), test.declaration, test.field)
		if len(declared) == 0 || len(documented) != len(declared) {
			t.Errorf("%s: events.md has %d types, %s has %d", test.section, len(documented), test.source, len(declared))
		}
		for name, want := range declared {
			if got, ok := documented[name]; !ok || !slices.Equal(got, want) {
				t.Errorf("%s: events.md needs a row for %s with the fields %v, got %v", test.section, name, want, got)
			}
		}
	}
}

// fieldsByType returns sorted field names. The declaration pattern captures a type's name and its field list.
func fieldsByType(text, declaration, field string) map[string][]string {
	types, fieldPattern := map[string][]string{}, regexp.MustCompile(field)
	for _, match := range regexp.MustCompile(declaration).FindAllStringSubmatch(text, -1) {
		var fields []string
		for _, name := range fieldPattern.FindAllStringSubmatch(match[2], -1) {
			fields = append(fields, name[1])
		}
		slices.Sort(fields)
		types[match[1]] = fields
	}
	return types
}
