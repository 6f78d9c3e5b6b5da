package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

// applying is how files are applied.
type applying struct {
	change
	server, conflicts, force bool
}

func apply(f *factory) *cobra.Command {
	q, a := &query{}, &applying{}
	p := &pruning{}
	c := &cobra.Command{
		Use: "apply (-f FILENAME | -k DIRECTORY)", Short: "Apply a configuration to a resource by file name or stdin",
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) > 0:
				return fmt.Errorf("Unexpected args: %v\nSee 'kubectl apply -h' for help and examples", args)
			case !q.given():
				return errors.New("must specify one of -f and -k")
			}
			if err := p.check(q.selector); err != nil {
				return err
			}
			if err := f.begin(&a.change); err != nil {
				return err
			}
			if err := f.schema(c.Context(), &a.change, &q.sources); err != nil {
				return err
			}
			items, err := f.load(&q.sources)
			selected, wrong := object.ParseSelector(q.selector)
			if wrong != nil {
				return wrong
			}
			items = slices.DeleteFunc(items, func(i *item) bool { return !selected.Matches(i.object.Labels()) })
			if len(items) == 0 && err == nil {
				return errors.New("no objects passed to apply")
			}
			err = each(items, err, func(i *item) error {
				what, err := f.apply(c.Context(), a, i)
				if err != nil {
					return err
				}
				return f.done(&a.output, i, what)
			})
			if err != nil || !p.on {
				return err
			}
			return f.prune(c.Context(), a, p, q.selector, items)
		},
	}
	set := c.Flags()
	a.flags(set, "kubectl-client-side-apply")
	a.validates(set)
	q.sources.flags(set, "that contains the configuration to apply")
	set.StringVarP(&q.selector, "selector", "l", "", "Selector (label query) to filter on.")
	set.BoolVar(&a.server, "server-side", false, "If true, apply runs in the server instead of the client.")
	set.BoolVar(&a.conflicts, "force-conflicts", false, "If true, server-side apply will force the changes against conflicts.")
	set.BoolVar(&a.force, "force", false, "If true, immediately remove resources from API and bypass graceful deletion.")
	set.Bool("overwrite", true, "Automatically resolve conflicts between the modified and live configuration by using values from the modified configuration")
	p.flags(set)
	c.AddCommand(f.editApplied(), f.setApplied(), f.viewApplied())
	return c
}

// about names an object as long errors of apply do.
func (i *item) about() string {
	version := i.Group + "/" + i.Version
	return fmt.Sprintf("Resource: %q, GroupVersionKind: %q\nName: %q, Namespace: %q", version+", Resource="+i.Plural, version+", Kind="+i.Kind, i.name, i.namespace)
}

// apply makes an object what its file says, and tells what that took.
func (f *factory) apply(ctx context.Context, a *applying, i *item) (string, error) {
	if i.name == "" {
		if prefix := i.object.Text("metadata", "generateName"); prefix != "" {
			return "", fmt.Errorf("from %s: cannot use generate name with apply", prefix)
		}
		return "", i.blame(errNameless, "applying")
	}
	if a.server {
		if a.manager == "kubectl-client-side-apply" {
			a.manager = "kubectl"
		}
		query := a.query()
		query.Set("force", fmt.Sprint(a.conflicts))
		o, err := f.send(ctx, "PATCH", i.path(), query, object.ApplyPatchType, i.object.Encode())
		if err != nil {
			return "", err
		}
		i.object = o
		return "serverside-applied", nil
	}
	live, err := f.client().Get(ctx, i.Type, i.namespace, i.name)
	if object.IsReason(err, "NotFound") {
		remember(i.object)
		return "created", i.blame(f.post(ctx, &a.change, i), "creating")
	}
	if err != nil {
		return "", under(err, "error when retrieving current configuration of:\n%s\nfrom server for: %q", i.about(), i.source)
	}
	before := live.Annotation(lastApplied)
	if before == "" {
		fmt.Fprintf(f.Stderr, "Warning: resource %s/%s is missing the %s annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n", i.Plural, i.name, lastApplied)
	}
	merged, patch, err := merge(i.Kind, before, noted(i.object), live)
	if err != nil {
		return "", i.blame(err, "applying patch for")
	}
	i.object = live
	if a.local() {
		i.object = merged
		return "configured", nil
	}
	if len(patch) == 0 {
		return "unchanged", nil
	}
	body := object.Encode(patch)
	how := object.StrategicPatchType
	if i.Custom() {
		how = object.MergePatchType
	}
	changed, err := f.patch(ctx, &a.change, i, "", how, body)
	switch {
	case err != nil && a.force && (object.IsReason(err, "Conflict") || object.IsReason(err, "Invalid")):
		i.object = merged
		return "configured", i.blame(f.anew(ctx, &a.change, i), "replacing")
	case err != nil:
		return "", under(err, "error when applying patch:\n%s\nto:\n%s\nfor: %q: error when patching %q", body, i.about(), i.source, i.source)
	case !changed:
		return "unchanged", nil
	}
	return "configured", nil
}

