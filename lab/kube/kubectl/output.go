package kubectl

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
)

// output is how a command prints objects: -o and what belongs to it.
type output struct {
	format, template     string
	managed, missingKeys bool
	dryRun               string // none, client or server; "" where there is no such flag
	bare                 bool   // no headers
	printed              int
	silent               bool // lines do not tell that it was a dry run
	typed                bool // kubectl has these objects as types, whose JSON has the fields in their order
}

func (o *output) flags(set *pflag.FlagSet) {
	set.StringVarP(&o.format, "output", "o", "", "Output format. One of: ("+strings.ReplaceAll(strings.Join(printers(false), ", "), "wide, ", "")+").")
	set.StringVar(&o.template, "template", "", "Template string or path to template file to use when -o=go-template, -o=go-template-file.")
	set.BoolVar(&o.missingKeys, "allow-missing-template-keys", true, "If true, ignore any errors in templates when a field or map key is missing in the template.")
	set.BoolVar(&o.managed, "show-managed-fields", false, "If true, keep the managedFields when printing objects in JSON or YAML format.")
}

// dryRuns adds --dry-run, which may stand without a value.
func (o *output) dryRuns(set *pflag.FlagSet) {
	set.StringVar(&o.dryRun, "dry-run", "none", `Must be "none", "server", or "client".`)
	set.Lookup("dry-run").NoOptDefVal = "unchanged"
}

// printer prints one object, or a list.
type printer func(w io.Writer, o object.Object) error

// forms are the formats; the part of -o behind = is their argument.
var forms = map[string]func(f *factory, o *output, argument string) (printer, error){}

// printers are the names of all formats; those for tables only where there are some.
func printers(tables bool) (names []string) {
	for name := range forms {
		if tables || name != "wide" && !strings.HasPrefix(name, "custom") {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func init() { // the formats name the others in their errors
	plain := func(p printer) func(*factory, *output, string) (printer, error) {
		return func(*factory, *output, string) (printer, error) { return p, nil }
	}
	forms["json"] = func(_ *factory, o *output, _ string) (printer, error) {
		return func(w io.Writer, v object.Object) error {
			var all any = object.Map(v)
			if o.typed {
				all = inOrder{object.Map(v), object.ShapeOf(v.Kind())}
			}
			text, err := json.MarshalIndent(all, "", "    ")
			if err == nil {
				_, err = w.Write(append(text, '\n'))
			}
			return err
		}, nil
	}
	forms["name"] = plain(printName)
	forms["wide"] = plain(nil)
	forms["kyaml"] = func(_ *factory, _ *output, _ string) (printer, error) {
		return func(w io.Writer, v object.Object) error {
			_, err := fmt.Fprintf(w, "---\n%s\n", kyaml(object.Map(v), ""))
			return err
		}, nil
	}
	forms["yaml"] = func(_ *factory, o *output, _ string) (printer, error) {
		return func(w io.Writer, v object.Object) error {
			if o.printed > 0 {
				_, _ = io.WriteString(w, "---\n") // the next write tells
			}
			o.printed++
			_, err := w.Write(object.YAML(v))
			return err
		}, nil
	}
}

// printer makes of -o what prints; nil stands for tables, or for lines such as "pod/web created".
func (f *factory) printer(o *output, tables bool) (printer, error) {
	name, argument, _ := strings.Cut(o.format, "=")
	if o.template != "" && (name == "" || argument == "") {
		if name == "" {
			name = "go-template"
		}
		argument = o.template
	}
	if name == "" {
		return nil, nil
	}
	form := forms[name]
	if form == nil || !slices.Contains(printers(tables), name) {
		return nil, fmt.Errorf("unable to match a printer suitable for the output format %q, allowed formats are: %s", o.format, strings.Join(printers(tables), ","))
	}
	print, err := form(f, o, argument)
	if err != nil || print == nil {
		return nil, err
	}
	return func(w io.Writer, v object.Object) error {
		if !o.managed && v.At("metadata", "managedFields") != nil {
			v = v.Clone()
			v.Remove("metadata", "managedFields")
		}
		return print(w, v)
	}, nil
}

// Printer makes of -o what prints objects, for kubeadm, which has most of kubectl's formats.
func Printer(p *shell.Process, format string, missingKeys bool) (func(io.Writer, object.Object) error, error) {
	return (&factory{Process: p}).printer(&output{format: format, missingKeys: missingKeys}, false)
}

// done tells what became of an object: "deployment.apps/web created", or the object itself
// as -o wants it.
func (f *factory) done(o *output, i *item, what string) error {
	print, err := f.printer(o, false)
	if err != nil {
		return err
	}
	if print != nil {
		return print(f.Stdout, typed(i.Type, i.object))
	}
	switch {
	case o.silent:
	case o.dryRun == "client":
		what += " (dry run)"
	case o.dryRun == "server":
		what += " (server dry run)"
	}
	_, err = fmt.Fprintf(f.Stdout, "%v %s\n", i, what)
	return err
}

// checkDryRun reads --dry-run.
func (f *factory) checkDryRun(o *output) error {
	switch o.dryRun {
	case "", "none", "client", "server":
		return nil
	case "unchanged":
		o.dryRun = "client"
		f.klog("W", "helpers.go:731", "--dry-run is deprecated and can be replaced with --dry-run=client.")
		return nil
	}
	return said(fmt.Sprintf(`Invalid dry-run value (%s). Must be "none", "server", or "client".`, o.dryRun))
}

// inOrder is a map that is written with its fields in the order of a type.
type inOrder struct {
	object.Map
	object.Shape
}

// MarshalJSON implements json.Marshaler.
func (m inOrder) MarshalJSON() ([]byte, error) {
	place := func(name string) int {
		return m.Shape[name].At + slices.Index([]string{"apiVersion", "kind"}, name)*-100 - 100
	}
	fields := slices.Sorted(maps.Keys(m.Map))
	slices.SortStableFunc(fields, func(a, b string) int { return place(a) - place(b) })
	text := []byte{'{'}
	for i, name := range fields {
		v, f := m.Map[name], m.Shape[name]
		switch one := v.(type) {
		case object.Map:
			if !f.Map {
				v = inOrder{one, f.Shape()}
			}
		case object.List:
			all := make([]any, len(one))
			for i := range one {
				all[i] = one[i]
				if m, ok := one[i].(object.Map); ok {
					all[i] = inOrder{m, f.Shape()}
				}
			}
			v = all
		}
		value, err := json.Marshal(v)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			text = append(text, ',')
		}
		text = append(append(strconv.AppendQuote(text, name), ':'), value...)
	}
	return append(text, '}'), nil
}

func printName(w io.Writer, o object.Object) error {
	if list := o.List("items"); list != nil {
		for _, one := range object.Objects(list) {
			if err := printName(w, one); err != nil {
				return err
			}
		}
		return nil
	}
	name := strings.ToLower(o.Kind())
	if group := o.Group(); group != "" {
		name += "." + group
	}
	_, err := fmt.Fprintf(w, "%s/%s\n", name, o.Name())
	return err
}
