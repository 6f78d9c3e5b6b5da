package labctl

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"quorumlab/internal/test/golden"
)

// TestReferenceIsUpToDate: the page of verbs says what `lab help` says.
func TestReferenceIsUpToDate(t *testing.T) {
	var b strings.Builder
	b.WriteString("| Subcommand | Description |\n| --- | --- |\n")
	for _, v := range verbs {
		fmt.Fprintf(&b, "| [`%s`](#%s) | %s |\n", v.name, v.name, golden.TableCell(v.does))
	}
	for _, v := range verbs {
		var help bytes.Buffer
		v.help(&help)
		fmt.Fprintf(&b, "\n## %s\n\n```\n%s```\n", v.name, help.String())
	}
	golden.Check(t, "../../../content/reference/lab.md", golden.ReferencePage{
		Title:   "lab",
		Summary: "Inject faults, advance simulated time and inspect the cluster with the lab command.",
		Intro: "`lab` injects faults, repairs them, and advances simulated time. It exists only in Quorum Lab. " +
			"MEMBER is a name (`m1`) or a role: `leader`, `follower` (the first one), `followers` or `all`. " +
			"DURATION is simulated time, such as `500ms`, `3s`, `2m` or `1h`.",
		Body: b.String(),
	}.Text())
}
