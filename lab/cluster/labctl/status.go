package labctl

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/lab/network/sites"
	"quorumlab/lab/recording"
)

var statusVerb = &verb{
	name: "status",
	does: "show the state of every member and all active faults",
	more: `Below the table, it lists the faults of disks, links, firewalls, clocks and power, alarms, and Kubernetes components
that are not running. For a wrong setting or certificate, run the command that fails, and then lab why.`,
	examples: []string{"lab status", "watch -n 1 lab status"},
	run:      (*call).status,
}

func (c *call) status() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	list := c.world.Members()
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 8, 2, ' ', 0)
	fmt.Fprintln(t, "MEMBER\tSTATE\tROLE\tTERM\tLEADER\tLOG\tCOMMIT\tAPPLIED\tREVISION")
	for _, m := range list {
		if c.concealed() {
			fmt.Fprintln(t, observedRow(m))
		} else {
			fmt.Fprintln(t, statusRow(m))
		}
	}
	_ = t.Flush()
	if c.concealed() {
		c.printf("%sfaults are not listed in an exam\n", b.String())
		return nil
	}
	placed := sitesOf(c.world)
	lines := slices.Concat(siteFaults(placed), memberFaults(list, placed), linkFaults(c.world.Links(), placed), c.world.OtherFaults())
	if len(lines) == 0 {
		lines = []string{withoutFaults(list)}
	}
	for _, line := range lines {
		b.WriteString(line + "\n")
	}
	c.printf("%s", b.String())
	return nil
}

func statusRow(m Member) string {
	return fmt.Sprintf("%s\t%s\t%s\t%d\t%s\t%d\t%d\t%d\t%d",
		m.Name, stateText(m), dash(m.Role), m.Term, dash(m.Leader), m.Last, m.Commit, m.Applied, m.Revision)
}

// withoutFaults is the last line if there is nothing to list below the table. It does not name the members that are
// down or paused, because scripts search and count the table's rows by name and by state.
func withoutFaults(list []Member) string {
	for _, m := range list {
		if m.State == "down" || m.State == "paused" {
			return "no other faults"
		}
	}
	return "no faults"
}

func stateText(m Member) string {
	if m.State == "down" && m.Why != "" && !strings.Contains(m.Why, " ") {
		return m.State + " (" + m.Why + ")"
	}
	return m.State
}

func dash(s string) string {
	if s == "" {
		return "-"
	}
	return s
}

// defaultFsync is what a disk takes for an fsync unless it is told otherwise.
const defaultFsync = time.Millisecond

// memberFaults lists what is wrong with disks, ports and processes.
func memberFaults(list []Member, placed *sites.Map) []string {
	var lines []string
	for _, m := range list {
		if m.State == "down" && strings.Contains(m.Why, " ") && !placed.Off(placed.Of(m.Name)) {
			lines = append(lines, fmt.Sprintf("%s is down: %s", m.Name, m.Why))
		}
		if m.Defragmenting {
			lines = append(lines, m.Name+" is defragmenting, and serves no requests until it has finished")
		}
		if m.Fsync > defaultFsync {
			lines = append(lines, fmt.Sprintf("disk of %s: an fsync takes %v", m.Name, m.Fsync))
		}
		if m.Full {
			lines = append(lines, fmt.Sprintf("disk of %s: full", m.Name))
		}
		if m.Corrupt {
			lines = append(lines, fmt.Sprintf("disk of %s: the end of the log is damaged", m.Name))
		}
		for _, port := range m.Dropped {
			lines = append(lines, fmt.Sprintf("firewall of %s: port %d is dropped", m.Name, port))
			if port == recording.PeerPort && m.PeerInboundOnly {
				lines[len(lines)-1] += " (inbound only)"
			}
		}
	}
	return lines
}

// linkFaults lists links that are cut, lossy or slow. A latency that most links share is one line. It omits what the
// sites account for.
func linkFaults(links []Link, placed *sites.Map) []string {
	unplaced := slices.DeleteFunc(slices.Clone(links), func(l Link) bool {
		_, known := placed.Latency(l.From, l.To)
		return known
	})
	common := usualLatency(unplaced)
	var lines []string
	if len(unplaced) > 0 && common > unplaced[0].InitialLatency {
		lines = append(lines, fmt.Sprintf("links: %v one way, instead of %v", common, unplaced[0].InitialLatency))
	}
	for _, l := range links {
		back, ok := reverse(links, l)
		both := ok && back.Cut == l.Cut && back.Latency == l.Latency && back.Jitter == l.Jitter && back.LossPermille == l.LossPermille
		if both && l.From > l.To {
			continue
		}
		var what []string
		usual, known := placed.Latency(l.From, l.To)
		if !known {
			usual = common
		}
		if l.Cut && !(known && placed.Cut(placed.Of(l.From), placed.Of(l.To))) {
			what = append(what, "cut")
		}
		if l.LossPermille > 0 {
			what = append(what, permille(l.LossPermille)+" lost")
		}
		if l.Jitter > 0 {
			what = append(what, fmt.Sprintf("%v to %v one way", l.Latency, l.Latency+l.Jitter))
		} else if l.Latency != usual {
			what = append(what, fmt.Sprintf("%v one way", l.Latency))
		}
		if len(what) > 0 {
			lines = append(lines, fmt.Sprintf("link %s: %s", linkName(l.From, l.To, !both), strings.Join(what, ", ")))
		}
	}
	return lines
}

func reverse(links []Link, l Link) (Link, bool) {
	for _, other := range links {
		if other.From == l.To && other.To == l.From {
			return other, true
		}
	}
	return Link{}, false
}

// usualLatency is the one that most links have.
func usualLatency(links []Link) time.Duration {
	count := map[time.Duration]int{}
	var usual time.Duration
	for _, l := range links {
		count[l.Latency]++
		if count[l.Latency] > count[usual] {
			usual = l.Latency
		}
	}
	return usual
}
