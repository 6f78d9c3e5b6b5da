// Package object is Kubernetes' objects as their JSON has them: trees of maps, lists, texts,
// numbers and booleans. Types of their own for each kind would be larger than everything
// else here together, and would lose the fields that they do not know.
package object

import (
	"encoding/base64"
	"strings"
	"time"
)

// Map is a JSON object, Object one that is a whole object of the API. Integers are int64,
// other numbers float64.
type (
	Map    = map[string]any
	Object map[string]any
	List   = []any
)

// JSONType names the type of a value as encoding/json does in its errors.
func JSONType(v any) string {
	switch v.(type) {
	case Map:
		return "object"
	case List:
		return "array"
	case string:
		return "string"
	case bool:
		return "bool"
	case nil:
		return "null"
	}
	return "number"
}

// At gives what stands below a path of fields, or nil.
func (o Object) At(path ...string) any { return At(Map(o), path...) }

// At gives what stands below a path of fields, or nil.
func At(v any, path ...string) any {
	for _, field := range path {
		m, ok := v.(Map)
		if !ok {
			return nil
		}
		v = m[field]
	}
	return v
}

// Text gives a text, or "".
func (o Object) Text(path ...string) string {
	s, _ := o.At(path...).(string)
	return s
}

// Int gives an integer, or 0.
func (o Object) Int(path ...string) int64 { return Int(o.At(path...)) }

// Int gives v as an integer, or 0.
func Int(v any) int64 {
	switch n := v.(type) {
	case int64:
		return n
	case float64:
		return int64(n)
	case int:
		return int64(n)
	}
	return 0
}

// True tells whether a field is true.
func (o Object) True(path ...string) bool {
	b, _ := o.At(path...).(bool)
	return b
}

// Map gives the fields below a path; nil if there are none.
func (o Object) Map(path ...string) Map {
	m, _ := o.At(path...).(Map)
	return m
}

// List gives a list, or nil.
func (o Object) List(path ...string) List {
	l, _ := o.At(path...).(List)
	return l
}

// Items gives those of a list that are maps, as objects.
func (o Object) Items(path ...string) []Object { return Objects(o.List(path...)) }

// Objects gives those of a list that are maps.
func Objects(list List) []Object {
	all := make([]Object, 0, len(list))
	for _, one := range list {
		if m, ok := one.(Map); ok {
			all = append(all, m)
		}
	}
	return all
}

// Set puts a value at a path and makes the maps on the way.
func (o Object) Set(value any, path ...string) {
	m := Map(o)
	for _, field := range path[:len(path)-1] {
		next, ok := m[field].(Map)
		if !ok {
			next = Map{}
			m[field] = next
		}
		m = next
	}
	m[path[len(path)-1]] = value
}

// Remove takes a field away.
func (o Object) Remove(path ...string) {
	if m, ok := At(Map(o), path[:len(path)-1]...).(Map); ok {
		delete(m, path[len(path)-1])
	}
}

// Clone copies the whole tree.
func (o Object) Clone() Object { return Clone(Map(o)).(Map) }

// Clone copies a value with all that is below it.
func Clone(v any) any {
	switch v := v.(type) {
	case Map:
		m := make(Map, len(v))
		for key, one := range v {
			m[key] = Clone(one)
		}
		return m
	case List:
		l := make(List, len(v))
		for i, one := range v {
			l[i] = Clone(one)
		}
		return l
	case Object:
		return Clone(Map(v))
	}
	return v
}

// What every object has.

func (o Object) Kind() string       { return o.Text("kind") }
func (o Object) APIVersion() string { return o.Text("apiVersion") }
func (o Object) Name() string       { return o.Text("metadata", "name") }
func (o Object) Namespace() string  { return o.Text("metadata", "namespace") }
func (o Object) UID() string        { return o.Text("metadata", "uid") }

// Version is its resourceVersion.
func (o Object) Version() string { return o.Text("metadata", "resourceVersion") }

// Group is the part of apiVersion before the slash, "" in the core group.
func (o Object) Group() string {
	group, _, has := strings.Cut(o.APIVersion(), "/")
	if !has {
		return ""
	}
	return group
}

// Labels gives the labels below a path of a map that has them, such as "metadata".
func (o Object) Labels() map[string]string { return Texts(o.Map("metadata", "labels")) }

// Annotation gives one annotation, or "".
func (o Object) Annotation(name string) string { return o.Text("metadata", "annotations", name) }

// Texts gives the texts of a map.
func Texts(m Map) map[string]string {
	all := make(map[string]string, len(m))
	for key, v := range m {
		if s, ok := v.(string); ok {
			all[key] = s
		}
	}
	return all
}

// Time reads a time field; zero if there is none.
func (o Object) Time(path ...string) time.Time {
	t, err := time.Parse(time.RFC3339Nano, o.Text(path...))
	if err != nil {
		return time.Time{}
	}
	return t
}

// Seconds writes a time as metav1.Time has it, Micros as MicroTime.
func Seconds(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05Z") }

// Micros writes a time as metav1.MicroTime has it.
func Micros(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000000Z") }

// Owner gives the owner that controls an object: its kind, name and uid.
func (o Object) Owner() Object {
	for _, owner := range o.Items("metadata", "ownerReferences") {
		if owner.True("controller") {
			return owner
		}
	}
	return nil
}

// Finished reports whether a Pod has succeeded or failed.
func Finished(pod Object) bool {
	phase := pod.Text("status", "phase")
	return phase == "Succeeded" || phase == "Failed"
}

// Condition returns an object's condition of a type, or nil.
func Condition(o Object, kind string) Object {
	for _, c := range o.Items("status", "conditions") {
		if c.Text("type") == kind {
			return c
		}
	}
	return nil
}

// ListOf converts strings to a list, which is never nil.
func ListOf(texts []string) List {
	all := make(List, len(texts))
	for i, one := range texts {
		all[i] = one
	}
	return all
}

// Bytes decodes a base64 field, such as one of a Secret. The API server has validated it, so errors are ignored.
func Bytes(v any) []byte {
	text, _ := v.(string)
	data, _ := base64.StdEncoding.DecodeString(text)
	return data
}
