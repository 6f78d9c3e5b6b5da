package layout

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"quorumlab/internal/readable"
)

// Advice is one conclusion from a report's rows.
type Advice struct {
	Kind  string `json:"kind"` // stops or survives, change, untested, links, leader, timeouts, disk
	Text  string `json:"text"`
	Flags string `json:"flags,omitempty"` // for etcd

	// A layout that follows the advice, to test next.
	Layout  *Layout `json:"layout,omitempty"`
	Link    string  `json:"link,omitempty"`
	Command string  `json:"command,omitempty"`
}

func (a Advice) with(l Layout) Advice {
	a.Layout, a.Link, a.Command = &l, l.Link(), l.Command()
	return a
}

func advise(r *Report, fix *change) []Advice {
	all := []Advice{
		stopAdvice(r), changeAdvice(r, fix), untestedAdvice(r),
		linkAdvice(r), leaderAdvice(r), timeoutAdvice(r.Layout), diskAdvice(r.Layout),
	}
	return slices.DeleteFunc(all, func(a Advice) bool { return a.Text == "" })
}

func stopAdvice(r *Report) Advice {
	if !r.Healthy.Writable {
		return Advice{Kind: "stops", Text: "Writes stop even without a failure: " + r.Layout.healthy().whyStopped(*r.Healthy) + "."}
	}
	all := stops(r)
	if all == nil {
		return Advice{Kind: "survives", Text: "Writes continue after every tested failure, including the loss of a site during maintenance."}
	}
	var sentences []string
	if all[0].first.Kind == Maintenance {
		sentences = append(sentences, "Writes survive the loss of any one member, site or link.")
	}
	for _, s := range all {
		sentences = append(sentences, s.String())
	}
	return Advice{Kind: "stops", Text: strings.Join(sentences, " ")}
}

func (s stop) String() string {
	f := s.failures[0]
	text := fmt.Sprintf("Losing %s stops writes: %s.", f.phrase(), f.whyStopped(s.first))
	if len(s.failures) == 1 {
		return text
	}
	if f.kind == Maintenance {
		return text + fmt.Sprintf(" In all, %d combinations of a lost site and maintenance stop writes.", len(s.failures))
	}
	var others []string
	for _, other := range s.failures[1:] {
		others = append(others, other.phrase())
	}
	return text + " The same goes for " + readable.List(others) + "."
}

// untestedAdvice names the sites that could not take over leadership in the healthy cluster.
func untestedAdvice(r *Report) Advice {
	if !r.Healthy.Writable || r.Healthy.unplaced == nil {
		return Advice{}
	}
	return Advice{Kind: "untested", Text: "With these timeouts, the lab could not move the leader to " + readable.List(r.Healthy.unplaced) +
		", so the results can lack the cases with the leader there."}
}

func changeAdvice(r *Report, c *change) Advice {
	if c == nil {
		return Advice{}
	}
	var text string
	if c.kind == SiteLoss && len(c.from.Sites) < 3 {
		text = "With one or two sites, one always has at least half the members, so its loss stops writes. "
	}
	goal := map[Kind]string{MemberLoss: "any member", SiteLoss: "any site", Maintenance: "a site during maintenance"}[c.kind]
	text += fmt.Sprintf("To survive the loss of %s, the smallest change is to %s. ", goal, c.steps())
	result := c.to.shape() + " members"
	if len(c.newSites()) > 0 {
		result += " and " + Duration(c.to.roundTrip(0, len(c.to.Sites)-1)) + " to a new site"
	}
	if c.survived {
		text += "With " + result + ", the simulated cluster survived the worst such loss."
	} else {
		text += "With " + result + ", a quorum remains, but these timeouts are too short to elect a leader."
	}
	text += " " + c.price(*r.Healthy)
	if c.kind == Maintenance {
		text += " Otherwise, keep maintenance short."
	}
	return Advice{Kind: "change", Text: text}.with(c.to)
}

// linkAdvice warns of a cut after which the cluster is writable, but a site that still reaches a third one is not.
func linkAdvice(r *Report) Advice {
	for _, row := range r.Rows {
		if row.Kind == LinkLoss && row.Writable && r.Healthy.Writable && len(r.Layout.Sites) > 2 &&
			len(row.WritableFrom) < len(r.Healthy.WritableFrom) {
			return Advice{Kind: "links", Text: fmt.Sprintf("If a link fails, such as the one between %s, members that cannot reach "+
				"the leader stop serving writes, although the cluster has a quorum. Give clients endpoints in other sites too.",
				readable.List(row.Sites))}
		}
	}
	return Advice{}
}

