package sitespec

import (
	"fmt"

	"quorumlab/lab/recording"
)

// Flags are --site and --rtt.
type Flags struct {
	Sites, RoundTrips []string
}

func (s *Flags) Given() bool { return len(s.Sites)+len(s.RoundTrips) > 0 }

// Apply declares the sites in a world. Unless sized is set, they also determine its number of members.
func (s *Flags) Apply(world *recording.World, sized bool) error {
	if !s.Given() {
		return nil
	}
	if !sized {
		world.Members = 0
	}
	bare := recording.World{Members: world.Members, Topology: world.Topology, Workers: world.Workers}
	if err := bare.Check(); err != nil {
		return err
	}
	if err := Apply(world, s.Sites, s.RoundTrips); err != nil {
		return fmt.Errorf("--%w", err)
	}
	return nil
}
