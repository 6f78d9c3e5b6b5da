package kubectl

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// there is whether a server answers, as commands about its kinds ask first.
func (f *factory) there(c *cobra.Command) error {
	if err := f.discover(c.Context(), 1); err != nil {
		return err
	}
	_, err := f.rawly(c.Context(), "GET", "/apis", nil)
	return err
}

func apiResources(f *factory) *cobra.Command {
	var group, namespaced, format, sortBy string
	var bare, cached bool
	var verbs, categories []string
	c := &cobra.Command{Use: "api-resources", Short: "Print the supported API resources on the server", RunE: func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			return wrong(c, "unexpected arguments: %v", args)
		}
		if format != "" && format != "wide" && format != "name" {
			return fmt.Errorf("--output %s is not available", format)
		}
		if sortBy != "" && sortBy != "name" && sortBy != "kind" {
			return fmt.Errorf("--sort-by accepts only name or kind")
		}
		if err := f.there(c); err != nil {
			if gone := (*unreachable)(nil); errors.As(err, &gone) && !f.met {
				f.complain(&unreachable{gone.method, f.at.Server + "/api?timeout=32s", gone.error})
			}
			return err
		}
		var rows [][]string
		all := append(slices.Clip(resource.Types), f.customs()...)
		slices.SortStableFunc(all, func(a, b *resource.Type) int { return strings.Compare(a.Group, b.Group) })
		for _, t := range all {
			does := verbsOf(t)
			if t.Custom() && f.known(t.Name()) != t { // an older version of it
				continue
			}
			if c.Flag("api-group").Changed && t.Group != group || namespaced != "" && t.Cluster == (namespaced == "true") ||
				slices.ContainsFunc(verbs, func(v string) bool { return !slices.Contains(does, v) }) || len(categories) > 0 && !(t.All && slices.Contains(categories, "all")) {
				continue
			}
			row := []string{t.Plural, strings.Join(t.Short, ","), t.APIVersion(), strconv.FormatBool(!t.Cluster), t.Kind}
			switch format {
			case "name":
				row = []string{t.Name()}
			case "wide":
				row = append(row, strings.Join(does, ","), "")
				if t.All {
					row[6] = "all"
				}
			}
			rows = append(rows, row)
		}
		by := map[string]int{"kind": 4}[sortBy]
		if sortBy != "" && format != "name" {
			lab.SortStable(rows, func(a, b []string) int { return strings.Compare(a[by], b[by]) })
		}
		if format != "name" && !bare {
			head := []string{"NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"}
			if format == "" {
				head = head[:5]
			}
			rows = append([][]string{head}, rows...)
		}
		return (&columns{w: f.Stdout}).write(rows...)
	}}
	set := c.Flags()
	set.StringVar(&group, "api-group", "", "Limit to resources in the specified API group.")
	set.StringVar(&namespaced, "namespaced", "", "If false, non-namespaced resources will be returned, otherwise returning namespaced resources by default.")
	set.Lookup("namespaced").NoOptDefVal = "true"
	set.StringVarP(&format, "output", "o", "", "Output format. One of: (wide, name).")
	set.StringVar(&sortBy, "sort-by", "", "If non-empty, sort list of resources using specified field. The field can be either 'name' or 'kind'.")
	set.StringSliceVar(&verbs, "verbs", nil, "Limit to resources that support the specified verbs.")
	set.StringSliceVar(&categories, "categories", nil, "Limit to resources that belong to the specified categories.")
	set.BoolVar(&bare, "no-headers", false, "When using the default or custom-column output format, don't print headers (default print headers).")
	set.BoolVar(&cached, "cached", false, "Use the cached list of resources if available.")
	return c
}

// verbsOf is what can be done with a type.
func verbsOf(t *resource.Type) []string {
	switch {
	case t.Custom():
		return resource.CustomVerbs
	case t.Kind == "ComponentStatus":
		return []string{"get", "list"}
	case t.Folder == "-":
		return []string{"create"}
	}
	return []string{"create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"}
}

func apiVersions(f *factory) *cobra.Command {
	return &cobra.Command{Use: "api-versions", Short: `Print the supported API versions on the server, in the form of "group/version"`, RunE: func(c *cobra.Command, _ []string) error {
		if err := f.discover(c.Context(), 1); err != nil {
			return err
		}
		text, err := f.rawly(c.Context(), "GET", "/apis", nil)
		if err != nil {
			return err
		}
		groups, err := object.Parse(text)
		if err != nil {
			return err
		}
		all := []string{"v1"}
		for _, g := range groups.Items("groups") {
			for _, v := range g.Items("versions") {
				all = append(all, v.Text("groupVersion"))
			}
		}
		slices.Sort(all)
		return f.say("%s", strings.Join(all, "\n"))
	}}
}
