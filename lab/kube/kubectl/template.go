package kubectl

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"k8s.io/client-go/util/jsonpath"

	"quorumlab/lab/kube/object"
)

func init() {
	for name, make := range map[string]func(o *output, text string) (printer, error){
		"jsonpath":         jsonPath,
		"jsonpath-as-json": jsonPath,
		"go-template":      goTemplate,
		"template":         goTemplate,
		"custom-columns":   customColumns,
	} {
		forms[name] = func(_ *factory, o *output, text string) (printer, error) { return make(o, text) }
		file, of := name+"-file", make
		switch name {
		case "jsonpath-as-json":
			continue
		case "template":
			file = "templatefile"
		case "custom-columns":
			of = columnsOfFile
		}
		forms[file] = func(f *factory, o *output, name string) (printer, error) {
			if name == "" {
				return of(o, "")
			}
			text, err := f.read(name)
			if err != nil {
				flag := "--template"
				if strings.HasPrefix(file, "custom") {
					flag = "template"
				}
				return nil, fmt.Errorf("error reading %s %s, open %s: no such file or directory", flag, name, name)
			}
			return of(o, string(text))
		}
	}
}

var errNoTemplate = errors.New("template format specified but no template given")

func jsonPath(o *output, text string) (printer, error) {
	if text == "" {
		return nil, errNoTemplate
	}
	j := jsonpath.New("out").AllowMissingKeys(o.missingKeys)
	if err := j.Parse(text); err != nil {
		return nil, fmt.Errorf("error parsing jsonpath %s, %w", text, err)
	}
	j.EnableJSONOutput(strings.HasPrefix(o.format, "jsonpath-as-json"))
	return func(w io.Writer, v object.Object) error {
		if err := j.Execute(w, object.Map(v)); err != nil {
			return said(fmt.Sprintf("error executing jsonpath %q: Error executing template: %v. Printing more information for debugging the template:\n\ttemplate was:\n\t\t%s\n\tobject given to jsonpath engine was:\n\t\t%#v\n\n\n", text, err, text, object.Map(v)))
		}
		return nil
	}, nil
}

func goTemplate(o *output, text string) (printer, error) {
	if text == "" {
		return nil, errNoTemplate
	}
	t, err := parseGoTemplate("output", text, !o.missingKeys)
	if err != nil {
		return nil, fmt.Errorf("error parsing template %s, %w", text, err)
	}
	return func(w io.Writer, o object.Object) error {
		if err := t.Execute(w, object.Map(o)); err != nil {
			_, _ = fmt.Fprintf(w, "Error executing template: %v. Printing more information for debugging the template:\n\ttemplate was:\n\t\t%s\n\traw data was:\n\t\t%s\n\tobject given to template engine was:\n\t\t%v\n\n", err, text, o.Encode(), object.Map(o))
			return fmt.Errorf("error executing template %q: %w", text, err)
		}
		return nil
	}, nil
}

var relaxed = regexp.MustCompile(`^(?:\{\.?([^{}]+)\}|\.?([^{}]+))$`)

// pathOf reads the paths of custom columns and of --sort-by, which may lack their braces.
func pathOf(text string) (*jsonpath.JSONPath, error) {
	if text == "" {
		return nil, errors.New("error parsing path: no path given")
	}
	parts := relaxed.FindStringSubmatch(text)
	if parts == nil {
		return nil, errors.New("unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'")
	}
	j := jsonpath.New("path").AllowMissingKeys(true)
	return j, j.Parse("{." + parts[1] + parts[2] + "}")
}

// valuesAt are the texts that a path leads to.
func valuesAt(j *jsonpath.JSONPath, o object.Object) (all []string, err error) {
	found, err := j.FindResults(object.Map(o))
	for _, some := range found {
		for _, one := range some {
			all = append(all, fmt.Sprint(one.Interface()))
		}
	}
	return all, err
}

func customColumns(o *output, text string) (printer, error) {
	if text == "" {
		return nil, errors.New("custom-columns format specified but no custom columns given")
	}
	var headers, paths []string
	for _, part := range strings.Split(text, ",") {
		header, path, ok := strings.Cut(part, ":")
		if !ok {
			return nil, fmt.Errorf("unexpected custom-columns spec: %s, expected <header>:<json-path-expr>", part)
		}
		headers, paths = append(headers, header), append(paths, path)
	}
	return columnsAt(o, headers, paths)
}

func columnsOfFile(o *output, text string) (printer, error) {
	first, second, _ := strings.Cut(text, "\n")
	headers, paths := strings.Fields(first), strings.Fields(second)
	if len(headers) == 0 || len(headers) != len(paths) {
		return nil, fmt.Errorf("number of headers (%d) and field specifications (%d) don't match", len(headers), len(paths))
	}
	return columnsAt(o, headers, paths)
}

func columnsAt(out *output, headers, paths []string) (printer, error) {
	parsed := make([]*jsonpath.JSONPath, len(paths))
	for i, path := range paths {
		var err error
		if parsed[i], err = pathOf(path); err != nil {
			return nil, err
		}
	}
	var c columns
	return func(w io.Writer, o object.Object) error {
		c.w = w
		var rows [][]string
		if c.widths == nil && !out.bare {
			rows = append(rows, headers)
		}
		all := []object.Object{o}
		if list, ok := o["items"].(object.List); ok {
			all = object.Objects(list)
		}
		for _, o := range all {
			row := make([]string, len(parsed))
			for i, path := range parsed {
				values, err := valuesAt(path, o)
				if err != nil {
					return err
				}
				if row[i] = strings.Join(values, ","); len(values) == 0 {
					row[i] = "<none>"
				}
			}
			rows = append(rows, row)
		}
		return c.write(rows...)
	}, nil
}
