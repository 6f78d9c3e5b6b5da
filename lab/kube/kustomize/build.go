// Package kustomize makes objects of a folder with a kustomization.yaml: `kubectl kustomize`, and -k.
// A kustomization takes objects from files and from other kustomizations, and changes them;
// what leaves the last one has its references, hashes and order put right.
package kustomize

//lint:file-ignore ST1005 kustomize's own words

import (
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"quorumlab/lab"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/object"
)

type builder struct {
	files    *files.FS
	warnings io.Writer
}

// thing is an object on its way through the layers.
type thing struct {
	object.Object
	earlier []place // where it was before it was renamed, the first one first
	hashed  bool    // its name will end with a hash of what is in it
}

// place is what an object is found by, beside its kind.
type place struct{ namespace, name string }

func (t *thing) place() place { return place{t.Namespace(), t.Name()} }

// places are all that it has had.
func (t *thing) places() []place { return append(slices.Clip(t.earlier), t.place()) }

// known tells whether it is or was called so.
func (t *thing) known(name string) bool {
	return slices.ContainsFunc(t.places(), func(p place) bool { return p.name == name })
}

// alter changes an object and remembers where it was.
func (t *thing) alter(do func()) {
	was := t.place()
	if do(); t.place() != was {
		t.earlier = append(t.earlier, was)
	}
}

// id names an object as messages do: Deployment.v1.apps/web.shop.
func id(o object.Object) string {
	or := func(text, none string) string {
		if text == "" {
			return none
		}
		return text
	}
	version := o.APIVersion()[strings.Index(o.APIVersion(), "/")+1:]
	return or(o.Kind(), "[noKind]") + "." + or(version, "[noVer]") + "." + or(o.Group(), "[noGrp]") + "/" + or(o.Name(), "[noName]") + "." + or(o.Namespace(), "[noNs]")
}

// Build gives the objects of a folder, named as somebody has typed it, in the order in which they
// are applied.
func Build(fs *files.FS, working, folder string, warnings io.Writer) ([]object.Object, error) {
	b := &builder{fs, warnings}
	if strings.Contains(folder, "://") || strings.HasPrefix(folder, "github.com/") {
		return nil, fmt.Errorf("cannot fetch %s: the lab has no internet access", folder)
	}
	at := folder
	if !path.IsAbs(at) {
		at = path.Join(working, at)
	}
	if err := b.folder(at, folder); err != nil {
		return nil, err
	}
	k, err := b.read(path.Clean(at))
	if err != nil {
		return nil, err
	}
	all, err := b.layer(k, []string{path.Clean(at)}, nil)
	if err != nil {
		return nil, err
	}
	for _, t := range all {
		if t.hashed {
			t.alter(func() { t.Set(t.Name()+"-"+Hash(t.Object, ""), "metadata", "name") })
		}
	}
	refer(all)
	if k.SortOptions.Order != "fifo" {
		lab.SortStable(all, inOrder)
	}
	objects := make([]object.Object, len(all))
	for i, t := range all {
		objects[i] = t.Object
	}
	return objects, nil
}

// missing says that there is no such file, as the real one follows links to it.
func (b *builder) missing(at, called string) error {
	for above := path.Dir(at); above != "/"; above = path.Dir(above) {
		if _, err := b.files.Stat(above); err != nil {
			at = above
		}
	}
	return fmt.Errorf("evalsymlink failure on '%s' : lstat %s: no such file or directory", called, at)
}

// folder checks that something is one.
func (b *builder) folder(at, called string) error {
	entry, err := b.files.Stat(at)
	if err != nil {
		return fmt.Errorf("must build at directory: not a valid directory: %w", b.missing(path.Clean(at), called))
	}
	if !entry.IsDir() {
		return fmt.Errorf("must build at directory: '%s': file is not directory", called)
	}
	return nil
}

// within tells whether a path lies below a folder.
func within(at, folder string) bool {
	return strings.HasPrefix(at, strings.TrimSuffix(folder, "/")+"/")
}

// file reads one that a kustomization names. It lies in its folder, or below.
func (b *builder) file(folder, name string) ([]byte, error) {
	at := path.Join(folder, name)
	if path.IsAbs(name) {
		at = path.Clean(name)
	}
	entry, err := b.files.Stat(at)
	_, address, web := strings.Cut(name, "://")
	switch {
	case web:
		host, _, _ := strings.Cut(address, "/")
		return nil, fmt.Errorf("Get %q: dial tcp: lookup %s: no such host", name, host)
	case err != nil:
		return nil, b.missing(at, at)
	case entry.IsDir():
		return nil, fmt.Errorf("'%s' must resolve to a file", at)
	case !within(at, folder):
		return nil, fmt.Errorf("security; file '%s' is not in or below '%s'", at, folder)
	}
	return b.files.ReadFile(at)
}