// leaderAdvice names the site whose latency depends most on the leader, if it can double and grow by 10 ms.
func leaderAdvice(r *Report) Advice {
	advice, ratio := Advice{Kind: "leader"}, 2.0
	cases := slices.DeleteFunc(slices.Clone(r.Healthy.Cases), func(c Case) bool { return c.Leader == "" })
	for _, near := range cases {
		for _, far := range cases {
			for i, site := range r.Layout.Sites {
				fast, slow := near.Latency[i].After, far.Latency[i].After
				if fast == nil || slow == nil || slow.MedianMs < fast.MedianMs+10 || slow.MedianMs <= ratio*fast.MedianMs {
					continue
				}
				ratio = slow.MedianMs / fast.MedianMs
				advice.Text = fmt.Sprintf("A write from %s takes %s with the leader in %s, but %s with the leader in %s. "+
					"Any member can win an election, so monitor where the leader is, and move it near your clients with etcdctl move-leader.",
					site.Name, Duration(fast.MedianMs), near.Leader, Duration(slow.MedianMs), far.Leader)
			}
		}
	}
	return advice
}

// tuned returns the layout with the timeouts of https://etcd.io/docs/v3.6/tuning/: a heartbeat interval near the longest
// round trip, and an election timeout of ten times that. The guide counts a slow disk as latency too. The result is
// never below etcd's defaults, which leave room for stalls that a layout does not describe.
func (l Layout) tuned() Layout {
	roundUp := func(ms float64) float64 { return max(Default().HeartbeatMs, 10*math.Ceil(ms/10)) }
	l.HeartbeatMs = roundUp(l.longestTrip())
	l.ElectionMs = 10 * max(l.HeartbeatMs, roundUp(l.FsyncMs))
	return l
}

func timeoutAdvice(l Layout) Advice {
	tuned, trip := l.tuned(), l.longestTrip()
	basis := "the longest round trip (" + Duration(trip) + ")"
	if l.FsyncMs > trip {
		basis = "the fsync time (" + Duration(l.FsyncMs) + ")"
	}
	flags := func(l Layout) string {
		return "--heartbeat-interval=" + number(l.HeartbeatMs) + " --election-timeout=" + number(l.ElectionMs)
	}
	a := Advice{Kind: "timeouts", Flags: flags(tuned)}
	switch {
	case l.ElectionMs < 10*max(trip, l.FsyncMs):
		a.Text = "The election timeout is too short: by etcd's tuning guide, it must be at least 10 times " + basis + "."
	case l.HeartbeatMs < trip/2:
		a.Text = "The heartbeat interval is too short: by etcd's tuning guide, it should be near the longest round trip (" +
			Duration(trip) + ")."
	case l.ElectionMs > tuned.ElectionMs:
		a.Text = "The election timeout is longer than etcd's tuning guide requires for " + basis +
			". If round trips and disks are steady, a shorter one shortens the pauses."
	case l.HeartbeatMs > max(Default().HeartbeatMs, 1.5*trip):
		a.Text = "The heartbeat interval is longer than etcd's tuning guide suggests for the longest round trip (" + Duration(trip) + ")."
	default:
		a.Flags = flags(l)
		a.Text = "The timeouts meet etcd's tuning guide for " + basis + ". Keep " + a.Flags + " on every member."
		return a
	}
	a.Text += " Set " + a.Flags + " on every member."
	if tuned.ElectionMs > l.ElectionMs {
		a.Text += " After a leader fails, the others then wait " + Duration(tuned.ElectionMs) + " to " +
			Duration(2*tuned.ElectionMs) + " for an election, instead of " + Duration(l.ElectionMs) + " to " +
			Duration(2*l.ElectionMs) + "."
	}
	return a.with(tuned)
}

func diskAdvice(l Layout) Advice {
	if l.FsyncMs <= 10 {
		return Advice{}
	}
	return Advice{Kind: "disk", Text: "An fsync takes " + Duration(l.FsyncMs) +
		", and every write waits for it. etcd's FAQ asks for a p99 below 10 ms, so use faster disks."}
}
