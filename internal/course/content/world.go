package content

import (
	"strings"

	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/recording"
)

// WorldOf is the world that a lesson's blocks run in: on its page, and here.
func WorldOf(lesson *Lesson) recording.World {
	world := recording.World{Members: lesson.Members, Topology: lesson.Topology, Workers: lesson.Workers}
	if lesson.TLS {
		world.TLS = &recording.TLS{}
	}
	split := func(specs string) []string { return strings.FieldsFunc(specs, func(r rune) bool { return r == ';' }) }
	_ = sitespec.Apply(&world, split(lesson.Sites), split(lesson.RoundTrips)) // loading the lesson has checked them
	return world
}
