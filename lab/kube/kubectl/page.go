package kubectl

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/table"
)

// page is the description of one object while it is written. Columns are as wide as the
// lines that follow each other need them.
type page struct {
	*factory
	ctx    context.Context
	out    io.Writer
	about  object.Object
	events bool
}

// put writes a line below so many levels of headings.
func (p *page) put(level int, format string, args ...any) {
	fmt.Fprintf(p.out, strings.Repeat("  ", level)+format+"\n", args...)
}

// flush ends the columns so far.
func (p *page) flush() {
	if table, ok := p.out.(*tabwriter.Writer); ok {
		_ = table.Flush() // it writes into memory
	}
}

// when writes a time as describe does.
func when(t time.Time) string {
	if t.IsZero() {
		return "<unset>"
	}
	return t.UTC().Format(time.RFC1123Z)
}

func orNone(s string) string { return cmp.Or(s, "<none>") }

// lines writes a title and a list, each of it on a line.
func (p *page) lines(title string, all []string) {
	if len(all) == 0 {
		p.put(0, "%s:\t<none>", title)
	}
	for i, one := range all {
		if i == 0 {
			one = title + ":\t" + one
		} else {
			one = "\t" + one
		}
		p.put(0, "%s", one)
	}
}

// pairs writes labels and what is like them.
func (p *page) pairs(title string, labels object.Map) { p.lines(title, pairs(labels)) }

func pairs(labels object.Map) (all []string) {
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		all = append(all, fmt.Sprintf("%s=%v", key, labels[key]))
	}
	return all
}

const (
	lastApplied   = "kubectl.kubernetes.io/last-applied-configuration"
	maxAnnotation = 140
)

// annotations writes those of an object; long ones have lines of their own.
func (p *page) annotations(title string, given object.Map) {
	var all []string
	for _, key := range slices.Sorted(maps.Keys(given)) {
		value := strings.TrimSuffix(fmt.Sprint(given[key]), "\n")
		switch {
		case key == lastApplied:
		case len(key)+len(value)+2 > maxAnnotation || strings.Contains(value, "\n"):
			all = append(all, key+":")
			for _, line := range strings.Split(value, "\n") {
				if len(line) > maxAnnotation-2 {
					line = line[:maxAnnotation-2] + "..."
				}
				all = append(all, "  "+line)
			}
		default:
			all = append(all, key+": "+value)
		}
	}
	p.lines(title, all)
}

// field is a line of a description: its title, and the path of what stands there. Behind a
// bar is what to write where there is nothing; a path that ends in ? leaves the line out then.
type field struct{ title, path string }

// fields writes lines of a table.
func (p *page) fields(level int, o object.Object, all ...field) {
	for _, one := range all {
		path, other, _ := strings.Cut(one.path, "|")
		path, optional := strings.CutSuffix(path, "?")
		text := strings.Join(below(object.Map(o), strings.Split(path, ".")), ",")
		if text == "" && optional {
			continue
		}
		if t, err := time.Parse(time.RFC3339, text); err == nil {
			text = when(t)
		}
		p.put(level, "%s:\t%s", one.title, cmp.Or(text, other))
	}
}

// below gives the texts at a path, of each element where there is a list on the way.
func below(v any, path []string) (all []string) {
	switch v := v.(type) {
	case nil:
	case object.List:
		for _, one := range v {
			all = append(all, below(one, path)...)
		}
	case object.Map:
		if len(path) > 0 {
			return below(v[path[0]], path[1:])
		}
		return pairs(v)
	default:
		return []string{fmt.Sprint(v)}
	}
	return all
}

// head writes what most descriptions begin with. Its words choose the lines and their order.
func (p *page) head(parts string) {
	o := p.about
	for _, part := range strings.Fields(parts) {
		switch part {
		case "name":
			p.put(0, "Name:\t%s", o.Name())
		case "namespace":
			p.put(0, "Namespace:\t%s", o.Namespace())
		case "labels":
			p.pairs("Labels", o.Map("metadata", "labels"))
		case "annotations":
			p.annotations("Annotations", o.Map("metadata", "annotations"))
		case "created":
			p.put(0, "CreationTimestamp:\t%s", when(o.Time("metadata", "creationTimestamp")))
		case "selector":
			p.put(0, "Selector:\t%s", orNone(object.SelectorOf(o.Map("spec", "selector")).String()))
		case "controlled":
			if owner := o.Owner(); owner != nil {
				p.put(0, "Controlled By:\t%s/%s", owner.Kind(), owner.Text("name"))
			}
		}
	}
}

// inside lists what is in the object's namespace, or in the namespace described; what cannot be
// read is left out.
func (p *page) inside(plural string) []object.Object {
	namespace := p.about.Namespace()
	if p.about.Kind() == "Namespace" {
		namespace = p.about.Name()
	}
	items, _, err := p.client().List(p.ctx, resource.Find(plural), namespace, nil)
	if err != nil {
		return nil
	}
	return items
}

// told writes the events of an object, the oldest first.
func (p *page) told() {
	if !p.events {
		return
	}
	about := p.about
	var all []object.Object
	items, _, err := p.client().List(p.ctx, resource.Find("events"), about.Namespace(), url.Values{"fieldSelector": {"involvedObject.name=" + about.Name()}})
	if err == nil {
		for _, e := range items {
			// The kubelet names its node as the uid, too.
			uid := e.Text("involvedObject", "uid")
			if e.Text("involvedObject", "name") == about.Name() && e.Text("involvedObject", "kind") == about.Kind() &&
				(uid == "" || uid == about.UID() || uid == about.Name()) {
				all = append(all, e)
			}
		}
	}
	if len(all) == 0 {
		p.put(0, "Events:\t<none>")
		return
	}
	slices.SortStableFunc(all, func(a, b object.Object) int { return table.LastSeen(a).Compare(table.LastSeen(b)) })
	p.flush()
	p.put(0, "Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------")
	for _, e := range all {
		message := strings.TrimSpace(e.Text("message"))
		if part := e.Text("involvedObject", "fieldPath"); part != "" {
			message = part + ": " + message
		}
		p.put(1, "%s\t%s\t%s\t%s\t%s", e.Text("type"), e.Text("reason"), p.interval(e), cmp.Or(e.Text("source", "component"), e.Text("reportingComponent")), message)
	}
}

// interval tells how long ago something happened, and how often since when.
func (p *page) interval(e object.Object) string {
	ago := func(t time.Time) string { return object.Since(p.Now(), t) }
	if n := max(e.Int("count"), e.Int("series", "count")); n > 1 {
		return fmt.Sprintf("%s (x%d over %s)", ago(table.LastSeen(e)), n, ago(table.FirstSeen(e)))
	}
	return ago(table.FirstSeen(e))
}

// texts gives the texts of a list.
func texts(l object.List) []string { return below(l, nil) }
