// Command release makes what people install: archives for each system, packages
// and an image for Linux, checksums, and the list of what is in them. `make
// release` runs it when the site is built. Two builds of one commit give the
// same bytes.
//
// It is a module of its own: what packs is not needed to build, test or run.
package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// name is the program's, and that of every file made here.
const name = "quorumlab"

// target is a system that the program is built for.
type target struct{ os, arch string }

var targets = []target{{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}, {"windows", "arm64"}}

func (t target) String() string { return t.os + "-" + t.arch }

func (t target) program() string {
	if t.os == "windows" {
		return name + ".exe"
	}
	return name
}

// release is one version, as files in a folder.
type release struct {
	root    string // of the repository
	out     string
	version string
	commit  string
	made    time.Time // the commit's time, which every file has
	notices []byte
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	flags := flag.NewFlagSet("release", flag.ContinueOnError)
	root := flags.String("root", "../../..", "repository root; the site must already be built")
	out := flags.String("out", "", "output directory")
	version := flags.String("version", "", "version name (default: the commit's date and time, such as 20261218.1752)")
	only := flags.String("only", "", "build for only this platform, such as linux-amd64 (default: all)")
	if err := flags.Parse(args); err != nil {
		return err
	}
	r, err := open(*root, *out, *version)
	if err != nil {
		return err
	}
	found := false
	for _, t := range targets {
		if *only == "" || *only == t.String() {
			found = true
			if err := r.make(t); err != nil {
				return fmt.Errorf("%s: %w", t, err)
			}
		}
	}
	if !found {
		return fmt.Errorf("-only: unknown platform %q; expected one of %v", *only, targets)
	}
	return r.sum()
}

func open(root, out, version string) (*release, error) {
	r := &release{root: root, out: out, version: version}
	if out == "" {
		r.out = filepath.Join(root, "dist/release")
	}
	stamp, err := r.command(nil, "git", "show", "--no-patch", "--format=%ct %H", "HEAD")
	if err != nil {
		return nil, err
	}
	var seconds int64
	if _, err := fmt.Sscan(stamp, &seconds, &r.commit); err != nil {
		return nil, fmt.Errorf("cannot read the commit time: %w", err)
	}
	r.made = time.Unix(seconds, 0).UTC()
	if version == "" {
		r.version = r.made.Format("20060102.1504")
	}
	if r.notices, err = os.ReadFile(filepath.Join(root, "dist/site/licenses/notices.txt")); err != nil {
		return nil, fmt.Errorf("the site is not built; run `make site`: %w", err)
	}
	return r, os.MkdirAll(r.out, 0o777)
}

func (r *release) command(env []string, command string, args ...string) (string, error) {
	cmd := exec.Command(command, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = r.root, append(os.Environ(), env...), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w", command, strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(out)), nil
}

// make builds the program for a system and packs it in all ways.
func (r *release) make(t target) error {
	begun := time.Now()
	program, err := r.build(t)
	if err != nil {
		return err
	}
	steps := []func(target, []byte) error{r.archive, r.parts}
	if t.os == "linux" {
		steps = append(steps, r.packages, r.image)
	}
	for _, step := range steps {
		if err := step(t, program); err != nil {
			return err
		}
	}
	fmt.Printf("release: %s in %s\n", t, time.Since(begun).Round(time.Second))
	return nil
}

func (r *release) build(t target) ([]byte, error) {
	dir, err := os.MkdirTemp("", name)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, t.program())
	env := []string{"GOOS=" + t.os, "GOARCH=" + t.arch, "CGO_ENABLED=0", "GOWORK=off"}
	ldflags := fmt.Sprintf("-ldflags=-s -w -buildid= -X 'main.packageVersion=%s' -X main.packageCommit=%s",
		r.version, r.commit)
	_, err = r.command(env, "go", "build", "-trimpath", "-buildvcs=false", ldflags, "-o", file, "./server/cmd/quorumlab")
	if err != nil {
		return nil, err
	}
	return os.ReadFile(file)
}

// file is the path of one of the release's files.
func (r *release) file(ending string) string {
	return filepath.Join(r.out, name+"-"+r.version+ending)
}
