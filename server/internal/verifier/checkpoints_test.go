package verifier

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestAnUnusableCheckpointDirectoryIsReportedAtTheStart(t *testing.T) {
	file, usable := filepath.Join(t.TempDir(), "file"), filepath.Join(t.TempDir(), "new")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		options Options
		warns   bool
	}{
		{Options{Checkpoints: file, CheckpointMB: 1}, true},
		{Options{Checkpoints: file}, false},
		{Options{Checkpoints: usable, CheckpointMB: 1}, false},
	} {
		var log strings.Builder
		c.options.CheckpointDir("", slog.New(slog.NewTextHandler(&log, nil)))
		if warned := strings.Contains(log.String(), "--checkpoints is unusable"); warned != c.warns {
			t.Errorf("%+v: the log is %q", c.options, &log)
		}
	}
	if left, err := os.ReadDir(usable); err != nil || len(left) > 0 {
		t.Errorf("the new directory contains %v, error %v", left, err)
	}
}

func TestCheckpointWarningsAreAMinuteApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		dir := Options{}.CheckpointDir("data", slog.New(slog.NewTextHandler(&log, nil)))
		for _, step := range []struct{ seconds, lines int }{{50, 1}, {20, 1}, {39, 1}, {1, 2}} {
			time.Sleep(time.Duration(step.seconds) * time.Second)
			if dir.Warn(errors.New("full")); strings.Count(log.String(), "\n") != step.lines {
				t.Fatalf("want %d lines, got:\n%s", step.lines, &log)
			}
		}
	})
}
