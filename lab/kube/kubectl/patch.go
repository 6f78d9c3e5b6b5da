package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

var patchTypes = map[string]string{"json": object.JSONPatchType, "merge": object.MergePatchType, "strategic": object.StrategicPatchType}

func patch(f *factory) *cobra.Command {
	q, w := &query{}, &change{output: output{silent: true}}
	var text, file, kind, sub string
	c := &cobra.Command{
		Use: "patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]", Short: "Update fields of a resource",
		RunE: func(c *cobra.Command, args []string) error {
			if text == "" && file == "" {
				return errors.New("must specify --patch or --patch-file containing the contents of the patch")
			}
			if patchTypes[kind] == "" {
				return fmt.Errorf("--type must be one of [json merge strategic], not %q", kind)
			}
			body := []byte(text)
			if file != "" {
				var err error
				if body, err = f.read(file); err != nil {
					return fmt.Errorf("unable to read patch file: open %s: %s", file, strings.ToLower(files.Reason(err)))
				}
			}
			// YAML will do, too. What is neither is for the server to refuse.
			if v, err := object.ParseYAML(body); err == nil && v != nil {
				body = object.Encode(v)
			}
			if err := f.begin(w); err != nil {
				return err
			}
			q.args = args
			items, err := f.find(c.Context(), q)
			return each(items, err, func(i *item) error {
				if w.local() {
					return f.done(&w.output, i, "patched")
				}
				changed, err := f.patch(c.Context(), w, i, sub, patchTypes[kind], body)
				if object.IsReason(err, "UnsupportedMediaType") {
					return fmt.Errorf("%s is not supported by %s, Kind=%s: %w", patchTypes[kind], i.APIVersion(), i.Kind, err)
				}
				if err != nil {
					return err
				}
				if sub == "scale" {
					i.Type = &resource.Type{Group: "autoscaling", Version: "v1", Kind: "Scale", Plural: "scales"}
				}
				if !changed {
					return f.done(&w.output, i, "patched (no change)")
				}
				return f.done(&w.output, i, "patched")
			})
		},
	}
	w.flags(c.Flags(), "kubectl-patch")
	q.sources.flags(c.Flags(), "identifying the resource to update")
	c.Flags().StringVarP(&text, "patch", "p", "", "The patch to be applied to the resource JSON file.")
	c.Flags().StringVar(&file, "patch-file", "", "A file containing a patch to be applied to the resource.")
	c.Flags().StringVar(&kind, "type", "strategic", "The type of patch being provided; one of [json merge strategic]")
	c.Flags().StringVar(&sub, "subresource", "", "If specified, patch will operate on the subresource of the requested object.")
	return c
}

func scale(f *factory) *cobra.Command {
	q, w := &query{}, &change{}
	var replicas, current int
	var version string
	c := &cobra.Command{
		Use: "scale [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)", Short: "Set a new size for a deployment, replica set, or replication controller",
		RunE: func(c *cobra.Command, args []string) error {
			if replicas < 0 {
				return said("error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
			}
			if err := f.begin(w); err != nil {
				return err
			}
			q.args = args
			items, err := f.find(c.Context(), q)
			if len(items) == 0 && err == nil {
				return errors.New("no objects passed to scale")
			}
			return each(items, err, func(i *item) error {
				if is := i.object.Version(); version != "" && version != is {
					return fmt.Errorf("Expected resource version to be %s, was %s", version, is)
				}
				if is := i.object.Int("spec", "replicas"); current >= 0 && int(is) != current {
					return fmt.Errorf("Expected replicas to be %d, was %d", current, is)
				}
				if w.local() {
					return f.done(&w.output, i, "scaled")
				}
				o := i.object
				if _, err := f.patch(c.Context(), w, i, "scale", object.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas)); err != nil {
					return err
				}
				if w.record {
					if _, err := f.patch(c.Context(), w, i, "", object.MergePatchType, []byte("{}")); err != nil {
						return err
					}
				}
				o.Set(int64(replicas), "spec", "replicas")
				i.object = o
				return f.done(&w.output, i, "scaled")
			})
		},
	}
	w.output.flags(c.Flags())
	w.dryRuns(c.Flags())
	w.records(c.Flags())
	q.sources.flags(c.Flags(), "identifying the resource to set a new size")
	q.choose(c.Flags())
	c.Flags().BoolVar(&q.all, "all", false, "Select all resources in the namespace of the specified resource types")
	c.Flags().IntVar(&replicas, "replicas", 0, "The new desired number of replicas. Required.")
	c.Flags().IntVar(&current, "current-replicas", -1, "Precondition for current size. Requires that the current size of the resource match this value in order to scale.")
	c.Flags().StringVar(&version, "resource-version", "", "Precondition for resource version. Requires that the current resource version match this value in order to scale.")
	c.Flags().Duration("timeout", 0, "The length of time to wait before giving up on a scale operation, zero means don't wait.")
	_ = c.MarkFlagRequired("replicas") // it is there
	return c
}
