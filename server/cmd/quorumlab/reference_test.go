package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/internal/test/golden"
)

const (
	referenceFile   = "../../../docs/reference/cli.md"
	updateReference = "UPDATE=1 go test ./server/cmd/quorumlab -run TestCLIReference"
)

func TestCLIReferenceIsUpToDate(t *testing.T) {
	golden.Check(t, referenceFile, cliReference(root()))
}

// cliReference renders the help of all visible commands as one Markdown page.
func cliReference(root *cobra.Command) string {
	var index, sections strings.Builder
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		path := cmd.CommandPath()
		fmt.Fprintf(&index, "| [`%s`](#%s) | %s |\n", path, strings.ReplaceAll(path, " ", "-"), cmd.Short)
		sections.WriteString(commandSection(cmd))
		for _, sub := range cmd.Commands() {
			if sub.IsAvailableCommand() {
				visit(sub)
			}
		}
	}
	visit(root)
	return "# CLI reference\n\n" +
		"This page is generated from the `--help` text of each command. To regenerate it, run\n" +
		"`" + updateReference + "`.\n\n" +
		"| Command | Description |\n| --- | --- |\n" + index.String() + sections.String()
}

func commandSection(cmd *cobra.Command) string {
	// LocalFlags merges the inherited flags, which UseLine depends on.
	rows := flagRows(cmd.LocalFlags()) + flagRows(cmd.InheritedFlags())
	usage := cmd.UseLine()
	if cmd.HasSubCommands() {
		usage = cmd.CommandPath() + " COMMAND"
		if cmd.Use != cmd.Name() { // the command also works without a subcommand
			usage = cmd.UseLine() + "\n" + usage
		}
	}
	text := fmt.Sprintf("\n## %s\n\n%s.\n\n```text\n%s\n```\n", cmd.CommandPath(), cmd.Short, usage)
	if cmd.Long != "" {
		text += "\n" + cmd.Long + "\n"
	}
	if rows != "" {
		text += "\n| Flag | Default | Description |\n| --- | --- | --- |\n" + rows
	}
	if cmd.Example != "" {
		text += "\nExamples:\n\n```sh" + strings.ReplaceAll("\n"+cmd.Example, "\n  ", "\n") + "\n```\n"
	}
	return text
}

func flagRows(flags *pflag.FlagSet) (rows string) {
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		value, usage := pflag.UnquoteUsage(f)
		rows += fmt.Sprintf("| `--%s` | %s | %s |\n",
			strings.TrimSpace(f.Name+" "+value), flagDefault(f), strings.ReplaceAll(usage, "|", `\|`))
	})
	return rows
}

// flagDefault describes a default in a way that does not depend on the machine.
func flagDefault(f *pflag.Flag) string {
	if f.Name == "jobs" || f.Name == "replays" {
		return "number of CPUs"
	}
	switch value := strings.Trim(f.DefValue, "[]"); value {
	case "", "0", "false":
		return ""
	default:
		return "`" + value + "`"
	}
}
