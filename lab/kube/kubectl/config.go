package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
)

// configFiles are the files that make up the kubeconfig; the first is written to.
func (f *factory) configFiles() []string {
	if f.kubeconfig != "" {
		return []string{f.kubeconfig}
	}
	if names := strings.FieldsFunc(f.Getenv("KUBECONFIG"), func(r rune) bool { return r == ':' }); len(names) > 0 {
		return names
	}
	return []string{cmp.Or(f.Getenv("HOME"), "/root") + "/.kube/config"}
}

// config reads the kubeconfig. A file that only the environment names may be missing.
func (f *factory) config() (*kubeconfig.Config, error) {
	whole := &kubeconfig.Config{Object: object.Object{}}
	for _, name := range f.configFiles() {
		one, err := f.configFile(name)
		if errors.Is(err, os.ErrNotExist) && f.kubeconfig == "" {
			continue
		}
		if errors.Is(err, os.ErrNotExist) {
			return nil, fmt.Errorf("stat %s: no such file or directory", name)
		}
		if err != nil {
			return nil, fmt.Errorf("error loading config file %q: %w", name, err)
		}
		whole.Merge(one)
	}
	return whole, nil
}

func (f *factory) configFile(name string) (*kubeconfig.Config, error) {
	text, err := f.read(name)
	if err != nil {
		return nil, err
	}
	c, err := kubeconfig.Parse(text)
	if err != nil {
		return nil, err
	}
	for _, one := range kubeconfig.Files { // they are named as seen from the kubeconfig
		for _, entry := range c.Items(one.List) {
			if file := entry.Text(one.Kind, one.Field); file != "" && !path.IsAbs(file) {
				entry.Set(path.Join(path.Dir(f.Path(name)), file), one.Kind, one.Field)
			}
		}
	}
	return c, nil
}

// editConfig changes the file that has what is called name in a list, or else the first.
func (f *factory) editConfig(list, name string, change func(c *kubeconfig.Config, file string) error) error {
	files := f.configFiles()
	file := files[0]
	for _, one := range files {
		if c, err := f.configFile(one); err == nil && (list == "" && c.Text("current-context") != "" || c.Named(list, name) != nil) {
			file = one
			break
		}
	}
	text, err := f.read(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	c, err := kubeconfig.Parse(text)
	if err != nil {
		return fmt.Errorf("error loading config file %q: %w", file, err)
	}
	if err := change(c, file); err != nil {
		return err
	}
	if err := f.FS.MkdirAll(path.Dir(f.Path(file)), 0o755); err != nil {
		return err
	}
	return f.FS.WriteFile(f.Path(file), c.Encode(), 0o600)
}

// parts are what a kubeconfig has lists of, as commands name them.
var parts = []struct{ word, list, kind string }{
	{"cluster", "clusters", "cluster"}, {"context", "contexts", "context"}, {"user", "users", "user"},
}

func config(f *factory) *cobra.Command {
	all := []*cobra.Command{f.viewConfig(), f.getContexts(), f.setContext(), f.setCluster(), f.setUser(), f.renameContext(), f.setProperty(), f.unsetProperty(),
		{Use: "current-context", Short: "Display the current-context", RunE: func(*cobra.Command, []string) error {
			c, err := f.config()
			if err != nil {
				return err
			}
			if c.Text("current-context") == "" {
				return errors.New("current-context is not set")
			}
			return f.say("%s", c.Text("current-context"))
		}},
		{Use: "use-context CONTEXT_NAME", Aliases: []string{"use"}, Short: "Set the current-context in a kubeconfig file", RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return wrong(c, "Unexpected args: %v", args)
			}
			whole, err := f.config()
			if err != nil {
				return err
			}
			if whole.Named("contexts", args[0]) == nil {
				return fmt.Errorf("no context exists with the name: %q", args[0])
			}
			if err := f.editConfig("", "", func(c *kubeconfig.Config, _ string) error { c.Object["current-context"] = args[0]; return nil }); err != nil {
				return err
			}
			return f.say("Switched to context %q.", args[0])
		}},
	}
	for _, p := range parts {
		if p.word != "context" {
			all = append(all, &cobra.Command{Use: "get-" + p.list, Short: "Display " + p.list + " defined in the kubeconfig", RunE: func(*cobra.Command, []string) error {
				c, err := f.config()
				if err != nil {
					return err
				}
				rows := [][]string{{"NAME"}}
				for _, one := range c.Items(p.list) {
					rows = append(rows, []string{one.Text("name")})
				}
				return (&columns{w: f.Stdout}).write(rows...)
			}})
		}
		all = append(all, &cobra.Command{Use: "delete-" + p.word + " NAME", Short: "Delete the specified " + p.word + " from the kubeconfig", RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				_ = c.Help() // it only prints
				return errSaid
			}
			return f.editConfig(p.list, args[0], func(c *kubeconfig.Config, file string) error {
				if c.Named(p.list, args[0]) == nil {
					return fmt.Errorf("cannot delete %s %s, not in %s", p.word, args[0], file)
				}
				c.Drop(p.list, args[0])
				if p.word == "context" && c.Text("current-context") == args[0] {
					fmt.Fprint(f.Stderr, "warning: this removed your active context, use \"kubectl config use-context\" to select a different one\n")
				}
				return f.say("deleted %s %s from %s", p.word, args[0], file)
			})
		}})
	}
	return family(&cobra.Command{
		Use: "config SUBCOMMAND", Short: "Modify kubeconfig files",
		Long: `Modify kubeconfig files using subcommands like "kubectl config set current-context my-context".

 The loading order follows these rules:

  1.  If the --kubeconfig flag is set, then only that file is loaded. The flag may only be set once and no merging takes place.
  2.  If $KUBECONFIG environment variable is set, then it is used as a list of paths (normal path delimiting rules for your system). These paths are merged. When a value is modified, it is modified in the file that defines the stanza. When a value is created, it is created in the first file that exists. If no files in the chain exist, then it creates the last file in the list.
  3.  Otherwise, ${HOME}/.kube/config is used and no merging takes place.`,
	}, all...)
}

