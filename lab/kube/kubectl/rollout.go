package kubectl

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

func rollout(f *factory) *cobra.Command {
	return family(&cobra.Command{
		Use: "rollout SUBCOMMAND", Short: "Manage the rollout of a resource",
		Long:    "Manage the rollout of one or many resources.\n        \n Valid resource types include:\n\n  *  deployments\n  *  daemonsets\n  *  statefulsets",
		Example: "  # Rollback to the previous deployment\n  kubectl rollout undo deployment/abc\n  \n  # Check the rollout status of a daemonset\n  kubectl rollout status daemonset/foo\n  \n  # Restart a deployment\n  kubectl rollout restart deployment/abc\n  \n  # Restart deployments with the 'app=nginx' label\n  kubectl rollout restart deployment --selector=app=nginx",
	}, f.history(), f.pauses("pause", "Mark the provided resource as paused", true), f.restart(), f.pauses("resume", "Resume a paused resource", false), f.status(), f.undo())
}

// rolling is what the commands below rollout have in common: it calls do for each object.
func (f *factory) rolling(use, short string, w *change, do func(ctx context.Context, i *item) error) *cobra.Command {
	q := &query{}
	c := &cobra.Command{Use: use + " (TYPE NAME | TYPE/NAME) [flags]", Short: short, RunE: func(c *cobra.Command, args []string) error {
		if len(args) == 0 && !q.given() {
			return errors.New("required resource not specified")
		}
		if err := f.begin(w); err != nil {
			return err
		}
		q.args, q.all = args, q.selector != "" || use == "restart"
		items, err := f.find(c.Context(), q)
		if len(items) == 0 && err == nil {
			f.none(q)
		}
		return each(items, err, func(i *item) error { return do(c.Context(), i) })
	}}
	q.sources.flags(c.Flags(), "identifying the resource to get from a server.")
	c.Flags().StringVarP(&q.selector, "selector", "l", "", "Selector (label query) to filter on.")
	return c
}

// progress tells how far a rollout is, in kubectl's words, and whether it has come to its end.
func progress(o object.Object) (text string, done bool, err error) {
	name, wanted := o.Name(), o.Int("spec", "replicas")
	n := func(field string) int64 { return o.Int("status", field) }
	what := map[string]string{"Deployment": "deployment", "DaemonSet": "daemon set", "StatefulSet": "statefulset"}[o.Kind()]
	waiting := fmt.Sprintf("Waiting for %s %q rollout to finish: ", what, name)
	switch {
	case what == "":
		return "", false, fmt.Errorf("no status viewer has been implemented for %s", o.Kind())
	case o.Int("metadata", "generation") > n("observedGeneration"):
		return "Waiting for " + what + " spec update to be observed...\n", false, nil
	}
	switch o.Kind() {
	case "Deployment":
		for _, c := range o.Items("status", "conditions") {
			if c.Text("type") == "Progressing" && c.Text("reason") == "ProgressDeadlineExceeded" {
				return "", false, fmt.Errorf("deployment %q exceeded its progress deadline", name)
			}
		}
		switch updated := n("updatedReplicas"); {
		case updated < wanted:
			return fmt.Sprintf("%s%d out of %d new replicas have been updated...\n", waiting, updated, wanted), false, nil
		case n("replicas") > updated:
			return fmt.Sprintf("%s%d old replicas are pending termination...\n", waiting, n("replicas")-updated), false, nil
		case n("availableReplicas") < updated:
			return fmt.Sprintf("%s%d of %d updated replicas are available...\n", waiting, n("availableReplicas"), updated), false, nil
		}
	case "DaemonSet":
		switch all := n("desiredNumberScheduled"); {
		case o.Text("spec", "updateStrategy", "type") == "OnDelete":
			return "", true, errors.New("rollout status is only available for RollingUpdate strategy type")
		case n("updatedNumberScheduled") < all:
			return fmt.Sprintf("%s%d out of %d new pods have been updated...\n", waiting, n("updatedNumberScheduled"), all), false, nil
		case n("numberAvailable") < all:
			return fmt.Sprintf("%s%d of %d updated pods are available...\n", waiting, n("numberAvailable"), all), false, nil
		}
	case "StatefulSet":
		if ready := n("readyReplicas"); ready < wanted {
			return fmt.Sprintf("Waiting for %d pods to be ready...\n", wanted-ready), false, nil
		}
		if o.At("spec", "updateStrategy", "rollingUpdate") != nil {
			if updated, of := n("updatedReplicas"), wanted-o.Int("spec", "updateStrategy", "rollingUpdate", "partition"); updated < of {
				return fmt.Sprintf("Waiting for partitioned roll out to finish: %d out of %d new pods have been updated...\n", updated, of), false, nil
			}
			return fmt.Sprintf("partitioned roll out complete: %d new pods have been updated...\n", n("updatedReplicas")), true, nil
		}
		if o.Text("status", "updateRevision") != o.Text("status", "currentRevision") {
			return fmt.Sprintf("waiting for statefulset rolling update to complete %d pods at revision %s...\n", n("updatedReplicas"), o.Text("status", "updateRevision")), false, nil
		}
		return fmt.Sprintf("statefulset rolling update complete %d pods at revision %s...\n", n("currentReplicas"), o.Text("status", "currentRevision")), true, nil
	}
	return fmt.Sprintf("%s %q successfully rolled out\n", what, name), true, nil
}

