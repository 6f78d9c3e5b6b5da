package etcdutl

import (
	"io"
	"testing"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/test/golden"
	"quorumlab/lab/etcd/tool"
)

// TestReferenceIsUpToDate: the page of commands says what the commands say.
func TestReferenceIsUpToDate(t *testing.T) {
	u := &utl{Process: &tool.Process{Stdout: io.Discard, Stderr: io.Discard}}
	golden.Check(t, "../../../content/reference/etcdutl.md", golden.ReferencePage{
		Title:   "etcdutl",
		Summary: "The etcdutl 3.6 commands and flags that are available in the lab.",
		Intro: "`etcdutl` " + etcdversion.Default.String() + " works offline, on snapshots and the data directories of stopped members. " +
			"For running members, use [etcdctl](/reference/etcdctl/).",
		Body: golden.ReferenceCommands(u.root()),
	}.Text())
}
