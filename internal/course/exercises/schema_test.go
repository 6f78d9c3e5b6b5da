package exercises

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/test/golden"
)

const (
	schemaFile = "../../../exercises/exercise.schema.json"
	guideFile  = "../../../exercises/README.md"
)

// TestSchemaAndGuideAreFresh: both are made of the tables that exercise.yaml is
// read by; UPDATE=1 regenerates them.
func TestSchemaAndGuideAreFresh(t *testing.T) {
	guide := read(t, guideFile)
	before, rest, found := strings.Cut(guide, "<!-- fields -->\n")
	_, after, ends := strings.Cut(rest, "<!-- end of fields -->\n")
	if !found || !ends {
		t.Fatalf("%s: expected <!-- fields --> and <!-- end of fields -->, each on a line of its own", guideFile)
	}
	for name, want := range map[string]string{
		schemaFile: string(Schema()),
		guideFile:  before + "<!-- fields -->\n" + guideTables() + "<!-- end of fields -->\n" + after,
	} {
		golden.Check(t, name, want)
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func compiledSchema(t *testing.T) *jsonschema.Schema {
	t.Helper()
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(Schema()))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	if err := c.AddResource(schemaFile, doc); err != nil {
		t.Fatal(err)
	}
	schema, err := c.Compile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	return schema
}

// validate holds a YAML text to the schema, as an editor does.
func validate(schema *jsonschema.Schema, text []byte) error {
	var value any
	if err := yaml.Unmarshal(text, &value); err != nil {
		return err
	}
	asJSON, err := json.Marshal(value)
	if err != nil {
		return err
	}
	instance, err := jsonschema.UnmarshalJSON(bytes.NewReader(asJSON))
	if err != nil {
		return err
	}
	return schema.Validate(instance)
}

func TestEveryExerciseFitsTheSchema(t *testing.T) {
	schema := compiledSchema(t)
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		text, err := fs.ReadFile(Embedded(), path.Join(e.ID, "exercise.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		if err := validate(schema, text); err != nil {
			t.Errorf("%s/exercise.yaml: %v", e.ID, err)
		}
	}
	_, example, _ := strings.Cut(read(t, guideFile), "```yaml\n")
	example, _, _ = strings.Cut(example, "```")
	if err := validate(schema, []byte(example)); err != nil {
		t.Errorf("%s: its example: %v", guideFile, err)
	}
}

// What the reader does not take, the schema does not either, as far as it can
// know: it knows no conditions.
func TestSchemaRefusesWhatTheReaderRefuses(t *testing.T) {
	schema := compiledSchema(t)
	if err := validate(schema, []byte(good)); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ name, old, new, want string }{
		{"an unknown field", "minutes:", "minuts:", "additional properties 'minuts' not allowed"},
		{"a missing field", "lesson: some-lesson\n", "", "missing property 'lesson'"},
		{"an unknown field of a step", "    hold:", "    holds:", "additional properties 'holds' not allowed"},
		{"level 9", "level: 2", "level: 9", "maximum: got 9, want 4"},
		{"a time in parsecs", "hold: 5s", "hold: 5 parsecs", "does not match pattern"},
		{"a time without a unit", "hold: 5s", "hold: 5", "got number, want string"},
		{"no minutes", "minutes: 5", "minutes: 0", "minimum: got 0, want 1"},
		{"minutes in words", "minutes: 5", "minutes: five", "got string, want integer"},
		{"an empty title", "title: Kill it", "title: ''", "does not match pattern"},
		{"an id of two words", "id: down", "id: Down it", "does not match pattern"},
		{"twelve members", "members: 3", "members: 12", "maximum: got 12, want 9"},
		{"no steps", good[strings.Index(good, "steps:"):strings.Index(good, "never:")], "steps: []\n", "minItems: got 0, want 1"},
		{"another kind", "level: 2", "level: 2\nkind: quiz", "value must be"},
		{"one word", "level: 2", "level: 2\nvary: {who: [Jane]}", "minItems: got 1, want 2"},
		{"a name of vary in capitals", "level: 2", "level: 2\nvary: {Who: [Jane, Joan]}", "does not match pattern"},
		{"data that there is not", "latency: 20ms", "data: docker", "value must be 'kubernetes'"},
		{"perhaps", "costs: 1", "fatal: perhaps", "got string, want boolean"},
	} {
		text := strings.Replace(good, test.old, test.new, 1)
		if _, err := Load(Folder{FS: folder(map[string]string{"exercise.yaml": text})}); err == nil {
			t.Errorf("%s: the reader takes it", test.name)
		}
		if err := validate(schema, []byte(text)); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %s", test.name, err, test.want)
		}
	}
}

func TestPatternsTakeWhatTheReaderTakes(t *testing.T) {
	for _, text := range []string{"a", "a-b2", "2", "a-", "-a", "A", "a b", "a--b", ""} {
		if got, want := matches(t, idForm, text), grader.ValidID(text); got != want {
			t.Errorf("%q as an id: %v by the schema, %v by the reader", text, got, want)
		}
	}
	for _, text := range []string{"5s", "1m30s", "200ms", "1.5h", ".5s", "5.s", "3us", "3µs", "7ns", "+5s", "5", "s", "5 s", "5 parsecs", "", "5s "} {
		_, err := time.ParseDuration(text)
		if got, want := matches(t, timeForm, text), err == nil; got != want {
			t.Errorf("%q as a time: %v by the schema, %v by the reader", text, got, want)
		}
	}
}

func matches(t *testing.T, f *form, text string) bool {
	t.Helper()
	c := jsonschema.NewCompiler()
	if err := c.AddResource("form.json", map[string]any{"type": f.Type, "pattern": f.Pattern}); err != nil {
		t.Fatal(err)
	}
	return c.MustCompile("form.json").Validate(text) == nil
}

// guideTables are the fields as the guide for authors lists them, in Markdown.
func guideTables() string {
	var out strings.Builder
	writeTable(&out, "`exercise.yaml`", fieldsForm(scratch().exerciseFields()))
	return out.String()
}

// writeTable lists fields, and then those that are in them.
func writeTable(out *strings.Builder, what string, f *form) {
	fmt.Fprintf(out, "| Field in %s | Type | Description |\n| --- | --- | --- |\n", what)
	for _, field := range f.fields {
		needed := ""
		if field.required {
			needed = ", required"
		}
		fmt.Fprintf(out, "| `%s` | %s%s | %s |\n", field.name, field.form.name, needed, field.about)
	}
	for _, field := range f.fields {
		if inner := field.form.inner(); inner != nil {
			out.WriteString("\n")
			writeTable(out, "`"+field.name+"`", inner)
		}
	}
}

// inner is the form with fields in a value of this form; nil if there is none.
func (f *form) inner() *form {
	switch {
	case f == nil || f.fields != nil:
		return f
	case len(f.AnyOf) > 0:
		return f.AnyOf[len(f.AnyOf)-1].inner()
	}
	return f.Items.inner()
}
