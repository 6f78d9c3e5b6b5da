package kubectl

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// change is what commands that write have in common.
type change struct {
	output
	manager, validate string
	save              bool // --save-config
	record            bool
	refused           string // what stands before the server's reason not to change an object
}

func (c *change) flags(set *pflag.FlagSet, manager string) {
	c.output.flags(set)
	if manager != "kubectl-edit" {
		c.dryRuns(set)
	}
	set.StringVar(&c.manager, "field-manager", manager, "Name of the manager used to track field ownership.")
	if manager != "kubectl-rollout" && manager != "kubectl-taint" {
		c.records(set)
	}
}

// records adds --record.
func (c *change) records(set *pflag.FlagSet) {
	set.BoolVar(&c.record, "record", false, "Record current kubectl command in the resource annotation.")
	_ = set.MarkDeprecated("record", "--record will be removed in the future") // it is there
}

// changeCause is the annotation that --record writes and that a rollout's history shows.
const changeCause = "kubernetes.io/change-cause"

// cause is the command as --record keeps it.
func (f *factory) cause() string {
	c, _, err := f.top.Find(f.Args[1:])
	if err != nil {
		return strings.Join(f.Args, " ")
	}
	words := append([]string{c.CommandPath()}, c.Flags().Args()...)
	c.Flags().Visit(func(flag *pflag.Flag) { words = append(words, "--"+flag.Name+"="+flag.Value.String()) })
	return strings.Join(words, " ")
}

// validates adds --validate, for commands that send what somebody has written.
func (c *change) validates(set *pflag.FlagSet) {
	set.StringVar(&c.validate, "validate", "strict", `Must be one of: strict (or true), warn, ignore (or false).`)
	set.Lookup("validate").NoOptDefVal = "strict"
}

// saves adds --save-config.
func (c *change) saves(set *pflag.FlagSet) {
	set.BoolVar(&c.save, "save-config", false, "If true, the configuration of current object will be saved in its annotation.")
}

// begin checks what all writing commands check first.
func (f *factory) begin(c *change) error {
	if err := f.checkDryRun(&c.output); err != nil {
		return err
	}
	if _, err := f.printer(&c.output, false); err != nil {
		return err
	}
	switch c.validate {
	case "":
	case "strict", "true":
		c.validate = "Strict"
	case "warn":
		c.validate = "Warn"
	case "ignore", "false":
		c.validate = "Ignore"
	default:
		return fmt.Errorf(`invalid - validate option %q; must be one of: strict (or true), warn, ignore (or false)`, c.validate)
	}
	return f.connect()
}

// local tells whether nothing is sent to the server.
func (c *change) local() bool { return c.dryRun == "client" }

// query is what a request says beside its object.
func (c *change) query() url.Values {
	v := url.Values{}
	if c.manager != "" {
		v.Set("fieldManager", c.manager)
	}
	if c.validate != "" {
		v.Set("fieldValidation", c.validate)
	}
	if c.dryRun == "server" {
		v.Set("dryRun", "All")
	}
	return v
}

// send makes a request and reads the object that came of it.
func (f *factory) send(ctx context.Context, method, path string, query url.Values, kind string, body []byte) (object.Object, error) {
	a, err := f.Ask(ctx, &rest.Request{Method: method, Path: path, Query: query, Type: kind, Body: body})
	if err != nil {
		return nil, err
	}
	return a.Object()
}

// post creates an object and gives it as it is now.
func (f *factory) post(ctx context.Context, c *change, i *item) error {
	if c.save {
		remember(i.object)
	}
	if c.record {
		i.object.Set(f.cause(), "metadata", "annotations", changeCause)
	}
	if c.local() {
		return nil
	}
	i.object.Remove("metadata", "resourceVersion") // as Helper.CreateWithOptions in k8s.io/cli-runtime does
	o, err := f.send(ctx, "POST", i.Path(i.namespace, ""), c.query(), "application/json", i.object.Encode())
	if err == nil {
		i.object, i.name = o, o.Name()
	}
	return err
}

// put replaces an object.
func (f *factory) put(ctx context.Context, c *change, i *item) error {
	if c.local() {
		return nil
	}
	if c.record {
		i.object.Set(f.cause(), "metadata", "annotations", changeCause)
	}
	o, err := f.send(ctx, "PUT", i.path(), c.query(), "application/json", i.object.Encode())
	if err == nil {
		i.object = o
	}
	return err
}

