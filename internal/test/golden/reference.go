package golden

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// This file writes the pages of commands that the site hands out, out
// of the commands themselves. Tests of the tools use it; nothing of it is in
// lab.wasm.

// ReferencePage is one generated page: its front matter, a paragraph, and the commands.
type ReferencePage struct {
	Title, Summary string
	Intro          string
	Body           string
	Anchors        string // the anchors field of the front matter, as a YAML map; optional
}

// Text returns the page as Markdown.
func (p ReferencePage) Text() string {
	const generated = "# Generated from the command. To regenerate, run UPDATE=1 go test ./lab/..."
	head := fmt.Sprintf("%s\ntitle: %q\nsummary: %q", generated, p.Title, p.Summary)
	if p.Anchors != "" {
		head += "\nanchors: " + p.Anchors
	}
	return fmt.Sprintf("---\n%s\n---\n\n%s\n\n%s\n", head, p.Intro, strings.TrimSpace(p.Body))
}

// ReferenceCommands describes every command below root that does something, and the
// flags that all of them take.
func ReferenceCommands(root *cobra.Command) string {
	var b strings.Builder
	for _, c := range root.Commands() {
		if !c.Hidden && c.Name() != "help" {
			fmt.Fprintf(&b, "## %s\n\n", c.Name())
			command(&b, c)
		}
	}
	if flags := root.PersistentFlags(); flags.HasAvailableFlags() {
		b.WriteString("## For every command\n\n")
		table(&b, flags)
	}
	return b.String()
}

func command(b *strings.Builder, c *cobra.Command) {
	if c.Runnable() {
		fmt.Fprintf(b, "`%s`: %s\n\n", strings.TrimSuffix(c.UseLine(), " [flags]"), sentence(c.Short))
		if flags := c.NonInheritedFlags(); hasFlags(flags) {
			table(b, flags)
		}
	}
	for _, sub := range c.Commands() {
		if !sub.Hidden {
			command(b, sub)
		}
	}
}

func sentence(s string) string { return strings.TrimSuffix(s, ".") + "." }

func hasFlags(flags *pflag.FlagSet) (has bool) {
	flags.VisitAll(func(f *pflag.Flag) { has = has || shown(f) })
	return has
}

func shown(f *pflag.Flag) bool { return !f.Hidden && f.Deprecated == "" && f.Name != "help" }

func table(b *strings.Builder, flags *pflag.FlagSet) {
	b.WriteString("| Flag | Default | Description |\n| --- | --- | --- |\n")
	flags.VisitAll(func(f *pflag.Flag) {
		if !shown(f) {
			return
		}
		name := "`--" + f.Name + "`"
		if f.Shorthand != "" {
			name = "`-" + f.Shorthand + "`, " + name
		}
		fmt.Fprintf(b, "| %s | %s | %s |\n", name, value(f), TableCell(f.Usage))
	})
	b.WriteString("\n")
}

func value(f *pflag.Flag) string {
	if f.DefValue == "" || f.DefValue == "[]" {
		return ""
	}
	return "`" + f.DefValue + "`"
}

// TableCell makes a text fit for a cell of a table.
func TableCell(s string) string {
	return strings.NewReplacer("|", `\|`, "<", "&lt;", "\n", " ").Replace(s)
}
