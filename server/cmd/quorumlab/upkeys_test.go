package main

import (
	"encoding/json"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/console"
	"quorumlab/lab/event"
)

func TestUpKeysFollowFromTheSecretAndNotFromTheSeed(t *testing.T) {
	needSite(t)
	if runtime.GOOS == "windows" {
		t.Skip("the command needs sh")
	}
	file := filepath.Join(t.TempDir(), "run.json")
	key, errs, err := quorumlab(t, "", "up", "--members", "1", "--tls", "--record", file, "--", "sh", "-c", `cat "$ETCDCTL_KEY"`)
	if err != nil {
		t.Fatal(err, errs)
	}
	rec, err := console.ReadRecording(file)
	if err != nil {
		t.Fatal(err)
	}
	secret := rec.World.Secret
	replayedFiles := func() (files []string) {
		events, _, err := quorumlab(t, "", "replay", "--events", file)
		if err != nil || strings.Contains(events+errs, secret) {
			t.Fatalf("the replay fails, or the secret is shown: %v", err)
		}
		for line := range strings.Lines(events) {
			var e event.Event
			if json.Unmarshal([]byte(line), &e) == nil && e.Type == event.Credential {
				files = append(files, e.Text)
			}
		}
		return files
	}
	own := replayedFiles()
	if !slices.Contains(own, key) {
		t.Error("the replay does not have the session's key")
	}
	rec.World.Secret = strings.Repeat("0", len(secret)) // another user can know everything else
	if err := console.WriteRecording(file, rec); err != nil {
		t.Fatal(err)
	}
	derived := replayedFiles()
	if len(derived) != len(own) || slices.ContainsFunc(derived, func(text string) bool { return slices.Contains(own, text) }) {
		t.Errorf("of %d credentials, some follow from the seed", len(derived))
	}
}
