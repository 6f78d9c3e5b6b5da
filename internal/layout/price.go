package layout

import (
	"fmt"
	"slices"
)

// price says what a change costs in members, and in the latency of writes without a failure.
func (c *change) price(healthy Row) string {
	members := "no more members"
	if c.to.size() > c.from.size() {
		members = fmt.Sprintf("%d members instead of %d", c.to.size(), c.from.size())
	}
	before, after := latencyRange(healthy), latencyRange(c.healthy)
	switch after {
	case "":
		return "It needs " + members + "."
	case before:
		return "It needs " + members + ", and a write still takes " + after + "."
	}
	return "It needs " + members + ", and a write then takes " + after + " instead of " + before + "."
}

// latencyRange returns the fastest and the slowest write of a row, over all sites and locations of the leader. It is
// empty if no site could write.
func latencyRange(row Row) string {
	var extremes []float64
	for _, latency := range row.Latency {
		if latency.After != nil {
			extremes = append(extremes, latency.After.MinMs, latency.After.MaxMs)
		}
	}
	if extremes == nil {
		return ""
	}
	fastest, slowest := Duration(slices.Min(extremes)), Duration(slices.Max(extremes))
	if fastest == slowest {
		return fastest
	}
	return fastest + " to " + slowest
}
