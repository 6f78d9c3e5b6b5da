package cli

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/internal/backup"
)

func TestUpNotesWhatASnapshotBrings(t *testing.T) {
	report := &backup.Report{Checksum: "mismatch", Contents: &backup.Contents{AuthEnabled: true}}
	got := strings.Join((&upOptions{record: "run.json", tls: true}).restoreNotes(report), "\n")
	if !regexp.MustCompile(`checksum is wrong.*\nauthentication is enabled.*root.crt.*\nrun.json will contain the whole`).MatchString(got) {
		t.Errorf("the notes are:\n%s", got)
	}
}
