package snapshotcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/internal/dbcheck"
)

// gate is --strict and --allow.
type gate struct {
	strict  bool
	allowed []string
}

func (g *gate) register(flags *pflag.FlagSet) {
	flags.BoolVar(&g.strict, "strict", false, "also fail on any warning that is not allowed")
	flags.StringSliceVar(&g.allowed, "allow", nil,
		"with --strict, accept the warning with this `NAME`; repeat it, or separate names with commas")
}

func (g *gate) validate() error {
	var names []string
	for _, w := range dbcheck.WarningKinds {
		names = append(names, w.Kind)
	}
	for i, name := range g.allowed {
		g.allowed[i] = strings.TrimSpace(name)
		if !slices.Contains(names, g.allowed[i]) {
			return fmt.Errorf("--allow: no warning is named %q; the names are %s", name, strings.Join(names, ", "))
		}
	}
	if len(g.allowed) > 0 && !g.strict {
		return errors.New("--allow requires --strict")
	}
	return nil
}

// apply returns nil without --strict.
func (g *gate) apply(report *dbcheck.Report) *dbcheck.Strict {
	if !g.strict {
		return nil
	}
	result := report.Strict(g.allowed)
	return &result
}

func warningHelp() string {
	var lines []string
	for _, w := range dbcheck.WarningKinds {
		lines = append(lines, fmt.Sprintf("  %-20s %s", w.Kind, w.Meaning))
	}
	return strings.Join(lines, "\n")
}

// strictSection comes first in the report on an intact file, so that "Intact" is not taken for the result.
func strictSection(result dbcheck.Strict) dbcheck.Section {
	s := dbcheck.Section{Title: "Passed --strict"}
	if !result.Passed {
		s.Title = "Failed --strict"
		s.Lines = append(s.Lines, "Warnings: "+strings.Join(result.Failed, ", ")+
			". Fix their causes, which are described below, or accept one with `--allow NAME`.")
	}
	if len(result.Allowed) > 0 {
		s.Lines = append(s.Lines, "Allowed warnings: "+strings.Join(result.Allowed, ", ")+".")
	}
	return s
}
