package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Inputs are declared in TypeScript. The tables of events need no such test, because they are generated.
func TestReferenceListsEveryInput(t *testing.T) {
	const source = "static/src/core/recording.ts"
	_, section, _ := strings.Cut(read(t, repository, "docs/reference/events.md"), "\n## Inputs\n")
	section, _, _ = strings.Cut(section, "\n## ")
	documented := fieldsByType(section, "\n\\| `(\\w+)` \\|([^|]*)", `(\w+)`)
	declared := fieldsByType(read(t, repository, source), `\| \{ readonly type: "(\w+)"(.*)`, `readonly (\w+)`)
	if len(declared) == 0 || len(documented) != len(declared) {
		t.Errorf("events.md has %d inputs, %s has %d", len(documented), source, len(declared))
	}
	for name, want := range declared {
		if got, ok := documented[name]; !ok || !slices.Equal(got, want) {
			t.Errorf("events.md needs a row for %s with the fields %v, got %v", name, want, got)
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
