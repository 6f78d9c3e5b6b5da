package cli

import (
	"runtime/debug"
	"testing"
)

func TestVersionOfCheckout(t *testing.T) {
	for _, test := range []struct{ time, modified, version, commit string }{
		{"2026-12-25T12:25:29Z", "false", "20261225.1225", "77b16443"},
		{"2026-12-25T01:05:00+02:00", "true", "20261224.2305", "77b16443 (modified)"},
		{"", "", "unknown", "unknown"},
	} {
		version, commit := versionOfCheckout([]debug.BuildSetting{
			{Key: "vcs.revision", Value: "77b16443"},
			{Key: "vcs.time", Value: test.time},
			{Key: "vcs.modified", Value: test.modified},
		})
		if version != test.version || commit != test.commit {
			t.Errorf("%+v: got %s and %s", test, version, commit)
		}
	}
}
