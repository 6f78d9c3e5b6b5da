package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
)

// A solution that guesses the leader is right with about a third of the seeds, natively and in lab.wasm.
func TestASolutionThatGuessesTheLeaderFailsWithAReproducibleSeed_slow(t *testing.T) {
	withLab(t)
	dir := filepath.Join(t.TempDir(), "kill-the-leader")
	const guess = "lab kill m1; lab wait 5s; etcdctl put name Jane\n"
	err := os.CopyFS(dir, os.DirFS("../../../exercises/kill-the-leader"))
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "solution.sh"), []byte(guess), 0o666)); err != nil {
		t.Fatal(err)
	}
	check := []string{"--lab", labFile, "exercise", "check", "--attempt", "solution", dir}
	player := built.Path(t, "native.test") + " -test.run=TestPlayer"
	const seeds = 20 // all of them are lucky in one of three billion runs
	out, progress, err := quorumlab(t, "", append(check, "--seeds", fmt.Sprint(seeds), "--player", player, "--reproduce")...)
	if err == nil || strings.Count(progress, "searching lab.wasm") != 1 {
		t.Fatalf("%v, want a failure after one search:\n%s%s", err, out, progress)
	}
	seed := regexp.MustCompile(`repeat: .* --seeds 1 --first (\d+) `).FindStringSubmatch(progress)
	if seed == nil {
		t.Fatalf("no seed was found:\n%s", progress)
	}
	if out, _, err = quorumlab(t, "", append(check, "--seeds", "1", "--first", seed[1])...); err == nil {
		t.Errorf("seed %s does not reproduce the failure:\n%s", seed[1], out)
	}
}

func TestReproduceValidatesItsFlags(t *testing.T) {
	if _, _, err := quorumlab(t, "", "exercise", "check", "--confirm"); err == nil || !strings.Contains(err.Error(), "--player") {
		t.Errorf("--confirm without a player: %v", err)
	}
	for flags, want := range map[string]string{
		"--reproduce":                      "--reproduce requires --player",
		"--player node check.go":           "put it in quotes",
		"--reproduce --player p --confirm": "--confirm cannot be combined",
		"--reproduce --player p --keep f":  "--keep cannot be combined",
	} {
		_, _, err := quorumlab(t, "", append([]string{"exercise", "check"}, strings.Fields(flags)...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", flags, err, want)
		}
	}
}
