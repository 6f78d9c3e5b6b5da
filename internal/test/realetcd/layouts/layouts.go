// Package layouts compares the results of `quorumlab layout` with real etcd; see docs/develop/real-etcd.md. Both sides run
// the same trials, and package layout makes the rows of both.
package layouts

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
)

// Repeats is how often a trial with an election runs on each side. Any other trial runs once.
const Repeats = 9

// Layout is one of the layouts that run on real etcd.
type Layout struct {
	Name string // such as layouts/tiebreaker
	layout.Layout
}

// All returns the layouts that must have a record.
func All() []Layout {
	parse := func(name, link string) Layout {
		l, err := layout.Parse(fmt.Sprint(link, "&seeds=", Repeats))
		if err != nil {
			panic(err)
		}
		return Layout{"layouts/" + name, l}
	}
	return []Layout{
		parse("tiebreaker", "site=east=2&site=west=2&site=cloud=1&rtt=80ms&rtt=east,west=4ms"),
		parse("three-and-two", "site=east=3&site=west=2&rtt=4ms"),
		parse("regions", "site=us-east=1&site=us-west=1&site=europe=1&rtt=us-east,us-west=65ms&rtt=us-east,europe=80ms"+
			"&rtt=us-west,europe=140ms&fsync=10ms&heartbeat-interval=150&election-timeout=1500"),
	}
}

// Select returns the layouts that a comma-separated list names, and the names that are not layouts. An empty list
// selects all.
func Select(list string) (selected []Layout, others []string) {
	if list == "" {
		return All(), nil
	}
	names := strings.Split(list, ",")
	others = slices.Clone(names)
	for _, l := range All() {
		selects := func(name string) bool { return name == "layouts" || name == l.Name || "layouts/"+name == l.Name }
		if slices.ContainsFunc(names, selects) {
			selected, others = append(selected, l), slices.DeleteFunc(others, selects)
		}
	}
	return selected, others
}

// Trials returns the planned trials of the healthy cluster and of every failure. It omits those that repeat another
// without an election, since only elections are random.
func (l Layout) Trials() ([]layout.Trial, error) {
	healthy, err := layout.Test(l.Layout, nil)
	if err != nil {
		return nil, err
	}
	// The rest of the plan depends only on whether the healthy cluster has a leader.
	led := slices.Repeat([]layout.Measurement{{Leader: "m1"}}, len(l.Sites))
	failures, err := layout.Test(l.Layout, slices.Repeat([][]layout.Measurement{led}, len(healthy.Trials)))
	if err != nil {
		return nil, err
	}
	planned := slices.Concat(healthy.Trials, failures.Trials)
	var trials []layout.Trial
	for _, trial := range planned {
		differs := func(other layout.Trial) bool { return !slices.Equal(other.Lines, trial.Lines) }
		if alike := slices.DeleteFunc(slices.Clone(planned), differs); len(alike) == Repeats || alike[0].ID == trial.ID {
			trials = append(trials, trial)
		}
	}
	return trials, nil
}

// Script returns a trial in the form that both sides type.
func (l Layout) Script(trial layout.Trial) *realetcd.Script {
	name := fmt.Sprintf("%s (%s)", l.Name, trial.Failure)
	return &realetcd.Script{
		Name: name, World: trial.World, Blocks: []realetcd.Block{{File: name, Line: 1, Text: strings.Join(trial.Lines, "\n")}},
	}
}
