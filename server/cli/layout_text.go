package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"quorumlab/internal/console"
	"quorumlab/internal/layout"
	"quorumlab/internal/readable"
)

// Text formats a report for a terminal. It adds the cases of the selected row, which may be nil.
func Text(r *layout.Report, selected *layout.Row) string {
	var b strings.Builder
	var sites []string
	for _, site := range r.Layout.Sites {
		var names []string
		for _, m := range r.Members {
			if m.Site == site.Name {
				names = append(names, m.Name)
			}
		}
		sites = append(sites, site.Name+" ("+strings.Join(names, ", ")+")")
	}
	paragraph(&b, "", fmt.Sprintf("%s in %s. A quorum is %d.",
		readable.Count(len(r.Members), "member"), strings.Join(sites, ", "), r.Quorum))

	t := outcomeTable(&b, "FAILURE", r)
	for _, row := range append([]layout.Row{*r.Healthy}, r.Rows...) {
		outcomeLine(t, row.Failure, row.Outcome)
	}
	t.Flush()
	b.WriteString("\n")
	paragraph(&b, "", "PAUSE is the median and the longest when the failure causes an election. The site columns show the latency of "+
		"a write from that site in ms, after the failure; the first row has it before. A range depends on where the leader is. "+
		"Each site's client uses only that site's members, so it cannot write while they are down.")
	paragraph(&b, "", timings(r.Layout))
	if slices.ContainsFunc(r.Rows, func(row layout.Row) bool { return len(row.DependsOnLeader) > 0 }) {
		b.WriteString("* The site can write with only some leaders. --row FAILURE shows which.\n")
	}
	if selected != nil {
		writeCases(&b, r, selected)
	}

	b.WriteString("\nAdvice\n")
	for _, advice := range r.Advice {
		paragraph(&b, "- ", advice.Text)
		if advice.Command != "" {
			b.WriteString("    " + advice.Command + "\n")
		}
	}
	b.WriteString("\n")
	paragraph(&b, "", r.Limits)
	if r.Accuracy != nil {
		paragraph(&b, "", r.Accuracy.Text)
	}
	fmt.Fprintf(&b, "\nTo see this in a browser, run `quorumlab serve` and open:\n%s/layout/#%s\n", console.DefaultURL, r.Link)
	return b.String()
}

// timings repeats the times that were tested, so that a misread value shows.
func timings(l layout.Layout) string {
	var parts []string
	for _, trip := range l.RoundTrips {
		parts = append(parts, fmt.Sprintf("%s %v ms", strings.Join(trip.Between, ","), trip.Ms))
	}
	text := fmt.Sprintf("fsync %v ms, heartbeat interval %v ms, election timeout %v ms.", l.FsyncMs, l.HeartbeatMs, l.ElectionMs)
	if parts != nil {
		text = "round trips " + strings.Join(parts, "; ") + "; " + text
	}
	return "Tested with " + text
}

func writeCases(b *strings.Builder, r *layout.Report, row *layout.Row) {
	b.WriteString("\n")
	paragraph(b, "", row.Failure+": "+row.Summary)
	t := outcomeTable(b, "LEADER WAS IN", r)
	for _, c := range row.Cases {
		label := cmp.Or(c.Leader, "(no leader)")
		if c.LeaderLost {
			label += ", and was lost"
		}
		outcomeLine(t, label, c.Outcome)
	}
	t.Flush()
	fmt.Fprintf(b, "\nIts run, with seed %d:\n    %s\n", row.Run.Seed, strings.Join(row.Run.Lines, "\n    "))
}

func outcomeTable(b *strings.Builder, first string, r *layout.Report) *tabwriter.Writer {
	b.WriteString("\n")
	t := tabwriter.NewWriter(b, 0, 8, 2, ' ', 0)
	fmt.Fprint(t, first, "\tWRITES\tPAUSE")
	for _, site := range r.Layout.Sites {
		fmt.Fprint(t, "\t", site.Name)
	}
	fmt.Fprintln(t)
	return t
}

func outcomeLine(t *tabwriter.Writer, label string, o layout.Outcome) {
	switch {
	case !o.Writable:
		fmt.Fprint(t, label, "\tNO\t-")
	case o.Pause.MedianMs == 0:
		fmt.Fprint(t, label, "\tyes\tnone")
	default:
		fmt.Fprint(t, label, "\tyes\t", layout.Duration(o.Pause.MedianMs), ", ", layout.Duration(o.Pause.LongestMs))
	}
	for _, latency := range o.Latency {
		text := "-"
		if latency.After != nil {
			text = strings.Join(slices.Compact([]string{milliseconds(latency.After.MinMs), milliseconds(latency.After.MaxMs)}), "-")
			if !slices.Contains(o.WritableFrom, latency.Site) {
				text += "*"
			}
		}
		fmt.Fprint(t, "\t", text)
	}
	fmt.Fprintln(t)
}

func milliseconds(ms float64) string {
	if ms < 9.95 {
		return fmt.Sprintf("%.1f", ms)
	}
	return fmt.Sprintf("%.0f", ms)
}

// paragraph wraps text at 100 columns, with a hanging indent as wide as the prefix.
func paragraph(b *strings.Builder, prefix, text string) {
	line := prefix
	for i, word := range strings.Fields(text) {
		if i > 0 && len(line)+1+len(word) > 100 {
			b.WriteString(line + "\n")
			line = strings.Repeat(" ", len(prefix))
		} else if i > 0 {
			line += " "
		}
		line += word
	}
	b.WriteString(line + "\n")
}