// merge gives what an object will be when a file is applied to it, and the patch that does it.
func merge(kind, before string, given, live object.Object) (merged object.Object, patch object.Map, err error) {
	var original object.Object
	if before != "" {
		if original, err = object.Parse([]byte(before)); err != nil {
			return nil, nil, fmt.Errorf("the annotation %s cannot be read: %w", lastApplied, err)
		}
	}
	patch = object.ThreeWay(object.Map(original), object.Map(given), object.Map(live), kind)
	done, err := object.StrategicPatch(object.Map(live), patch, kind)
	return done, patch, err
}

// annotated is an object with annotations, be it none: what was applied had them.
func annotated(o object.Object) object.Object {
	if o.Map("metadata", "annotations") == nil {
		o = o.Clone()
		o.Set(object.Map{}, "metadata", "annotations")
	}
	return o
}

// noted is an object with how it was given in it.
func noted(o object.Object) object.Object {
	o = o.Clone()
	remember(o)
	return o
}

// anew deletes an object and makes it again.
func (f *factory) anew(ctx context.Context, w *change, i *item) error {
	o := i.object
	o.Remove("metadata", "resourceVersion")
	o.Remove("metadata", "uid")
	o.Remove("status")
	d := &deletion{grace: 0, force: true, cascade: "Background"}
	gone, err := f.remove(ctx, w, d, i)
	if err == nil {
		err = f.gone(ctx, i, uidOf(gone), 0)
	}
	if err != nil && !object.IsReason(err, "NotFound") {
		return err
	}
	return f.post(ctx, w, i)
}

// viewApplied is `kubectl apply view-last-applied`.
func (f *factory) viewApplied() *cobra.Command {
	q, out := &query{}, &output{}
	c := &cobra.Command{Use: "view-last-applied (TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)", Short: "View the latest last-applied-configuration annotations of a resource/object", RunE: func(c *cobra.Command, args []string) error {
		q.args = args
		if out.format != "yaml" && out.format != "json" {
			return wrong(c, "Unexpected -o output mode: %s, the flag 'output' must be one of yaml|json", out.format)
		}
		print, err := f.printer(out, false)
		if err != nil {
			return err
		}
		items, err := f.find(c.Context(), q)
		return each(items, err, func(i *item) error {
			o, err := object.Parse([]byte(i.object.Annotation(lastApplied)))
			switch {
			case err != nil && i.object.Map("metadata", "annotations") != nil:
				return nil // kubectl shows the text that is not there
			case err != nil:
				return fmt.Errorf("no last-applied-configuration annotation found on resource: %s", i.name)
			}
			return print(f.Stdout, o)
		})
	}}
	q.sources.flags(c.Flags(), "that contains the last-applied-configuration annotations")
	c.Flags().StringVarP(&q.selector, "selector", "l", "", "Selector (label query) to filter on.")
	c.Flags().BoolVar(&q.all, "all", false, "Select all resources in the namespace of the specified resource types")
	c.Flags().StringVarP(&out.format, "output", "o", "yaml", "Output format. Must be one of (yaml, json)")
	return c
}

