package exercises

import (
	"bytes"
	"fmt"

	"quorumlab/internal/readable"
)

// form is what JSON Schema (draft 2020-12) says of a value. Zero fields are
// absent.
type form struct {
	Schema      string           `json:"$schema,omitempty"`
	Title       string           `json:"title,omitempty"`
	Description string           `json:"description,omitempty"`
	Type        any              `json:"type,omitempty"` // a name, or a list of names
	Pattern     string           `json:"pattern,omitempty"`
	Enum        []string         `json:"enum,omitempty"`
	Minimum     *int             `json:"minimum,omitempty"`
	Maximum     *int             `json:"maximum,omitempty"`
	Items       *form            `json:"items,omitempty"`
	MinItems    int              `json:"minItems,omitempty"`
	AnyOf       []*form          `json:"anyOf,omitempty"`
	Properties  map[string]*form `json:"properties,omitempty"`
	Required    []string         `json:"required,omitempty"`
	Names       *form            `json:"propertyNames,omitempty"`
	Additional  any              `json:"additionalProperties,omitempty"` // false, or a form
	MinFields   int              `json:"minProperties,omitempty"`

	name   string  // in the guide for authors
	fields []field // what Properties and Required are made of
}

// variablePattern is a name of vary.
const variablePattern = `[a-z][a-z0-9_]*`

// The forms that have no parameters. What grader.ValidID and
// time.ParseDuration take is told here again, and a test holds both together.
var (
	textForm      = &form{name: "string", Type: "string", Pattern: `\S`}
	conditionForm = &form{name: "condition", Type: "string", Pattern: `\S`, Description: "See /reference/conditions/ " +
		"for the condition syntax."}
	booleanForm = &form{name: "boolean", Type: "boolean"}
	idForm      = &form{name: "ID", Type: "string", Pattern: `^[a-z0-9]+(-[a-z0-9]+)*$`}
	timeForm    = &form{name: "duration", Type: "string", Pattern: `^\+?(([0-9]+\.?[0-9]*|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$`}
	varyForm    = &form{
		name: "map of lists", Type: "object", MinFields: 1, Names: &form{Pattern: `^` + variablePattern + `$`},
		Additional: &form{Type: "array", MinItems: 2, Items: &form{Type: []string{"string", "number", "boolean"}, Pattern: `^[^{}\n"']*[^{}\s"'][^{}\n"']*$`}},
	}
)

func numberForm(least, most int) *form {
	f := &form{name: "integer " + between(least, most), Type: "integer", Minimum: &least}
	if most > 0 {
		f.Maximum = &most
	}
	return f
}

// between words a range; 0 is no upper bound.
func between(least, most int) string {
	if most == 0 {
		return fmt.Sprintf("of at least %d", least)
	}
	return fmt.Sprintf("from %d to %d", least, most)
}

func oneOf(words []string) *form { return &form{name: "string", Type: "string", Enum: words} }

func listForm(item *form) *form { return &form{name: "list", Type: "array", MinItems: 1, Items: item} }

func oneOrMore(item *form) *form {
	f := anyOf(item, &form{Type: "array", Items: item})
	f.name = item.name + " or list"
	return f
}

func anyOf(forms ...*form) *form { return &form{name: forms[0].name + " or object", AnyOf: forms} }

// fieldsForm is a mapping with these fields and no others.
func fieldsForm(fields []field) *form {
	f := &form{name: "object", Type: "object", Properties: map[string]*form{}, Additional: false, fields: fields}
	for _, field := range fields {
		told := *field.form
		told.Description = field.about
		if field.form.Description != "" {
			told.Description += " " + field.form.Description
		}
		f.Properties[field.name] = &told
		if field.required {
			f.Required = append(f.Required, field.name)
		}
	}
	return f
}

// scratch is a reader of no file, for its tables.
func scratch() *yamlReader {
	return &yamlReader{reader: &reader{exercise: &Exercise{}, conditions: conditions{}}}
}

// Schema is the JSON Schema of exercise.yaml, for editors: of the same tables
// that it is read by.
func Schema() []byte {
	f := fieldsForm(scratch().exerciseFields())
	f.Schema = "https://json-schema.org/draft/2020-12/schema"
	f.AnyOf = []*form{{Required: []string{"cluster"}}, {Required: []string{"incident"}}}
	f.Title = "Quorum Lab exercise.yaml"
	var out bytes.Buffer
	if err := readable.WriteJSON(&out, f, readable.Indented); err != nil {
		panic(err) // texts and numbers can always be encoded
	}
	return out.Bytes()
}