// say prints a line.
func (f *factory) say(format string, args ...any) error {
	_, err := fmt.Fprintf(f.Stdout, format+"\n", args...)
	return err
}

func (f *factory) viewConfig() *cobra.Command {
	var minify, raw, flatten bool
	out := &output{}
	c := &cobra.Command{Use: "view", Short: "Display merged kubeconfig settings or a specified kubeconfig file", RunE: func(*cobra.Command, []string) error {
		c, err := f.config()
		if err != nil {
			return err
		}
		if minify {
			if err := c.Minify(f.context); err != nil {
				return err
			}
		}
		if flatten {
			if err := c.Embed(f.read); err != nil {
				return err
			}
		}
		if !raw {
			c.Redact()
		}
		out.format = cmp.Or(out.format, "yaml")
		print, err := f.printer(out, false)
		if err != nil {
			return err
		}
		return print(f.Stdout, c.Whole())
	}}
	out.flags(c.Flags())
	c.Flags().BoolVar(&minify, "minify", false, "Remove all information not used by current-context from the output")
	c.Flags().BoolVar(&raw, "raw", false, "Display raw byte data and sensitive data")
	c.Flags().BoolVar(&flatten, "flatten", false, "Flatten the resulting kubeconfig file into self-contained output (useful for creating portable kubeconfig files)")
	return c
}