// editApplied is `kubectl apply edit-last-applied`: somebody changes what the last apply is said to
// have been, and nothing else.
func (f *factory) editApplied() *cobra.Command {
	q, w := &query{}, &change{}
	c := &cobra.Command{Use: "edit-last-applied (RESOURCE/NAME | -f FILENAME)", Short: "Edit latest last-applied-configuration annotations of a resource/object", RunE: func(c *cobra.Command, args []string) error {
		q.args = args
		if err := f.begin(w); err != nil {
			return err
		}
		items, err := f.find(c.Context(), q)
		return each(items, err, func(i *item) error {
			live, err := f.client().Get(c.Context(), i.Type, i.namespace, i.name)
			if err != nil {
				return err
			}
			was, err := object.Parse([]byte(live.Annotation(lastApplied)))
			if err != nil {
				return errors.New("no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`")
			}
			return f.rewrite(w, i, was, w.format == "json", "# Please edit the 'last-applied-configuration' annotations below.\n# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.\n#\n", func(text string) error {
				now, err := edited(text, was)
				if err != nil {
					return err
				}
				note := object.Map{"metadata": object.Map{"annotations": object.Map{lastApplied: string(object.Encode(object.Map(now))) + "\n"}}}
				_, err = f.patch(c.Context(), w, i, "", object.MergePatchType, object.Encode(note))
				i.object = now
				return err
			})
		})
	}}
	w.flags(c.Flags(), "kubectl-last-applied")
	q.sources.flags(c.Flags(), "to use to edit the resource")
	c.Flags().Bool("windows-line-endings", false, "Defaults to the line ending native to your platform.")
	return c
}

// setApplied is `kubectl apply set-last-applied`: it notes what a file says, and changes nothing else.
func (f *factory) setApplied() *cobra.Command {
	s, w := &sources{}, &change{}
	var create bool
	c := &cobra.Command{Use: "set-last-applied -f FILENAME", Short: "Set the last-applied-configuration annotation on a live object to match the contents of a file", RunE: func(c *cobra.Command, args []string) error {
		if !s.given() {
			return errNothing
		}
		if err := f.begin(w); err != nil {
			return err
		}
		items, err := f.load(s)
		return each(items, err, func(i *item) error {
			live, err := f.client().Get(c.Context(), i.Type, i.namespace, i.name)
			if err != nil {
				return err
			}
			note, has := string(object.Encode(object.Map(i.object)))+"\n", live.Annotation(lastApplied)
			switch {
			case has == "" && !create:
				return fmt.Errorf("no last-applied-configuration annotation found on resource: %s, to create the annotation, run the command with --create-annotation", i.name)
			case has == note:
				return f.say("set-last-applied %s: no changes required.", i.name)
			}
			return f.alter(c.Context(), w, []*item{{Type: i.Type, namespace: i.namespace, name: i.name, object: live}}, nil, func(_ *item, o object.Object) (string, error) {
				o.Set(note, "metadata", "annotations", lastApplied)
				return "configured", nil
			})
		})
	}}
	w.flags(c.Flags(), "kubectl-last-applied")
	s.flags(c.Flags(), "that contains the last-applied-configuration annotations")
	c.Flags().BoolVar(&create, "create-annotation", false, "Will create 'last-applied-configuration' annotations if current objects doesn't have one")
	return c
}

func diff(f *factory) *cobra.Command {
	q, w := &query{}, &change{}
	c := &cobra.Command{Use: "diff -f FILENAME", Short: "Diff the live version against a would-be applied version", RunE: func(c *cobra.Command, args []string) error {
		f.fails = 2 // 1 says that there are differences
		if !q.given() {
			return errors.New("must specify one of -f and -k")
		}
		w.dryRun = "server"
		if err := f.begin(w); err != nil {
			return err
		}
		items, err := f.load(&q.sources)
		if err != nil {
			return err
		}
		code := 0
		for _, i := range items {
			different, err := f.differs(c.Context(), w, i)
			if err != nil {
				return err
			}
			code = max(code, different)
		}
		if code != 0 {
			return errSaid
		}
		return nil
	}}
	c.Flags().StringVar(&w.manager, "field-manager", "kubectl-client-side-apply", "Name of the manager used to track field ownership.")
	q.sources.flags(c.Flags(), "contains the configuration to diff")
	c.Flags().Bool("server-side", false, "If true, apply runs in the server instead of the client.")
	return c
}

