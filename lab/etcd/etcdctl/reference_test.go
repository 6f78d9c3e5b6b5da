package etcdctl

import (
	"io"
	"testing"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/test/golden"
	"quorumlab/lab/etcd/tool"
)

// TestReferenceIsUpToDate: the page of commands says what the commands say.
func TestReferenceIsUpToDate(t *testing.T) {
	c := &ctl{Process: &tool.Process{Stdout: io.Discard, Stderr: io.Discard}}
	golden.Check(t, "../../../content/reference/etcdctl.md", golden.ReferencePage{
		Title:   "etcdctl",
		Summary: "The etcdctl 3.6 commands and flags that are available in the lab.",
		Intro: "`etcdctl` " + etcdversion.Default.String() + " sends requests to the endpoints of a running cluster. " +
			"To work with files offline, use [etcdutl](/reference/etcdutl/). " +
			"You can shorten a command to any unambiguous prefix: `etcdctl memb list`.",
		Body: golden.ReferenceCommands(c.root()),
	}.Text())
}
