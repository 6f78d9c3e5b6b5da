package kubectl

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// sources are the files that a command takes objects from: -f, -R and -k.
type sources struct {
	files     []string
	recursive bool
	kustomize string
	checked   bool // what they hold is compared with the server's schema
}

func (s *sources) flags(set *pflag.FlagSet, use string) {
	set.StringSliceVarP(&s.files, "filename", "f", nil, "Filename, directory, or URL to files "+use)
	set.BoolVarP(&s.recursive, "recursive", "R", false, "Process the directory used in -f, --filename recursively.")
	set.StringVarP(&s.kustomize, "kustomize", "k", "", "Process the kustomization directory. This flag can't be used together with -f or -R.")
}

func (s *sources) given() bool { return len(s.files) > 0 || s.kustomize != "" }

// item is an object that a command is about.
type item struct {
	*resource.Type
	namespace, name string
	object          object.Object // nil if only its name is known
	source          string        // the file that it comes from, or ""
}

// path is its address.
func (i *item) path() string { return i.Path(i.namespace, i.name) }

// String names it as messages do: deployment.apps/web.
func (i *item) String() string { return kindName(i.Type) + "/" + i.name }

// kindName is a type as names of objects begin: pod, deployment.apps.
func kindName(t *resource.Type) string {
	if t.Group == "" {
		return t.Singular()
	}
	return t.Singular() + "." + t.Group
}

// load reads the objects of all sources. Where something is wrong with one, the others are
// given with the error.
func (f *factory) load(s *sources) ([]*item, error) {
	switch {
	case s.kustomize != "" && len(s.files) > 0:
		return nil, errors.New("only one of -f or -k can be specified")
	case s.kustomize != "" && s.recursive:
		return nil, errors.New("the -k flag can't be used with -f or -R")
	case s.kustomize != "":
		return f.kustomized(s.kustomize)
	}
	var items []*item
	var wrong several
	for _, name := range s.files {
		all, err := f.documents(name, s.recursive)
		if err != nil {
			return nil, err // nothing is done if one cannot be found
		}
		for _, one := range all {
			got, err := f.decode(one, s.checked)
			items = append(items, got...)
			for _, i := range got {
				if s.checked {
					f.noticeManifest(i.object)
				}
			}
			if err != nil {
				wrong = append(wrong, err)
			}
		}
	}
	if len(wrong) == 1 {
		return items, wrong[0]
	}
	return items, wrong.err()
}

type document struct {
	source string
	text   []byte
}

// documents reads one argument of -f.
func (f *factory) documents(name string, recursive bool) ([]document, error) {
	if name == "-" {
		text, err := io.ReadAll(f.Stdin)
		return split("STDIN", text), err
	}
	if strings.HasPrefix(name, "http://") || strings.HasPrefix(name, "https://") {
		for _, plugin := range []string{"calico", "flannel", "weave", "cilium"} {
			if strings.Contains(name, plugin) {
				return nil, errors.New("the lab does not simulate network plugins; skip this step, because nodes become Ready without one")
			}
		}
		return nil, fmt.Errorf("unable to read URL %q: the lab has no internet access; save the manifest to a file", name)
	}
	entry, err := f.FS.Stat(f.Path(name))
	if err != nil {
		return nil, fmt.Errorf("the path %q does not exist", name)
	}
	if !entry.IsDir() {
		text, err := f.read(name)
		return split(name, text), err
	}
	all, err := f.folder(name, recursive)
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("error reading [%s]: recognized file extensions are [.json .yaml .yml]", name)
	}
	return all, err
}

func (f *factory) folder(name string, recursive bool) (all []document, err error) {
	entries, err := f.FS.ReadDir(f.Path(name))
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		below := path.Join(name, e.Name)
		if e.IsDir() {
			if recursive {
				more, err := f.folder(below, true)
				if err != nil {
					return nil, err
				}
				all = append(all, more...)
			}
			continue
		}
		if !slices.Contains([]string{".json", ".yaml", ".yml"}, path.Ext(below)) {
			continue
		}
		text, err := f.read(below)
		if err != nil {
			return nil, err
		}
		all = append(all, split(below, text)...)
	}
	return all, nil
}

func split(source string, text []byte) (all []document) {
	for _, one := range object.Documents(text) {
		all = append(all, document{source, one})
	}
	return all
}

// decode reads a document: an object, or a list of them.
func (f *factory) decode(d document, checked bool) ([]*item, error) {
	v, err := object.ParseYAML(d.text)
	if err != nil {
		return nil, fmt.Errorf("error parsing %s: %w", d.source, err)
	}
	if v == nil {
		return nil, nil // nothing but comments
	}
	m, _ := v.(object.Map)
	o := object.Object(m)
	switch p := (object.Object{"kind": "ConfigMap", "metadata": object.Clone(m["metadata"])}).Check(); { // of which kubectl reads only that
	case m == nil && checked:
		return nil, fmt.Errorf("error validating %q: error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false", d.source)
	case p.Wrong != nil:
		return nil, fmt.Errorf("unable to decode %q: %w", d.source, p.Wrong)
	}
	if o.Kind() == "" && !checked {
		return nil, fmt.Errorf("unable to decode %q: Object 'Kind' is missing in '%s'", d.source, bytes.TrimSpace(object.Encode(v)))
	}
	if list, ok := m["items"].(object.List); ok && strings.HasSuffix(o.Kind(), "List") {
		var items []*item
		for _, one := range object.Objects(list) {
			i, err := f.item(one, d.source)
			if err != nil {
				return items, err
			}
			items = append(items, i)
		}
		return items, nil
	}
	i, err := f.item(o, d.source)
	if err != nil {
		return nil, err
	}
	return []*item{i}, nil
}

func (f *factory) item(o object.Object, source string) (*item, error) {
	t := resource.OfKind(o.APIVersion(), o.Kind())
	if o.APIVersion() == "" || o.Kind() == "" {
		var missing []string
		for _, field := range []string{"apiVersion", "kind"} {
			if o.Text(field) == "" {
				missing = append(missing, field+" not set")
			}
		}
		why := strings.Join(missing, ", ")
		if len(missing) > 1 {
			why = "[" + why + "]"
		}
		return nil, fmt.Errorf("error validating %q: error validating data: %s; if you choose to ignore these errors, turn validation off with --validate=false", source, why)
	}
	if t == nil {
		t = f.custom(o.APIVersion(), o.Kind())
	}
	if t == nil {
		return nil, fmt.Errorf("resource mapping not found for name: %q namespace: %q from %q: no matches for kind %q in version %q\nensure CRDs are installed first",
			o.Name(), o.Namespace(), source, o.Kind(), o.APIVersion())
	}
	i := &item{Type: t, name: o.Name(), object: o, source: source}
	if t.Cluster {
		return i, nil
	}
	if err := f.connect(); err != nil {
		return nil, err
	}
	i.namespace = o.Namespace()
	switch {
	case i.namespace == "":
		i.namespace = f.ns()
		o.Set(i.namespace, "metadata", "namespace")
	case f.namespace != "" && f.namespace != i.namespace:
		return nil, said(fmt.Sprintf("the namespace from the provided object %q does not match the namespace %q. You must pass '--namespace=%s' to perform this operation.", i.namespace, f.namespace, i.namespace))
	}
	return i, nil
}
