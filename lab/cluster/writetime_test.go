package cluster

import (
	"fmt"
	"testing"

	"quorumlab/lab/event"
)

// Exercises grade a layout with write_ms, and learners test it with lab measure. The two may differ only by the disks.
func TestWriteTimeOfConditionsIsMeasured(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		measure := func(leader string) (results []event.Event) {
			from := len(s.events)
			s.types("lab measure --leader " + leader)
			for _, e := range s.events[from:] {
				if e.Type == event.Measure && e.OK {
					results = append(results, e)
				}
			}
			if len(results) < 2 {
				t.Fatalf("only %d sites can write with %s as the leader", len(results), leader)
			}
			return results
		}
		expectNear := func(call string, micros int64) {
			s.ok("lab until 'abs(%s - %d / 1000) < 2' --timeout 10ms", call, micros)
		}
		for _, leader := range []string{"m1", "m5"} {
			for _, e := range measure(leader) {
				expectNear(fmt.Sprintf("write_ms(%q, %s)", e.What, leader), e.LatencyMicros)
			}
		}
		s.types("lab site east off")
		expectNear(`slowest_write_ms("east")`, measure("m5")[0].LatencyMicros)
	})
}