// layer carries out a kustomization. The last of the folders is its own, the others are those
// that have asked for it; a component changes the objects there were.
func (b *builder) layer(k *Kustomization, folders []string, all []*thing) ([]*thing, error) {
	var err error
	for _, name := range k.Resources {
		if all, err = b.resource(folders, name, all); err != nil {
			return nil, fmt.Errorf("accumulating resources: %w", err)
		}
	}
	at := folders[len(folders)-1]
	if all, err = b.generate(k, at, all); err != nil {
		return nil, err
	}
	for _, name := range k.Components {
		if all, err = b.component(folders, name, all); err != nil {
			return nil, fmt.Errorf("accumulating components: %w", err)
		}
	}
	if all, err = b.patches(k, at, all); err != nil {
		return nil, err
	}
	if err := k.transform(all); err != nil {
		return nil, err
	}
	if err := b.replace(k, at, all); err != nil {
		return nil, err
	}
	refer(all)
	return all, nil
}

// resource adds what a name among the resources stands for.
func (b *builder) resource(folders []string, name string, all []*thing) ([]*thing, error) {
	at := folders[len(folders)-1]
	what := "accumulating"
	var more []*thing
	text, err := b.file(at, name)
	if err == nil {
		more, err = parse(text, name)
	}
	if err == nil {
		var joined []*thing
		if joined, err = join(all, more); err == nil {
			return joined, nil
		}
		what = "merging"
	}
	err = fmt.Errorf("%s resources from '%s': %w", what, name, err)
	if strings.Contains(err.Error(), ": Malformed") {
		return nil, err
	}
	more, folder, other := b.below(folders, name, false, nil)
	if other == nil {
		if all, other = join(all, more); other == nil {
			return all, nil
		}
		other = fmt.Errorf("recursed merging from path '%s': %w", folder, other)
	}
	return nil, fmt.Errorf("accumulation err='%w': %w", err, other)
}

// component has one change what there is.
func (b *builder) component(folders []string, name string, all []*thing) ([]*thing, error) {
	at := path.Join(folders[len(folders)-1], name)
	if err := b.folder(at, at); err != nil {
		return nil, fmt.Errorf("loader.New %q", err)
	}
	all, _, err := b.below(folders, name, true, all)
	if err != nil {
		return nil, fmt.Errorf("accumulateDirectory: %q", err)
	}
	return all, nil
}

// below carries out the kustomization of another folder.
func (b *builder) below(folders []string, name string, asComponent bool, all []*thing) ([]*thing, string, error) {
	at := path.Join(folders[len(folders)-1], name)
	if path.IsAbs(name) {
		at = path.Clean(name)
	}
	if name == "" {
		return nil, at, errors.New("new root cannot be empty")
	}
	if err := b.folder(at, at); err != nil {
		return nil, at, err
	}
	for _, visited := range folders {
		if visited == at || within(visited, at) {
			return nil, at, fmt.Errorf("cycle detected: candidate root '%s' contains visited root '%s'", at, visited)
		}
	}
	k, err := b.read(at)
	switch {
	case err != nil:
		return nil, at, fmt.Errorf("couldn't make target for path '%s': %w", at, err)
	case asComponent && k.Kind != component:
		return nil, at, fmt.Errorf("expected kind 'Component' for path '%s' but got 'Kustomization'", at)
	case !asComponent && k.Kind == component:
		return nil, at, fmt.Errorf("expected kind != 'Component' for path '%s'", at)
	}
	all, err = b.layer(k, append(slices.Clip(folders), at), all)
	if err != nil {
		return nil, at, fmt.Errorf("recursed accumulation of path '%s': %w", at, err)
	}
	return all, at, nil
}

// parse reads the objects of a file, and of lists in it.
func parse(text []byte, name string) (all []*thing, err error) {
	for _, one := range object.Documents(text) {
		v, err := object.ParseYAML(one)
		if err != nil {
			return nil, fmt.Errorf("MalformedYAMLError: %w in File: %s", errors.Unwrap(err), name)
		}
		if v == nil {
			continue
		}
		m, _ := v.(object.Map)
		o := object.Object(m)
		if list, ok := m["items"].(object.List); ok && strings.HasSuffix(o.Kind(), "List") {
			for _, one := range object.Objects(list) {
				all = append(all, &thing{Object: one})
			}
			continue
		}
		all = append(all, &thing{Object: o})
	}
	for _, t := range all {
		missing := ""
		switch {
		case t.Kind() == "" && t.Map("metadata") == nil:
			return nil, errors.New("missing Resource metadata")
		case t.Kind() == "":
			missing = "kind"
		case t.Name() == "":
			missing = "metadata.name"
		default:
			continue
		}
		return nil, fmt.Errorf("missing %s in object {{%s %s} {{%s %s} %v %v}}", missing, t.APIVersion(), t.Kind(), t.Name(), t.Namespace(), t.Labels(), object.Texts(t.Map("metadata", "annotations")))
	}
	return all, nil
}

// join adds objects that are not there yet.
func join(all, more []*thing) ([]*thing, error) {
	for _, t := range more {
		if slices.ContainsFunc(all, func(other *thing) bool { return id(other.Object) == id(t.Object) }) {
			return nil, fmt.Errorf("may not add resource with an already registered id: %s", id(t.Object))
		}
		all = append(all, t)
	}
	return all, nil
}