func (f *factory) getContexts() *cobra.Command {
	var bare bool
	var format string
	c := &cobra.Command{Use: "get-contexts [(-o|--output=)name)]", Short: "Describe one or many contexts", RunE: func(_ *cobra.Command, args []string) error {
		if format != "" && format != "name" {
			return fmt.Errorf("output must be one of '' or 'name': %s", format)
		}
		c, err := f.config()
		if err != nil {
			return err
		}
		var rows [][]string
		if !bare && format == "" {
			rows = append(rows, []string{"CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"})
		}
		contexts := c.Items("contexts")
		lab.SortFunc(contexts, func(a, b object.Object) int { return strings.Compare(a.Text("name"), b.Text("name")) })
		for _, one := range contexts {
			name, current := one.Text("name"), ""
			if len(args) > 0 && !slices.Contains(args, name) {
				continue
			}
			if name == c.Text("current-context") {
				current = "*"
			}
			row := []string{current, name, one.Text("context", "cluster"), one.Text("context", "user"), one.Text("context", "namespace")}
			if format != "" {
				row = row[1:2]
			}
			rows = append(rows, row)
		}
		if err := (&columns{w: f.Stdout}).write(rows...); err != nil {
			return err
		}
		for _, name := range args {
			if c.Named("contexts", name) == nil {
				return fmt.Errorf("context %s not found", name)
			}
		}
		return nil
	}}
	c.Flags().BoolVar(&bare, "no-headers", false, "When using the default or custom-column output format, don't print headers (default print headers).")
	c.Flags().StringVarP(&format, "output", "o", "", "Output format. One of: (name).")
	return c
}

// given are the fields of an entry that flags have a value for.
func given(c *cobra.Command, fields ...string) object.Map {
	m := object.Map{}
	for _, name := range fields {
		flag := c.Flag(name)
		if flag == nil || !flag.Changed {
			continue
		}
		m[name] = flag.Value.String()
		if flag.Value.Type() == "bool" {
			m[name] = flag.Value.String() == "true"
		}
	}
	return m
}

// setEntry changes fields of an entry, or makes it, and tells whether it was there. An empty
// value takes a field away.
func (f *factory) setEntry(list, kind, name string, fields object.Map) (was bool, err error) {
	err = f.editConfig(list, name, func(c *kubeconfig.Config, _ string) error {
		was = c.Named(list, name) != nil
		c.Put(list, kind, name, fields)
		return nil
	})
	return was, err
}

func (f *factory) setContext() *cobra.Command {
	var current bool
	c := &cobra.Command{Use: "set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace]", Short: "Set a context entry in kubeconfig", RunE: func(c *cobra.Command, args []string) error {
		if len(args) > 1 {
			return wrong(c, "Unexpected args: %v", args)
		}
		name := strings.Join(args, "")
		switch {
		case current && name != "":
			return errors.New("you cannot specify both a context name and --current")
		case current:
			whole, err := f.config()
			if err != nil {
				return err
			}
			if name = whole.Text("current-context"); name == "" {
				return errors.New("no current context is set")
			}
		case name == "":
			return errors.New("you must specify a non-empty context name or --current")
		}
		was, err := f.setEntry("contexts", "context", name, given(c, "cluster", "user", "namespace"))
		if err != nil {
			return err
		}
		if was {
			return f.say("Context %q modified.", name)
		}
		return f.say("Context %q created.", name)
	}}
	c.Flags().BoolVar(&current, "current", false, "Modify the current context")
	return c
}

func (f *factory) setCluster() *cobra.Command {
	return f.setter("cluster", "clusters", "Cluster", "Set a cluster entry in kubeconfig", "server", "certificate-authority", "insecure-skip-tls-verify", "tls-server-name", "proxy-url")
}

func (f *factory) setUser() *cobra.Command {
	return f.setter("user", "users", "User", "Set a user entry in kubeconfig", "client-certificate", "client-key", "token", "username", "password")
}

