package upcmd

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/internal/dbcheck"
)

func TestUpWarnsOfWhatASnapshotBrings(t *testing.T) {
	report := &dbcheck.Report{Checksum: "mismatch", Contents: &dbcheck.Contents{AuthEnabled: true}}
	got := strings.Join((&upOptions{record: "run.json"}).restoreWarnings(report), "\n")
	if !regexp.MustCompile(`checksum is wrong.*\nauthentication is enabled.*--tls.*\nrun.json will contain the whole`).MatchString(got) {
		t.Errorf("the warnings are:\n%s", got)
	}
}
