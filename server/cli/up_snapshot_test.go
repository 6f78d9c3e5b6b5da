package upcmd

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/internal/dbcheck"
)

func TestUpNotesWhatASnapshotBrings(t *testing.T) {
	report := &dbcheck.Report{Checksum: "mismatch", Contents: &dbcheck.Contents{AuthEnabled: true}}
	got := strings.Join((&upOptions{record: "run.json", tls: true}).restoreNotes(report), "\n")
	if !regexp.MustCompile(`checksum is wrong.*\nauthentication is enabled.*root.crt.*\nrun.json will contain the whole`).MatchString(got) {
		t.Errorf("the notes are:\n%s", got)
	}
}
