package engine

import (
	"bufio"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/recording"
	"quorumlab/server/released"
)

func TestGoldenRunsOfEveryRelease_slow(t *testing.T) {
	only := "exercise"
	if simtest.Round() > 0 || os.Getenv("HOST_CHANGED") != "" {
		only = ""
	}
	if simtest.Round() > 0 {
		// Compiling every lab a second time is costly. Other tests always replay the oldest and the newest this way.
		t.Run("command line", func(t *testing.T) { replayGoldenRuns(t, Compile, only) })
	}
	t.Run("server", func(t *testing.T) { replayGoldenRuns(t, CompileInterruptible, only) })
}

// replayGoldenRuns replays each release's runs in its own lab, and expects the hashes that the release computed.
// If only is not empty, it replays just the run with that name.
func replayGoldenRuns(t *testing.T, compile Compiler, only string) {
	t.Helper()
	all := NewLabs(Lab{SHA256: strings.Repeat("0", 64)}, InWazero(compile, built.CacheDir()))
	files, err := filepath.Glob("../released/*/" + released.RunsFile)
	if err != nil || len(files) != len(released.All()) {
		t.Fatalf("%d files of golden runs for %d releases: %v", len(files), len(released.All()), err)
	}
	for _, file := range files {
		runs := slices.DeleteFunc(readRuns(t, file), func(r released.Run) bool { return only != "" && r.Name != only })
		if len(runs) == 0 {
			t.Errorf("%s has no run named %s", file, only)
		}
		for _, run := range runs {
			t.Run(filepath.Base(filepath.Dir(file))+"/"+run.Name, func(t *testing.T) {
				rec, err := recording.Parse(run.Recording)
				if err != nil {
					t.Fatal(err)
				}
				got, err := all.Replay(t.Context(), rec, Options{})
				if err != nil {
					t.Fatal(err)
				}
				if got.Hash != run.SHA256 || got.Events != run.Events || got.Ticks != run.Ticks {
					t.Errorf("got %+v, expected %d ticks, %d events, %s", got, run.Ticks, run.Events, run.SHA256)
				}
			})
		}
	}
}

func readRuns(t *testing.T, file string) []released.Run {
	t.Helper()
	f, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var runs []released.Run
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, recording.MaxBytes)
	for lines.Scan() {
		var run released.Run
		if err := json.Unmarshal(lines.Bytes(), &run); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		runs = append(runs, run)
	}
	if err := lines.Err(); err != nil || len(runs) == 0 {
		t.Fatalf("%s: %d runs, %v", file, len(runs), err)
	}
	return runs
}

func TestUnknownLabIsOneSentence(t *testing.T) {
	all := NewLabs(Lab{SHA256: strings.Repeat("a", 64)}, nil)
	rec := &recording.Recording{Format: 1, Lab: strings.Repeat("b", 64)}
	_, err := all.Replay(t.Context(), rec, Options{})
	var unknown *UnknownLab
	if !errors.As(err, &unknown) || strings.Contains(err.Error(), "\n") {
		t.Fatalf("got %v", err)
	}
	for _, part := range []string{"lab bbbbbbbbbbbb…", "(aaaaaaaaaaaa…)", released.All()[0].Version} {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("%q lacks %s", err, part)
		}
	}
}