func (f *factory) status() *cobra.Command {
	var patience time.Duration
	var revision int64
	watch := true
	c := f.rolling("status", "Show the status of the rollout", &change{}, func(ctx context.Context, i *item) error {
		return f.follow(ctx, i, patience, func(o object.Object) (bool, error) {
			if o == nil {
				return false, errors.New("object has been deleted")
			}
			if now, _ := strconv.ParseInt(o.Annotation(revisionOf), 10, 64); revision > 0 && now != revision {
				return false, fmt.Errorf("desired revision (%d) is different from the running revision (%d)", revision, now)
			}
			text, done, err := progress(o)
			_, _ = io.WriteString(f.Stdout, text) // a pipe that has ended ends the command
			return done || !watch, err
		})
	})
	c.Flags().BoolVarP(&watch, "watch", "w", true, "Watch the status of the rollout until it's done.")
	c.Flags().DurationVar(&patience, "timeout", 0, "The length of time to wait before ending watch, zero means never.")
	c.Flags().Int64Var(&revision, "revision", 0, "Pin to a specific revision for showing its status. Defaults to 0 (last revision).")
	return c
}

// revision is a pod template that something had.
type revision struct {
	number   int64
	cause    string
	template object.Object // of a deployment
	patch    object.Map    // of the others: what leads back to it
	set      object.Object // of a deployment: the replica set that keeps it
}

// revisions are those of a workload, the oldest first.
func (f *factory) revisions(ctx context.Context, i *item) (all []revision, err error) {
	switch i.Kind {
	case "Deployment":
		now, before := f.replicaSets(ctx, i.object)
		if now != nil {
			before = append(before, now)
		}
		for _, rs := range before {
			number, _ := strconv.ParseInt(rs.Annotation(revisionOf), 10, 64) // 0: it has none yet
			all = append(all, revision{number, rs.Annotation(changeCause), rs.Map("spec", "template"), nil, rs})
		}
	case "DaemonSet", "StatefulSet":
		kept, _, err := f.client().List(ctx, resource.Find("controllerrevisions"), i.namespace, nil)
		if err != nil {
			return nil, err
		}
		for _, one := range kept {
			if one.Owner().Text("uid") == i.object.UID() {
				all = append(all, revision{one.Int("revision"), one.Annotation(changeCause), one.Map("data", "spec", "template"), one.Map("data"), nil})
			}
		}
	default:
		return nil, fmt.Errorf("no visitor method exists for {%s %s}", i.Group, i.Kind)
	}
	lab.SortStable(all, func(a, b revision) int { return int(a.number - b.number) })
	return all, nil
}

func (f *factory) history() *cobra.Command {
	var number int64
	w := &change{}
	c := f.rolling("history", "View rollout history", w, func(ctx context.Context, i *item) error {
		all, err := f.revisions(ctx, i)
		if err != nil {
			return fmt.Errorf("error retrieving history for %q, %w", i.Kind, err)
		}
		at := slices.IndexFunc(all, func(r revision) bool { return r.number == number })
		if number != 0 && at < 0 {
			return fmt.Errorf("unable to find the specified revision")
		}
		if w.format != "" {
			if at >= 0 {
				all = all[at : at+1]
			}
			return f.objects(w, i, all)
		}
		var text strings.Builder
		if number == 0 {
			fmt.Fprintf(&text, "%v \nREVISION\tCHANGE-CAUSE\n", i)
			for _, r := range all {
				fmt.Fprintf(&text, "%d\t%s\n", r.number, orNone(r.cause))
			}
			table := tabwriter.NewWriter(f.Stdout, 0, 8, 2, ' ', 0)
			_, _ = io.WriteString(table, text.String()+"\n") // Flush tells
			return table.Flush()
		}
		fmt.Fprintf(&text, "%v with revision #%d\n", i, number)
		_, _ = io.WriteString(f.Stdout, text.String()) // the next write tells
		return f.shows(ctx, i, all[at])
	})
	w.output.flags(c.Flags())
	c.Flags().Int64Var(&number, "revision", 0, "See the details, including podTemplate of the revision specified")
	return c
}

