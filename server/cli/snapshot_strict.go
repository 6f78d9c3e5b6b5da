package snapshotcmd

import (
	"errors"

	"github.com/spf13/pflag"

	"quorumlab/internal/dbcheck"
	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/strict"
)

// gate is --strict and --allow.
type gate struct {
	strict  bool
	allowed []string
}

func (g *gate) register(flags *pflag.FlagSet) {
	flags.BoolVar(&g.strict, "strict", true, "fail on any warning that is not allowed; --strict=false allows all")
	cli.AllowFlag(&g.allowed, flags)
}

// resolve checks the flags, and leaves every kind of warning that they accept in g.allowed.
func (g *gate) resolve() error {
	kinds := strict.Kinds(dbcheck.WarningKinds)
	if g.strict {
		return strict.CheckAllowed(g.allowed, kinds)
	}
	if len(g.allowed) > 0 {
		return errors.New("--allow cannot be used with --strict=false, which allows every warning")
	}
	g.allowed = kinds
	return nil
}
