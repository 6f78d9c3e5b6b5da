package main

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"quorumlab/server/released"
)

// resolve gives the whole hash of a commit.
func resolve(name string) (string, error) {
	out, err := exec.Command("git", "rev-parse", "--verify", "--quiet", "--end-of-options", name+"^{commit}").Output()
	if err != nil {
		return "", fmt.Errorf("unknown commit %q; see `git log --oneline`", name)
	}
	return strings.TrimSpace(string(out)), nil
}

// tree is a commit in a temporary folder.
type tree struct {
	dir, commit string
	toolchain   string // the Go version that the commit pins, such as go1.27.5
}

func checkout(commit string) (*tree, error) {
	dir, err := os.MkdirTemp("", "quorumlab-keep-")
	if err != nil {
		return nil, err
	}
	t := &tree{dir: dir, commit: commit}
	archive := filepath.Join(dir, "commit.tar")
	if _, err := run("", nil, "git", "archive", "--output", archive, commit); err != nil {
		t.remove()
		return nil, err
	}
	if _, err := run("", nil, "tar", "-xf", archive, "-C", dir); err != nil {
		t.remove()
		return nil, err
	}
	return t, os.Remove(archive)
}

func (t *tree) remove() { os.RemoveAll(t.dir) }

// run runs a command and gives what it prints; what it complains of is in the
// error.
func run(dir string, env []string, name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	var complaints strings.Builder
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, complaints.String())
	}
	return string(out), nil
}

// run runs a command of the commit, with its toolchain and without the settings
// of the make that may have started this.
func (t *tree) run(name string, args ...string) (string, error) {
	env := []string{"MAKEFLAGS=", "MFLAGS=", "MAKELEVEL=", "GOFLAGS=-trimpath"}
	if t.toolchain != "" {
		env = append(env, "GOTOOLCHAIN="+t.toolchain, "LAB_TOOLCHAIN="+t.toolchain)
	}
	return run(t.dir, env, name, args...)
}

// compiled is the program that prints the exercises.
const compiled = "./server/cmd/keep/compiled"

// build makes the commit's lab, exercises and command line.
func (t *tree) build() (*release, error) {
	say("building %.7s", t.commit)
	pinned, err := os.ReadFile(filepath.Join(t.dir, ".go-version"))
	if err != nil {
		return nil, err
	}
	t.toolchain = "go" + strings.TrimSpace(string(pinned))
	if _, err := t.run("make", "dist/lab.wasm"); err != nil {
		return nil, err
	}
	wasm, err := os.ReadFile(filepath.Join(t.dir, "dist/lab.wasm"))
	if err != nil {
		return nil, err
	}
	made := &release{wasm: wasm}
	if made.about, err = t.describe(); err != nil {
		return nil, err
	}
	made.about.Lab = released.Lab{SHA256: hash(wasm), Bytes: int64(len(wasm))}
	lines, err := t.run("go", "run", compiled)
	if err != nil {
		return nil, err
	}
	made.exercises = []byte(lines)
	return made, nil
}

// describe reads what a commit says of itself: its date, its toolchain, and the
// versions of what its users store.
func (t *tree) describe() (released.Release, error) {
	about := released.Release{Commit: t.commit, Host: released.Host{Rules: released.Rules}}
	date, err := run("", []string{"TZ=UTC"}, "git", "show", "--no-patch", "--date=format-local:%Y-%m-%d %Y%m%d.%H%M",
		"--format=%cd", t.commit)
	if err != nil {
		return about, err
	}
	about.Made, about.Version, _ = strings.Cut(strings.TrimSpace(date), " ")
	about.Go = t.toolchain
	for _, format := range []struct {
		file, name string
		into       *int
	}{
		{"static/src/core/recording.ts", "FORMAT", &about.Formats.Recording},
		{"static/src/page/progress.ts", "VERSION", &about.Formats.Progress},
		{"static/src/page/share/link.ts", "FORMAT", &about.Formats.Link},
		{"static/src/page/runs/store.ts", "VERSION", &about.Formats.Run},
	} {
		text, err := os.ReadFile(filepath.Join(t.dir, format.file))
		if err != nil {
			return about, err
		}
		found := regexp.MustCompile(`(?m)^(?:export )?const ` + format.name + ` = "?(\d+)"?;`).FindSubmatch(text)
		if found == nil {
			return about, fmt.Errorf("%s: expected the line `const %s = NUMBER;`, which is the version of a format", format.file, format.name)
		}
		if *format.into, err = strconv.Atoi(string(found[1])); err != nil {
			return about, err
		}
	}
	return about, nil
}

func hash(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