// patch changes an object, or a part of it with an address of its own, and tells whether
// anything is different now.
func (f *factory) patch(ctx context.Context, c *change, i *item, sub, kind string, body []byte) (changed bool, err error) {
	path := i.path()
	if sub != "" {
		path += "/" + sub
	} else if c.record && kind != object.JSONPatchType {
		if v, err := object.ParseYAML(body); err == nil {
			if m, ok := v.(object.Map); ok {
				object.Object(m).Set(f.cause(), "metadata", "annotations", changeCause)
				body = object.Encode(m)
			}
		}
	}
	o, err := f.send(ctx, "PATCH", path, c.query(), kind, body)
	if err != nil {
		return false, err
	}
	changed = i.object == nil || !object.Equal(plain(i.object), plain(o))
	i.object = o
	return changed, nil
}

// plain is an object without what every write changes.
func plain(o object.Object) object.Map {
	o = o.Clone()
	o.Remove("metadata", "managedFields")
	o.Remove("metadata", "resourceVersion")
	o.Remove("metadata", "generation")
	return typedMap(o)
}

func typedMap(o object.Object) object.Map {
	delete(o, "kind")
	delete(o, "apiVersion")
	return object.Map(o)
}

// difference is the merge patch that makes one object of another.
func difference(from, to object.Map) object.Map {
	patch := object.Map{}
	for key, v := range to {
		was, had := from[key]
		a, isMap := was.(object.Map)
		b, staysMap := v.(object.Map)
		switch {
		case isMap && staysMap:
			if inner := difference(a, b); len(inner) > 0 {
				patch[key] = inner
			}
		case !had || !object.Equal(was, v):
			patch[key] = v
		}
	}
	for key := range from {
		if _, has := to[key]; !has {
			patch[key] = nil
		}
	}
	return patch
}

// remember puts into an object how it was given, for the next apply.
func remember(o object.Object) {
	o.Remove("metadata", "annotations", lastApplied)
	given := o.Clone()
	if given.Map("metadata", "annotations") == nil {
		given.Set(object.Map{}, "metadata", "annotations")
	}
	o.Set(string(object.Encode(object.Map(given)))+"\n", "metadata", "annotations", lastApplied)
}

// each does something to every object and goes on after mistakes, all of which are told.
func each(items []*item, found error, do func(*item) error) error {
	var wrong several
	if all, ok := found.(several); ok {
		wrong = all
	} else if found != nil {
		return found
	}
	for _, i := range items {
		err := do(i)
		if errors.Is(err, errSaid) {
			return err
		}
		if err != nil {
			wrong = append(wrong, err)
		}
	}
	if len(wrong) == 1 {
		return wrong[0]
	}
	return wrong.err()
}

// exactlyOne gives the name that a command is about.
func exactlyOne(c *cobra.Command, args []string) (string, error) {
	if len(args) != 1 {
		return "", wrong(c, "exactly one NAME is required, got %d", len(args))
	}
	return args[0], nil
}

// alter changes objects that the server has: do changes a copy, and says what that is called
// or that there is nothing to tell; with an error, too, if a part was done. Only the differences are sent.
func (f *factory) alter(ctx context.Context, w *change, items []*item, found error, do func(i *item, o object.Object) (what string, err error)) error {
	return each(items, found, func(i *item) error {
		o := i.object.Clone()
		what, wrong := do(i, o)
		if what == "" {
			return wrong
		}
		if patch := difference(i.object, o); len(patch) > 0 && !w.local() {
			if _, err := f.patch(ctx, w, i, "", object.MergePatchType, object.Encode(patch)); err != nil {
				if w.refused != "" {
					return fmt.Errorf("%s%w", w.refused, err)
				}
				return err
			}
		} else {
			i.object = o
		}
		if err := f.done(&w.output, i, what); err != nil {
			return err
		}
		return wrong
	})
}

// blame names the file that an error is about.
func (i *item) blame(err error, doing string) error {
	if err == nil || i.source == "" {
		return err
	}
	return under(err, "error when %s %q", doing, i.source)
}
