package courseyaml

import (
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Decode reads a text into a pointer to a struct or a slice, and returns its root, which is nil for an empty text.
//
// The struct's fields with a yaml tag are the valid ones. They may be strings, integers, booleans, slices, maps with
// string keys, structs, pointers and nodes. A field without a value keeps its default. yaml.v4's own decoder is not
// used, because it reads 7.5 as 7 and 010 as 8, and its errors name Go types.
func Decode(text []byte, into any) (*yaml.Node, []Error) {
	root, errs := Parse(text)
	if root != nil && errs == nil {
		errs = decode(root, reflect.ValueOf(into).Elem())
	}
	return root, WithCause(text, errs)
}

func decode(n *yaml.Node, into reflect.Value) []Error {
	if node, ok := into.Addr().Interface().(*yaml.Node); ok && !IsNull(n) {
		*node = *n
		return nil
	}
	if isEmpty(n) {
		return nil
	}
	switch into.Kind() {
	case reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		return decode(n, into.Elem())
	case reflect.Struct:
		return decodeStruct(n, into)
	case reflect.Slice:
		return decodeSlice(n, into)
	case reflect.Map:
		return decodeMap(n, into)
	}
	return failure(n, decodeScalar(n, into))
}

func failure(n *yaml.Node, err error) []Error {
	if err == nil {
		return nil
	}
	return []Error{At(n, "%v", err)}
}

func decodeScalar(n *yaml.Node, into reflect.Value) error {
	switch into.Kind() {
	case reflect.Bool:
		value, err := Bool(n)
		into.SetBool(value)
		return err
	case reflect.Int:
		value, ok := Int(n)
		if !ok {
			return Expected("an integer", n)
		}
		into.SetInt(int64(value))
		return nil
	}
	value, err := Text(n)
	into.SetString(value)
	return err
}

func decodeStruct(n *yaml.Node, into reflect.Value) (errs []Error) {
	var names []string
	fields := map[string]reflect.Value{}
	for _, field := range reflect.VisibleFields(into.Type()) {
		if name := field.Tag.Get("yaml"); name != "" && name != "-" {
			names = append(names, name)
			fields[name] = into.FieldByIndex(field.Index)
		}
	}
	if n.Kind != yaml.MappingNode {
		return failure(n, Expected("fields ("+strings.Join(names, ", ")+")", n))
	}
	for pair := range slices.Chunk(n.Content, 2) {
		key, value := pair[0], pair[1]
		if field, ok := fields[key.Value]; ok {
			errs = append(errs, decode(value, field)...)
		} else {
			errs = append(errs, failure(key, UnknownField(key, names))...)
		}
	}
	return errs
}

// decodeSlice removes empty items from n too, so that an element and its node have the same index.
func decodeSlice(n *yaml.Node, into reflect.Value) (errs []Error) {
	if n.Kind != yaml.SequenceNode {
		return failure(n, Expected("a list", n))
	}
	n.Content = slices.DeleteFunc(n.Content, isEmpty)
	into.Set(reflect.MakeSlice(into.Type(), len(n.Content), len(n.Content)))
	for i, item := range n.Content {
		errs = append(errs, decode(item, into.Index(i))...)
	}
	return errs
}

func decodeMap(n *yaml.Node, into reflect.Value) (errs []Error) {
	if n.Kind != yaml.MappingNode {
		return failure(n, Expected("a mapping", n))
	}
	into.Set(reflect.MakeMap(into.Type()))
	for pair := range slices.Chunk(n.Content, 2) {
		value := reflect.New(into.Type().Elem()).Elem()
		errs = append(errs, decode(pair[1], value)...)
		into.SetMapIndex(reflect.ValueOf(pair[0].Value), value)
	}
	return errs
}

// Field returns the value of a field, or the node itself if it is not a mapping with that field.
func Field(mapping *yaml.Node, name string) *yaml.Node {
	for i := 0; mapping.Kind == yaml.MappingNode && i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == name {
			return mapping.Content[i+1]
		}
	}
	return mapping
}

// IsUnrelated reports whether a text is YAML for another program, such as Ansible's site.yml. It is if it parses, and is
// not a mapping with one of the fields or, if inList is set, a list with such a mapping.
func IsUnrelated(text []byte, inList bool, fields ...string) bool {
	root, _ := Parse(text) // what another program allows is no error here
	if root == nil {
		return false
	}
	mappings := []*yaml.Node{root}
	if inList && root.Kind == yaml.SequenceNode {
		mappings = root.Content
	}
	for _, mapping := range mappings {
		for _, name := range fields {
			if Field(mapping, name) != mapping {
				return false
			}
		}
	}
	return WithCause(text, []Error{{}})[0].Text == "" // an invisible character can hide every field
}
