package cli

import (
	"errors"

	"github.com/spf13/pflag"

	"quorumlab/internal/backup"
	"quorumlab/server/operate"
)

// gate is --strict and --allow.
type gate struct {
	strict  bool
	allowed []string
}

func (g *gate) register(flags *pflag.FlagSet) {
	flags.BoolVar(&g.strict, "strict", true, "fail on any warning that is not allowed; --strict=false allows all")
	AllowFlag(&g.allowed, flags)
}

// resolve checks the flags, and leaves every kind of warning that they accept in g.allowed.
func (g *gate) resolve() error {
	kinds := operate.StrictKinds(backup.WarningKinds)
	if g.strict {
		return operate.CheckAllowed(g.allowed, kinds)
	}
	if len(g.allowed) > 0 {
		return errors.New("--allow cannot be used with --strict=false, which allows every warning")
	}
	g.allowed = kinds
	return nil
}
