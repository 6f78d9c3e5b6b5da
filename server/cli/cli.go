package cli

import (
	"fmt"

	"github.com/spf13/cobra"
)

// NoArgs says what was expected of somebody who gave too much.
func NoArgs(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if !cmd.HasSubCommands() {
		return fmt.Errorf("%s takes no arguments, but was given %q", cmd.CommandPath(), args[0])
	}
	names := ""
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() && sub.Name() != "help" {
			names += " " + sub.Name()
		}
	}
	return fmt.Errorf("unknown command %q; expected one of:%s", args[0], names)
}

// StrictUsage describes --strict of `quorumlab play`.
const StrictUsage = "exit with status 1 if a command of the script fails, or if the script does not finish"
