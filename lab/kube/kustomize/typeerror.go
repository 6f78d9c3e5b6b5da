package kustomize

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
)

// asKubectlSays rewrites a type error in a Kustomization as encoding/json of Go 1.26 reports it, which kubectl 1.35 is
// built with. That names the innermost struct instead of the outermost, and omits indexes and map keys from the path.
func asKubectlSays(err error) error {
	wrong, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok || wrong.Field == "" {
		return err
	}
	rewritten := *wrong
	var path []string
	current := reflect.TypeFor[Kustomization]()
	for name := range strings.SplitSeq(wrong.Field, ".") {
		if current.Kind() == reflect.Pointer {
			current = current.Elem()
		}
		switch current.Kind() {
		case reflect.Slice, reflect.Map:
			current = current.Elem()
		case reflect.Struct:
			for _, field := range reflect.VisibleFields(current) {
				if tag := field.Tag.Get("json"); strings.EqualFold(tag, name) {
					rewritten.Struct = current.Name()
					path = append(path, embeddedIn(current, field)+tag)
					current = field.Type
					break
				}
			}
		}
	}
	rewritten.Field = strings.Join(path, ".")
	return &rewritten
}

// embeddedIn returns the names of the embedded structs that lead to a field, each followed by a period.
func embeddedIn(owner reflect.Type, field reflect.StructField) (names string) {
	for depth := 1; depth < len(field.Index); depth++ {
		names += owner.FieldByIndex(field.Index[:depth]).Name + "."
	}
	return names
}
