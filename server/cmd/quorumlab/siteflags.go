package main

import (
	"fmt"

	"github.com/spf13/pflag"

	"quorumlab/internal/sitespec"
	"quorumlab/lab/recording"
)

// siteFlags are --site and --rtt.
type siteFlags struct {
	sites, roundTrips []string
}

func (s *siteFlags) register(flags *pflag.FlagSet) {
	flags.StringArrayVar(&s.sites, "site", nil,
		"a site, as `NAME=COUNT` for the next members or NAME=MACHINE,...; repeat it for each site")
	flags.StringArrayVar(&s.roundTrips, "rtt", nil,
		"round trip between sites, as a `DURATION` for all of them or SITE,SITE=DURATION for one pair (default 10ms)")
}

func (s *siteFlags) given() bool { return len(s.sites)+len(s.roundTrips) > 0 }

// apply declares the sites in a world. Unless sized is set, they also determine its number of members.
func (s *siteFlags) apply(world *recording.World, sized bool) error {
	if !s.given() {
		return nil
	}
	if !sized {
		world.Members = 0
	}
	bare := recording.World{Members: world.Members, Topology: world.Topology, Workers: world.Workers}
	if err := bare.Check(); err != nil {
		return err
	}
	if err := sitespec.Apply(world, s.sites, s.roundTrips); err != nil {
		return fmt.Errorf("--%w", err)
	}
	return nil
}