// differs shows what applying a file would change, with the command diff.
func (f *factory) differs(ctx context.Context, w *change, i *item) (code int, err error) {
	live, err := f.client().Get(ctx, i.Type, i.namespace, i.name)
	if err != nil && !object.IsReason(err, "NotFound") {
		return 0, err
	}
	would := &item{Type: i.Type, namespace: i.namespace, name: i.name, source: i.source, object: i.object}
	if live == nil {
		remember(would.object)
		err = f.post(ctx, w, would)
	} else if _, patch, bad := merge(i.Kind, live.Annotation(lastApplied), annotated(i.object), live); bad != nil {
		err = bad
	} else {
		would.object = live
		_, err = f.patch(ctx, w, would, "", object.StrategicPatchType, object.Encode(patch))
	}
	if err != nil {
		return 0, err
	}
	name := fmt.Sprintf("%s.%s.%s.%s", strings.TrimPrefix(strings.ReplaceAll(i.APIVersion(), "/", "."), "."), i.Kind, i.namespace, i.name)
	files := make([]string, 2)
	for n, o := range []object.Object{live, would.object} {
		// The names of kubectl's folders have a number by chance; the time is as good.
		folder := fmt.Sprintf("/tmp/%s-%d", []string{"LIVE", "MERGED"}[n], f.Now().UnixNano()/1000%1e10)
		files[n] = folder + "/" + name
		var text []byte
		if o != nil {
			o = typed(i.Type, o.Clone())
			o.Remove("metadata", "managedFields")
			text = object.YAML(o)
		}
		if err := errors.Join(f.FS.MkdirAll(folder, 0o700), f.FS.WriteFile(files[n], text, 0o600)); err != nil {
			return 0, err
		}
		defer func() { _ = f.FS.RemoveAll(folder) }()
	}
	command := []string{"diff", "-u", "-N"}
	if own := strings.Fields(f.Getenv("KUBECTL_EXTERNAL_DIFF")); len(own) > 0 {
		command = own
	}
	command = append(command, files...)
	if command[0] == "diff" && (live == nil || string(object.Encode(plain(live))) != string(object.Encode(plain(would.object)))) {
		_, _ = io.WriteString(f.Stdout, strings.Join(command, " ")+"\n") // diff says so where it is given folders
	}
	code, err = f.Exec(nil, command)
	return code, err
}

func replace(f *factory) *cobra.Command {
	s, w := &sources{}, &change{}
	var force bool
	var grace int64
	var timeout time.Duration
	c := &cobra.Command{Use: "replace -f FILENAME", Short: "Replace a resource by file name or stdin", RunE: func(c *cobra.Command, _ []string) error {
		if !s.given() {
			return errors.New("must specify one of -f and -k")
		}
		if err := f.begin(w); err != nil {
			return err
		}
		if err := f.schema(c.Context(), w, s); err != nil {
			return err
		}
		items, err := f.load(s)
		return each(items, err, func(i *item) error {
			if w.save || i.object.Annotation(lastApplied) != "" {
				remember(i.object)
			}
			if !force {
				if err := f.put(c.Context(), w, i); err != nil {
					return i.blame(err, "replacing")
				}
				return f.done(&w.output, i, "replaced")
			}
			d := &deletion{grace: max(0, grace), force: true, cascade: "Background"}
			if gone, err := f.remove(c.Context(), w, d, i); err == nil {
				if err := f.deleted(&change{output: output{dryRun: w.dryRun}}, &deletion{}, i); err != nil {
					return err
				}
				if err := f.gone(c.Context(), i, uidOf(gone), timeout); err != nil {
					return err
				}
			} else if !object.IsReason(err, "NotFound") {
				return i.blame(err, "deleting")
			}
			if err := f.post(c.Context(), w, i); err != nil {
				return i.blame(err, "creating")
			}
			return f.done(&w.output, i, "replaced")
		})
	}}
	w.flags(c.Flags(), "kubectl-replace")
	w.validates(c.Flags())
	w.saves(c.Flags())
	s.flags(c.Flags(), "The files that contain the configurations to replace.")
	c.Flags().BoolVar(&force, "force", false, "If true, immediately remove resources from API and bypass graceful deletion.")
	c.Flags().Int64Var(&grace, "grace-period", -1, "Period of time in seconds given to the resource to terminate gracefully.")
	c.Flags().DurationVar(&timeout, "timeout", 0, "The length of time to wait before giving up on a delete, zero means determine a timeout from the size of the object")
	return c
}
