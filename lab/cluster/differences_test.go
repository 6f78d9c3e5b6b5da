package cluster

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/test/golden"
	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/etcd/etcdconfig"
)

// The page consists of testdata/differences.md and the flag tables.
func TestDifferencesPageIsUpToDate(t *testing.T) {
	intro, err := os.ReadFile("../testdata/differences.md")
	if err != nil {
		t.Fatal(err)
	}
	var etcd, gates, apiserver optionList
	for _, f := range etcdconfig.Flags() {
		note := ""
		if f.Since > etcdversion.Oldest.Minor {
			note = fmt.Sprintf("Added in v3.%d. ", f.Since)
		}
		if f.Until < etcdversion.Newest.Minor {
			note += fmt.Sprintf("Removed in v3.%d.", f.Until+1)
		}
		etcd.add("--"+f.Name, f.Simulated, note)
	}
	for _, g := range (&etcdconfig.Config{Version: etcdversion.Newest}).Gates() {
		gates.add(g.Name, g.Simulated(), "")
	}
	for _, f := range controlplane.FlagTable("kube-apiserver") {
		apiserver.add("--"+f.Name, f.Simulated, f.Note)
	}
	golden.Check(t, "../../content/reference/differences.md", golden.ReferencePage{
		Title:   "Differences from a real cluster",
		Summary: "What the lab simplifies, and which flags of etcd and kube-apiserver it simulates.",
		Intro:   strings.TrimSpace(string(intro)),
		Body:    etcd.section("etcd flags") + gates.section("etcd feature gates") + apiserver.section("kube-apiserver flags"),
	}.Text())
}

type optionList struct{ simulated, others []string }

func (l *optionList) add(name string, simulated bool, note string) {
	if !simulated {
		l.others = append(l.others, "`"+name+"`")
		return
	}
	l.simulated = append(l.simulated, strings.TrimSpace("- `"+name+"` "+note))
}

func (l *optionList) section(title string) string {
	return fmt.Sprintf("## %s\n\nSimulated:\n\n%s\n\nAccepted with a notice, but not simulated:\n\n%s.\n\n",
		title, strings.Join(l.simulated, "\n"), strings.Join(l.others, ",\n"))
}
