package cli

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

const (
	engineVariable = "QUORUMLAB_ENGINE"
	autoEngine     = "auto"
)

// EngineFlag adds --engine to a command that runs a lab.
func EngineFlag(cmd *cobra.Command, source *course.LabSource) {
	name := cmd.Flags().String("engine", "", "`NAME` of the engine that runs the lab: node is faster but needs Node.js 26 "+
		"or later, wazero is built in, and auto uses node if it works (default: $"+engineVariable+", or auto)")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		where, chosen, typed := "--engine", "--engine node", *name
		if typed == "" {
			where, chosen, typed = engineVariable, engineVariable+"=node", os.Getenv(engineVariable)
		}
		source.Engine = cmp.Or(strings.ToLower(strings.TrimSpace(typed)), autoEngine)
		if !slices.Contains([]string{autoEngine, engine.NodeName, engine.WazeroName}, source.Engine) {
			return fmt.Errorf("%s: expected auto, node or wazero, not %q", where, typed)
		}
		if source.Engine == engine.NodeName { // before the command has changed anything
			if _, err := engine.NewNode(engine.NodeConfig{}); err != nil {
				return fmt.Errorf("%s: %w; the engine wazero needs no other software", chosen, err)
			}
		}
		return nil
	}
}