// setter makes set-cluster and set-credentials.
func (f *factory) setter(kind, list, title, short string, fields ...string) *cobra.Command {
	name := "set-" + kind
	if kind == "user" {
		name = "set-credentials"
	}
	var embed bool
	c := &cobra.Command{Use: name + " NAME", Short: short, RunE: func(c *cobra.Command, args []string) error {
		if len(args) != 1 {
			return wrong(c, "Unexpected args: %v", args)
		}
		m := given(c, fields...)
		for _, one := range kubeconfig.Files {
			file, _ := m[one.Field].(string)
			if file == "" {
				continue
			}
			m[one.Field] = f.Path(file)
			if _, err := f.FS.Stat(f.Path(file)); embed && err != nil {
				return fmt.Errorf("could not stat %s file %s: stat %s: no such file or directory", one.Field, file, file)
			}
			if !embed {
				m[one.Field+"-data"] = ""
				continue
			}
			text, err := f.read(file)
			if err != nil {
				return fmt.Errorf("could not read %s data from %s: %w", one.Field, file, err)
			}
			m[one.Field], m[one.Field+"-data"] = "", kubeconfig.Data(text)
		}
		if _, err := f.setEntry(list, kind, args[0], m); err != nil {
			return err
		}
		return f.say("%s %q set.", title, args[0])
	}}
	c.Flags().BoolVar(&embed, "embed-certs", false, "Embed the files in the entry in kubeconfig")
	for _, field := range fields { // some are flags of all commands
		if f.global(field) == nil {
			c.Flags().String(field, "", field+" for the entry in kubeconfig")
		}
	}
	return c
}

func (f *factory) renameContext() *cobra.Command {
	return &cobra.Command{Use: "rename-context CONTEXT_NAME NEW_NAME", Short: "Rename a context from the kubeconfig file", RunE: func(c *cobra.Command, args []string) error {
		if len(args) != 2 {
			return wrong(c, "Unexpected args: %v", args)
		}
		return f.editConfig("contexts", args[0], func(c *kubeconfig.Config, file string) error {
			entry := c.Named("contexts", args[0])
			switch {
			case entry == nil:
				return fmt.Errorf("cannot rename the context %q, it's not in %s", args[0], file)
			case c.Named("contexts", args[1]) != nil:
				return fmt.Errorf("cannot rename the context %q, the context %q already exists in %s", args[0], args[1], file)
			}
			c.Drop("contexts", args[0])
			c.Put("contexts", "context", args[1], object.Map(entry))
			if c.Text("current-context") == args[0] {
				c.Object["current-context"] = args[1]
			}
			return f.say("Context %q renamed to %q.", args[0], args[1])
		})
	}}
}

// property finds where a name such as clusters.kubernetes.server leads.
func property(name string) (list, kind, entry, field string, err error) {
	if name == "current-context" {
		return "", "", "", name, nil
	}
	list, rest, _ := strings.Cut(name, ".")
	for _, p := range parts {
		if p.list == list && rest != "" {
			entry, field = rest, ""
			if dot := strings.LastIndex(rest, "."); dot >= 0 {
				entry, field = rest[:dot], rest[dot+1:]
			}
			return list, p.kind, entry, field, nil
		}
	}
	return "", "", "", "", fmt.Errorf("unable to parse %s after [] at api.Config", name)
}

func (f *factory) setProperty() *cobra.Command {
	return &cobra.Command{Use: "set PROPERTY_NAME PROPERTY_VALUE", Short: "Set an individual value in a kubeconfig file", RunE: func(c *cobra.Command, args []string) error {
		if len(args) != 2 {
			return wrong(c, "Unexpected args: %v", args)
		}
		return f.change(args[0], args[1], "set")
	}}
}

func (f *factory) unsetProperty() *cobra.Command {
	return &cobra.Command{Use: "unset PROPERTY_NAME", Short: "Unset an individual value in a kubeconfig file", RunE: func(c *cobra.Command, args []string) error {
		if len(args) != 1 {
			return wrong(c, "Unexpected args: %v", args)
		}
		return f.change(args[0], "", "unset")
	}}
}

func (f *factory) change(name, value, what string) error {
	list, kind, entry, field, err := property(name)
	if err != nil {
		return err
	}
	err = f.editConfig(list, entry, func(c *kubeconfig.Config, _ string) error {
		switch {
		case list == "":
			c.Object[field] = value
		case field == "":
			c.Drop(list, entry)
		default:
			c.Put(list, kind, entry, object.Map{field: value})
		}
		return nil
	})
	if err != nil {
		return err
	}
	return f.say("Property %q %s.", name, what)
}
