package cli

import (
	"io"
	"testing"

	"quorumlab/server/operate"
	"quorumlab/server/operate/up"
)

func TestAWarningFailsTheRunUnlessItIsAccepted(t *testing.T) {
	for _, kind := range operate.StrictKinds(up.Warnings) {
		allowing := upSnapshot{BackupOptions: operate.BackupOptions{Allowed: []string{kind}}}
		for name, c := range map[string]struct {
			options     upOptions
			interactive bool
			fails       bool
		}{
			"by default":       {options: upOptions{strict: true, record: "a"}, fails: true},
			"allowed":          {options: upOptions{strict: true, record: "a", snapshot: allowing}},
			"--strict=false":   {options: upOptions{record: "a"}},
			"without --record": {options: upOptions{strict: true}, fails: kind != up.WarnPartialRecording},
			"at a terminal": {
				options: upOptions{strict: true, record: "a"}, interactive: true,
				fails: kind != up.WarnSlowClock && kind != up.WarnUnnoticedFault,
			},
		} {
			r := &upRun{upOptions: &c.options, interactive: c.interactive, errs: io.Discard}
			if r.warn(kind, "text"); (r.warnings.err() != nil) != c.fails {
				t.Errorf("%s, %s: %v", kind, name, r.warnings.err())
			}
		}
	}
}
