package layout

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/readable"
)

// describe returns a row's summary.
func (f failure) describe(row Row) string {
	if !row.Writable {
		return "Writes stop: " + f.whyStopped(row) + "."
	}
	text := "Writes continue"
	if f.kind == None {
		text = "Writes succeed"
	}
	if len(row.WritableFrom) > 0 {
		text += " from " + readable.List(row.WritableFrom)
	}
	switch {
	case f.kind == None:
		text += "."
	case row.Pause.MedianMs == 0:
		text += " without a pause."
	default:
		text += ". They pause for " + Duration(row.Pause.MedianMs) + f.whenPaused(row) + "."
	}
	if len(row.DependsOnLeader) > 0 {
		text += " Whether " + readable.List(row.DependsOnLeader) + " can write depends on where the leader is."
	}
	if row.unplaced != nil {
		text += " The leader could not be moved to " + readable.List(row.unplaced) + " for this test."
	}
	return text
}

func (f failure) whyStopped(row Row) string {
	if remaining := f.remaining(); remaining == 0 {
		return "no member is left"
	} else if !f.keepsQuorum() && f.kind == LinkLoss {
		return fmt.Sprintf("each side has %d of %d members, and a quorum is %d", remaining, f.size(), f.quorum())
	} else if !f.keepsQuorum() {
		return fmt.Sprintf("that leaves %d of %d members, and a quorum is %d", remaining, f.size(), f.quorum())
	}
	failed, all := 0, 0
	for _, c := range row.Cases {
		for _, trial := range c.Trials {
			if all++; !trial.Writable {
				failed++
			}
		}
	}
	return fmt.Sprintf("a quorum is running, but in %d of %s it could not keep a leader and write within %s",
		failed, readable.Count(all, "trial"), Duration(millis(f.wait().Microseconds())))
}

// whenPaused returns the condition under which a writable row has a pause, or nothing if it always has one.
func (f failure) whenPaused(row Row) string {
	cases := slices.DeleteFunc(slices.Clone(row.Cases), func(c Case) bool { return c.Pause.MedianMs == 0 })
	var sites []string
	for _, c := range cases {
		sites = append(sites, c.Leader)
	}
	switch {
	case len(cases) == len(row.Cases) || slices.Contains(sites, ""):
		return ""
	case f.kind == MemberLoss && len(cases) == 1 && cases[0].LeaderLost:
		return " if " + row.Member + " was the leader"
	}
	return " if the leader was in " + strings.Join(slices.Compact(sites), " or ")
}

// Duration formats milliseconds with the precision that a measurement has.
func Duration(ms float64) string {
	switch {
	case ms >= 999.5:
		return number(math.Round(ms/100)/10) + " s"
	case ms >= 10:
		return number(math.Round(ms)) + " ms"
	}
	return number(math.Round(ms*10)/10) + " ms"
}

func number(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }
