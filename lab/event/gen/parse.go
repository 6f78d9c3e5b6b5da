package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// schema is what package event declares.
type schema struct {
	structs []*declaration    // the events, and the structs in their lists, in the order of files and lines
	keys    map[string]string // the Go type of each JSON key of an event
	files   map[string]string // the file of each exported type
}

// declaration is one struct.
type declaration struct {
	name     string
	doc      string // without the leading name
	frequent bool
	like     string // the event whose fields it has, as in `type ReviewEvent WhyEvent`
	fields   []field
}

type field struct {
	name, key, goType, doc string

	optional bool
	encoded  bool
	enum     []string
	enumName string
}

// kinds has the Go types that a field can have, with their TypeScript type and the call that encodes them.
var kinds = map[string]struct{ typeScript, encode string }{
	"bool":              {"boolean", "appendBool(b, %q, %s)"},
	"int":               {"number", "appendInt(b, %q, int64(%s))"},
	"int64":             {"number", "appendInt(b, %q, %s)"},
	"uint64":            {"number", "appendUint(b, %q, %s)"},
	"string":            {"string", "appendString(b, %q, %s)"},
	"[]string":          {"readonly string[]", "appendStrings(b, %q, %s)"},
	"map[string]string": {"Readonly<Record<string, string>>", "appendMap(b, %q, %s)"},
	"[]Op":              {"readonly Op[]", "appendOps(b, %q, %s)"},
	"[]Step":            {"readonly Step[]", "appendSteps(b, %q, %s)"},
}

func (d *declaration) isEvent() bool { return strings.HasSuffix(d.name, "Event") }

// jsonType is the value of the event's `type` key.
func (d *declaration) jsonType() string { return strings.ToLower(strings.TrimSuffix(d.name, "Event")) }

func (d *declaration) encodedFields() []field {
	return slices.DeleteFunc(slices.Clone(d.fields), func(f field) bool { return !f.encoded })
}

func (s *schema) events() []*declaration {
	return slices.DeleteFunc(slices.Clone(s.structs), func(d *declaration) bool { return !d.isEvent() })
}

func (s *schema) find(name string) *declaration {
	if i := slices.IndexFunc(s.structs, func(d *declaration) bool { return d.name == name }); i >= 0 {
		return s.structs[i]
	}
	return nil
}

// parse reads only syntax, so it also works while the generated code is stale and the package does not compile.
func parse(dir string) (*schema, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	s := &schema{keys: map[string]string{}, files: map[string]string{}}
	positions := token.NewFileSet()
	for _, path := range paths {
		if filepath.Base(path) == goFile || strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(positions, path, nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, decl := range file.Decls {
			group, ok := decl.(*ast.GenDecl)
			if !ok || group.Tok != token.TYPE {
				continue
			}
			for _, spec := range group.Specs {
				spec := spec.(*ast.TypeSpec)
				s.files[spec.Name.Name] = filepath.Base(path)
				if err := s.add(spec, cmp.Or(spec.Doc, group.Doc)); err != nil {
					return nil, fmt.Errorf("%s: %s: %w", positions.Position(spec.Pos()), spec.Name, err)
				}
			}
		}
	}
	return s, nil
}

// opening matches the words that make a comment a Go doc comment. "VoteEvent reports that a member voted" becomes
// "A member voted" in TypeScript and the reference.
var opening = regexp.MustCompile(`^\w+ (reports that |reports |is |describes |carries )?`)

func (s *schema) add(spec *ast.TypeSpec, comment *ast.CommentGroup) error {
	d := &declaration{name: spec.Name.Name}
	if _, isListed := kinds["[]"+d.name]; !d.isEvent() && !isListed {
		return nil
	}
	if !strings.HasPrefix(comment.Text(), d.name+" ") {
		return errors.New("needs a comment that starts with its name")
	}
	d.doc = sentence(opening.ReplaceAllString(comment.Text(), ""))
	d.frequent = slices.ContainsFunc(comment.List, func(c *ast.Comment) bool { return c.Text == "//event:frequent" })

	if body, ok := spec.Type.(*ast.StructType); ok {
		for _, syntax := range body.Fields.List {
			if err := s.addField(d, syntax); err != nil {
				return fmt.Errorf("field %v %w", syntax.Names, err)
			}
		}
	} else if other := s.find(types.ExprString(spec.Type)); other != nil {
		d.like = other.name
		d.fields = other.fields
	} else {
		return errors.New("must be a struct or an earlier event")
	}
	s.structs = append(s.structs, d)
	return nil
}

var knownTag = regexp.MustCompile(`(json|enum|ts|encode):"[^"]*" ?`)

func (s *schema) addField(d *declaration, syntax *ast.Field) error {
	if len(syntax.Names) != 1 || syntax.Tag == nil {
		return errors.New("needs one name and a json tag")
	}
	tag := reflect.StructTag(strings.Trim(syntax.Tag.Value, "`"))
	key, optional := strings.CutSuffix(tag.Get("json"), ",omitempty")
	f := field{
		name:     syntax.Names[0].Name,
		key:      key,
		goType:   types.ExprString(syntax.Type),
		doc:      sentence(cmp.Or(syntax.Doc, syntax.Comment).Text()),
		optional: optional,
		encoded:  tag.Get("encode") != "no",
		enum:     strings.Fields(tag.Get("enum")),
		enumName: tag.Get("ts"),
	}
	_, isSupported := kinds[f.goType]
	isTaken := slices.ContainsFunc(d.fields, func(other field) bool { return other.key == key })
	switch {
	case key == "" || key == "t" || key == "type" || isTaken:
		return errors.New("needs an unused JSON key")
	case knownTag.ReplaceAllString(string(tag), "") != "":
		return errors.New("has an unknown tag; the tags are json, enum, ts and encode")
	case f.doc == "":
		return errors.New("needs a comment")
	case !isSupported:
		return fmt.Errorf("must have one of the types %s", strings.Join(slices.Sorted(maps.Keys(kinds)), ", "))
	case !f.encoded && !d.frequent:
		return errors.New(`has encode:"no", which only the encoder of a frequent event obeys`)
	}
	if d.isEvent() {
		if shared, ok := s.keys[key]; ok && shared != f.goType {
			return fmt.Errorf("must have the type %s, like %q in other events, or another key", shared, key)
		}
		s.keys[key] = f.goType
	}
	d.fields = append(d.fields, f)
	return nil
}

// sentence turns a comment into one line that starts with a capital letter and ends with a period.
func sentence(comment string) string {
	text := strings.Join(strings.Fields(comment), " ")
	if text == "" {
		return ""
	}
	return capitalize(strings.TrimSuffix(text, ".")) + "."
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

var docLink = regexp.MustCompile(`\[[A-Z]\w*\]`)

// resolve rewrites the links in one of d's comments. A link to a type is formatted with its name and its file, and a link to
// a field becomes its JSON key.
func (s *schema) resolve(d *declaration, comment, typeFormat string) string {
	return docLink.ReplaceAllStringFunc(comment, func(link string) string {
		name := strings.Trim(link, "[]")
		if file, ok := s.files[name]; ok {
			return fmt.Sprintf(typeFormat, name, file)
		}
		if i := slices.IndexFunc(d.fields, func(f field) bool { return f.name == name }); i >= 0 {
			return "`" + d.fields[i].key + "`"
		}
		return link
	})
}
