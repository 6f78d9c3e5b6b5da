package labctl

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/lab/observe/monitor"
)

var metricsVerb = &verb{
	name: "metrics",
	args: "[NAME]",
	does: "show the monitoring dashboard as text",
	more: "With a NAME from the first column, shows that value over the last five minutes.\n" +
		"Rates and percentiles cover 11s. A dash means no data: the scrape failed, or there was nothing to measure.\n" +
		"Only members started with --metrics=extensive report gRPC latency.",
	examples: []string{"lab metrics", "lab metrics fsync"},
	run:      (*call).metrics,
	offers: func(_ World, n int) []string {
		if n > 0 {
			return nil
		}
		return statKeys()
	},
}

func statKeys() (keys []string) {
	for _, stat := range monitor.Stats {
		keys = append(keys, stat.Key)
	}
	return keys
}

func (c *call) metrics() error {
	if err := c.counted(0, 1); err != nil {
		return err
	}
	stat := -1
	if keys := statKeys(); len(c.args) == 1 {
		if stat = slices.Index(keys, c.args[0]); stat < 0 {
			return usagef("unknown name %q%s; use %s", c.args[0], didYouMean(c.args[0], keys), strings.Join(keys, ", "))
		}
	}
	m, err := c.monitor()
	if err != nil {
		return err
	}
	var b strings.Builder
	out := tabwriter.NewWriter(&b, 0, 8, 2, ' ', 0)
	switch table := (metricsTable{out, m.Dashboard()}); {
	case len(table.members) == 0:
		b.WriteString("There are no etcd members to scrape.\n")
	case stat < 0:
		table.writeLatest()
	default:
		table.writeHistory(stat)
	}
	_ = out.Flush()
	c.printf("%s", b.String())
	return nil
}

// metricsTable has one column per member.
type metricsTable struct {
	out     io.Writer
	members []monitor.History
}

func (t metricsTable) writeHeader(label string) {
	for _, h := range t.members {
		label += "\t" + h.Member
	}
	fmt.Fprintln(t.out, label)
}

// writeRow writes nothing for a time before monitoring started.
func (t metricsTable) writeRow(label string, stat int, age time.Duration) {
	scraped := false
	for _, h := range t.members {
		reading, ok := h.Ago(age)
		label, scraped = label+"\t"+reading.Text(stat), scraped || ok
	}
	if scraped {
		fmt.Fprintln(t.out, label)
	}
}

func (t metricsTable) writeLatest() {
	t.writeHeader("NAME\tDESCRIPTION")
	for i, stat := range monitor.Stats {
		t.writeRow(stat.Key+"\t"+stat.Title, i, 0)
	}
	for _, h := range t.members {
		if reading, _ := h.Ago(0); reading.Error != "" {
			fmt.Fprintf(t.out, "%s cannot be scraped: %s\n", h.Member, reading.Error)
		}
	}
}

func (t metricsTable) writeHistory(stat int) {
	t.writeHeader(monitor.Stats[stat].Title)
	for _, seconds := range []time.Duration{300, 240, 180, 120, 90, 60, 50, 40, 30, 20, 10, 4} {
		age := seconds * time.Second
		t.writeRow(age.String()+" ago", stat, age)
	}
	t.writeRow("now", stat, 0)
}
