package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

// target reads --cpu and --memory: 70% of what is requested, or an amount.
func target(resource, text string) (object.Map, error) {
	aim := object.Map{"type": "AverageValue", "averageValue": text}
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		n, err := strconv.ParseInt(percent, 10, 32)
		if err != nil || n < 1 {
			return nil, fmt.Errorf("invalid value for --%s: %q: expected a percentage such as 70%% or an amount such as 500m", resource, text)
		}
		aim = object.Map{"type": "Utilization", "averageUtilization": n}
	} else if _, err := object.ParseQuantity(text); err != nil {
		return nil, fmt.Errorf("invalid value for --%s: %q: expected a percentage such as 70%% or an amount such as 500m", resource, text)
	}
	return object.Map{"type": "Resource", "resource": object.Map{"name": resource, "target": aim}}, nil
}

func autoscale(f *factory) *cobra.Command {
	q, w := &query{}, &change{output: output{typed: true}}
	var least, most, percent int64
	var name, cpu, memory string
	c := &cobra.Command{
		Use:   "autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]",
		Short: "Auto-scale a deployment, replica set, stateful set, or replication controller",
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case most < 1:
				return fmt.Errorf("--max=MAXPODS is required and must be at least 1, max: %d", most)
			case most < least:
				return fmt.Errorf("--max=MAXPODS must be larger or equal to --min=MINPODS, max: %d, min: %d", most, least)
			case percent > 0 && cpu != "":
				return errors.New("--cpu-percent and --cpu are mutually exclusive")
			case percent > 0:
				cpu = fmt.Sprintf("%d%%", percent)
			}
			metrics := object.List{}
			for _, one := range [][2]string{{"cpu", cpu}, {"memory", memory}} {
				if one[1] == "" {
					continue
				}
				m, err := target(one[0], one[1])
				if err != nil {
					return err
				}
				metrics = append(metrics, m)
			}
			if err := f.begin(w); err != nil {
				return err
			}
			q.args = args
			items, err := f.find(c.Context(), q)
			return each(items, err, func(of *item) error {
				i := f.made("hpa", cmp.Or(name, of.name))
				i.namespace = of.namespace
				spec := object.Map{"maxReplicas": most, "scaleTargetRef": object.Map{"apiVersion": of.APIVersion(), "kind": of.Kind, "name": of.name}}
				if least > 0 {
					spec["minReplicas"] = least
				}
				if len(metrics) > 0 {
					spec["metrics"] = metrics
				}
				i.object["spec"] = spec
				i.object["status"] = object.Map{"currentMetrics": nil, "desiredReplicas": int64(0)}
				if !w.local() {
					if err := f.post(c.Context(), w, i); err != nil {
						return err
					}
				}
				return f.done(&w.output, i, "autoscaled")
			})
		},
	}
	w.flags(c.Flags(), "kubectl-autoscale")
	q.sources.flags(c.Flags(), "identifying the resource to autoscale.")
	c.Flags().Int64Var(&least, "min", -1, "The lower limit for the number of pods that can be set by the autoscaler. If it's not specified or negative, the server will apply a default value.")
	c.Flags().Int64Var(&most, "max", -1, "The upper limit for the number of pods that can be set by the autoscaler. Required.")
	c.Flags().Int64Var(&percent, "cpu-percent", -1, "The target average CPU utilization (represented as a percent of requested CPU) over all the pods.")
	_ = c.Flags().MarkDeprecated("cpu-percent", "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).") // it is there
	c.Flags().StringVar(&cpu, "cpu", "", "Target CPU utilization over all the pods: a percentage of what is requested, or an amount.")
	c.Flags().StringVar(&memory, "memory", "", "Target memory utilization over all the pods: a percentage of what is requested, or an amount.")
	c.Flags().StringVar(&name, "name", "", "The name for the newly created object. If not specified, the name of the input resource will be used.")
	_ = c.MarkFlagRequired("max") // it is there
	return c
}

// autoscaler describes one. Nothing here measures pods, so what they use is unknown.
func (p *page) autoscaler() {
	o, to := p.about, object.Object(p.about.Map("spec", "scaleTargetRef"))
	p.head("name namespace labels annotations")
	p.put(0, "CreationTimestamp:\t%s", when(o.Time("metadata", "creationTimestamp")))
	p.put(0, "Reference:\t%s/%s", to.Kind(), to.Text("name"))
	p.put(0, "Metrics:\t( current / target )")
	for _, m := range o.Items("spec", "metrics") {
		aim := object.Object(m.Map("resource", "target"))
		if n := aim.Int("averageUtilization"); n > 0 {
			p.put(1, "resource %s on pods  (as a percentage of request):\t<unknown> / %d%%", m.Text("resource", "name"), n)
		} else {
			p.put(1, "resource %s on pods:\t<unknown> / %s", m.Text("resource", "name"), aim.Text("averageValue"))
		}
	}
	p.fields(0, o, field{"Min replicas", "spec.minReplicas|<unset>"}, field{"Max replicas", "spec.maxReplicas"})
	if b := object.Object(o.Map("spec", "behavior")); b != nil {
		p.put(0, "Behavior:")
		for _, way := range []field{{"Scale Up", "scaleUp"}, {"Scale Down", "scaleDown"}} {
			p.put(1, "%s:", way.title)
			if n := b.At(way.path, "stabilizationWindowSeconds"); n != nil {
				p.put(2, "Stabilization Window: %v seconds", n)
			}
			p.put(2, "Select Policy: %s\n    Policies:", b.Text(way.path, "selectPolicy"))
			for _, one := range b.Items(way.path, "policies") {
				p.put(3, "- Type: %s\tValue: %v\tPeriod: %v seconds", one.Text("type"), one["value"], one["periodSeconds"])
			}
		}
	}
	p.put(0, "%s pods:\t%d current / %d desired", to.Kind(), o.Int("status", "currentReplicas"), o.Int("status", "desiredReplicas"))
	if all := o.Items("status", "conditions"); len(all) > 0 {
		p.put(0, "Conditions:\n  Type\tStatus\tReason\tMessage\n  ----\t------\t------\t-------")
		for _, c := range all {
			p.put(1, "%s\t%s\t%s\t%s", c.Text("type"), c.Text("status"), c.Text("reason"), c.Text("message"))
		}
	}
	p.told()
}