// objects prints revisions as -o wants them: replica sets, or the workload as it was then.
func (f *factory) objects(w *change, i *item, all []revision) error {
	for _, r := range all {
		one := &item{Type: resource.Find("replicasets"), object: r.set}
		if r.set == nil {
			was, err := object.StrategicPatch(object.Map(i.object), r.patch, i.Kind)
			if err != nil {
				return err
			}
			one = &item{Type: i.Type, object: was}
		}
		if err := f.done(&w.output, one, ""); err != nil {
			return err
		}
	}
	return nil
}

// shows describes the pods of a revision.
func (f *factory) shows(ctx context.Context, i *item, r revision) error {
	var text strings.Builder
	p := &page{factory: f, ctx: ctx, about: i.object, out: &text}
	template := r.template.Clone()
	if r.cause != "" {
		template.Set(r.cause, "metadata", "annotations", changeCause)
	}
	p.template(template)
	_, err := io.WriteString(f.Stdout, text.String()+"\n")
	return err
}

func (f *factory) undo() *cobra.Command {
	var number int64
	w := &change{}
	c := f.rolling("undo", "Undo a previous rollout", w, func(ctx context.Context, i *item) error {
		if i.object.True("spec", "paused") {
			return fmt.Errorf("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again")
		}
		all, err := f.revisions(ctx, i)
		if err != nil {
			return fmt.Errorf("error retrieving rollbacker for %q, %w", i.Kind, err)
		}
		at := slices.IndexFunc(all, func(r revision) bool { return r.number == number })
		switch {
		case number == 0 && len(all) < 2:
			return fmt.Errorf("no rollout history found for %s %q", i.Singular(), i.name)
		case number == 0:
			at = len(all) - 2
		case at < 0:
			return fmt.Errorf("unable to find specified revision %v in history", number)
		}
		to := all[at]
		if i.Kind == "Deployment" && object.Equal(templateOf(i.object), templateOf(object.Object{"spec": object.Map{"template": object.Map(to.template)}})) {
			return f.done(&w.output, i, fmt.Sprintf("skipped rollback (current template already matches revision %d)", to.number))
		}
		if w.local() {
			fmt.Fprintf(f.Stdout, "%v ", i)
			return f.shows(ctx, i, to)
		}
		if to.patch != nil {
			_, err = f.patch(ctx, w, i, "", object.StrategicPatchType, object.Encode(to.patch))
		} else {
			template := templateOf(object.Object{"spec": object.Map{"template": object.Map(to.template)}})
			body := object.List{object.Map{"op": "replace", "path": "/spec/template", "value": object.Map(template)}}
			_, err = f.patch(ctx, w, i, "", object.JSONPatchType, object.Encode(body))
		}
		if err != nil {
			return err
		}
		return f.done(&w.output, i, "rolled back")
	})
	w.output.flags(c.Flags())
	w.dryRuns(c.Flags())
	c.Flags().Int64Var(&number, "to-revision", 0, "The revision to rollback to. Default to 0 (last revision).")
	return c
}

// restart gives the pods a new annotation, so that all are made anew.
func (f *factory) restart() *cobra.Command {
	w := &change{}
	c := f.rolling("restart", "Restart a resource", w, func(ctx context.Context, i *item) error {
		if i.object.Map("spec", "template") == nil || i.Kind == "Job" || i.Kind == "ReplicaSet" {
			return fmt.Errorf("%s %q restarting is not supported", i.Name(), i.name)
		}
		if i.object.True("spec", "paused") {
			return fmt.Errorf("%s %q can't restart paused deployment (run rollout resume first)", i.Name(), i.name)
		}
		return f.alter(ctx, w, []*item{i}, nil, func(_ *item, o object.Object) (string, error) {
			o.Set(f.Now().UTC().Format(time.RFC3339), "spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt")
			return "restarted", nil
		})
	})
	w.flags(c.Flags(), "kubectl-rollout")
	return c
}

func (f *factory) pauses(use, short string, pause bool) *cobra.Command {
	w := &change{}
	c := f.rolling(use, short, w, func(ctx context.Context, i *item) error {
		return f.alter(ctx, w, []*item{i}, nil, func(_ *item, o object.Object) (string, error) {
			switch {
			case i.Kind != "Deployment":
				return "", fmt.Errorf("%s %q pausing is not supported", i.Name(), i.name)
			case pause && o.True("spec", "paused"):
				return "", fmt.Errorf("%s %q is already paused", i.Name(), i.name)
			case pause:
				o.Set(true, "spec", "paused")
				return "paused", nil
			case !o.True("spec", "paused"):
				return "", fmt.Errorf("%s %q is not paused", i.Name(), i.name)
			}
			o.Remove("spec", "paused")
			return "resumed", nil
		})
	})
	w.flags(c.Flags(), "kubectl-rollout")
	return c
}
