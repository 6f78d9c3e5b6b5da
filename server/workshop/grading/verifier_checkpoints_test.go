package grading

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestCheckpointsNeedAPrivateDirectory(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no permission bits")
	}
	data := t.TempDir()
	dir := filepath.Join(data, "checkpoints")
	options := VerifierOptions{Replays: 1, Timeout: time.Minute, Checkpoints: dir, CheckpointMB: 1}
	if err := options.Validate(); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(dir); err != nil || info.Mode().Perm() != 0o700 {
		t.Fatalf("the new directory is %v, error %v", info, err)
	}
	if err := os.Chmod(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	if err := options.Validate(); err == nil || !strings.Contains(err.Error(), "every user can write") {
		t.Errorf("got %v", err)
	}
	if (VerifierOptions{CheckpointMB: 1}).CheckpointDir(data, slog.New(slog.DiscardHandler)).For("learner") != nil {
		t.Error("grading uses a default directory that every user can write to")
	}
}

func TestCheckpointWarningsAreAMinuteApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		dir := VerifierOptions{}.CheckpointDir("data", slog.New(slog.NewTextHandler(&log, nil)))
		for _, step := range []struct{ seconds, lines int }{{50, 1}, {20, 1}, {39, 1}, {1, 2}} {
			time.Sleep(time.Duration(step.seconds) * time.Second)
			if dir.Warn(errors.New("full")); strings.Count(log.String(), "\n") != step.lines {
				t.Fatalf("want %d lines, got:\n%s", step.lines, &log)
			}
		}
	})
}
