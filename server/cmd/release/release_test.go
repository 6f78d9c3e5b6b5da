package main

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// built is what `make build` makes.
const built = "../../../dist/quorumlab"

func begin(t *testing.T) (*release, []byte) {
	t.Helper()
	program, err := os.ReadFile(built)
	if err != nil {
		t.Fatal("`make build` makes the program: ", err)
	}
	notices, err := os.ReadFile("../../../dist/site/licenses/notices.txt")
	if err != nil {
		t.Fatal(err)
	}
	return &release{root: "../../..", out: t.TempDir(), version: "20261218.1752", made: time.Unix(1_790_000_000, 0).UTC(), notices: notices}, program
}

var here = target{"linux", "amd64"}

// TestPackageRuns in a folder that stands for a machine's root.
func TestPackageRuns(t *testing.T) {
	r, _ := begin(t)
	// Compressing the real program takes many seconds, and the container's test runs it.
	if err := r.packages(here, []byte("#!/bin/sh\necho \"$1 of the package\"\n")); err != nil {
		t.Fatal(err)
	}
	unpack, err := exec.LookPath("dpkg-deb")
	if err != nil {
		t.Skip("no dpkg-deb")
	}
	root := t.TempDir()
	if out, err := exec.Command(unpack, "-x", r.file("-linux-amd64.deb"), root).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	want := []byte("version of the package\n")
	if got, err := exec.Command(filepath.Join(root, "usr/bin/quorumlab"), "version").Output(); err != nil || !bytes.Equal(got, want) {
		t.Errorf("got %q, %v; expected %q", got, err, want)
	}
	about, err := exec.Command(unpack, "--field", r.file("-linux-amd64.deb")).Output()
	if err != nil || !strings.Contains(string(about), "Version: 20261218.1752\n") || !strings.Contains(string(about), "Architecture: amd64\n") {
		t.Errorf("%v\n%s", err, about)
	}
	verify, err := exec.LookPath("systemd-analyze")
	if err != nil {
		t.Skip("no systemd-analyze")
	}
	for _, unit := range []string{"quorumlab.service", "quorumlab-grader.service"} {
		out, err := exec.Command(verify, "verify", "--recursive-errors=no", "--root="+root, unit).CombinedOutput()
		if err != nil || bytes.Contains(out, []byte(unit+":")) {
			t.Errorf("%v\n%s", err, out)
		}
	}
}

func TestSameBytesEachTime(t *testing.T) {
	small := []byte("a program")
	made := map[string][]byte{}
	for range 2 {
		r, _ := begin(t)
		for _, step := range []func(target, []byte) error{r.archive, r.parts, r.packages, r.image} {
			if err := step(here, small); err != nil {
				t.Fatal(err)
			}
		}
		files, _ := filepath.Glob(filepath.Join(r.out, "*"))
		if len(files) != 5 {
			t.Errorf("made %q", files)
		}
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			name := filepath.Base(file)
			if before, again := made[name]; again && !bytes.Equal(before, data) {
				t.Errorf("%s is another each time", name)
			}
			made[name] = data
		}
	}
}

// TestImage has what `docker load` looks for.
func TestImage(t *testing.T) {
	r, _ := begin(t)
	if err := r.image(here, []byte("a program")); err != nil {
		t.Fatal(err)
	}
	file, err := os.Open(r.file("-image-linux-amd64.tar"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	for in := tar.NewReader(file); ; {
		header, err := in.Next()
		if err == io.EOF {
			t.Fatal("no manifest.json")
		} else if err != nil {
			t.Fatal(err)
		}
		if header.Name != "manifest.json" {
			continue
		}
		var manifest []struct{ RepoTags, Layers []string }
		if err := json.NewDecoder(in).Decode(&manifest); err != nil || len(manifest) != 1 || len(manifest[0].Layers) != 1 || manifest[0].RepoTags[0] != "quorumlab:20261218.1752" {
			t.Errorf("%v, %v", manifest, err)
		}
		return
	}
}

// TestParts names what the program, the lab and the page are made of.
func TestParts(t *testing.T) {
	r, _ := begin(t)
	if err := r.parts(here, nil); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(r.file(".cdx.json"))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"pkg:golang/github.com/hashicorp/raft@v`, `"pkg:golang/github.com/labstack/echo/v4@v`, `"pkg:npm/preact@`, `"pkg:golang/std@go1.`} {
		if !strings.Contains(string(text), want) {
			t.Errorf("%s is missing", want)
		}
	}
}
