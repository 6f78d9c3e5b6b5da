package main

import (
	"archive/zip"
	"crypto/rand"
	"encoding/xml"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/server/site/build"
)

func TestSCORMPackageOfTheWholeCourse_slow(t *testing.T) {
	needSite(t)
	file := filepath.Join(t.TempDir(), "course.zip")
	out, warnings, err := quorumlab(t, "", "site", "--scorm", file)
	if err != nil || warnings != "" {
		t.Fatal(err, warnings)
	}
	if info, err := os.Stat(file); err != nil || info.Size() > 15_000_000 {
		t.Errorf("want at most 15 MB: %s%v", out, err)
	}
	// static/test/scorm.test.ts checks that MaxSteps completed steps fit into suspend_data.
	steps, _ := strconv.Atoi(regexp.MustCompile(`(\d+) steps`).FindStringSubmatch(out)[1])
	if steps < 100 || steps > build.MaxSteps {
		t.Errorf("want every lesson and exercise, and at most %d: %s", build.MaxSteps, out)
	}
	archive, err := zip.OpenReader(file)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	read := func(name string) []byte {
		data, err := fs.ReadFile(archive, name)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	var manifest struct {
		Version  string `xml:"metadata>schemaversion"`
		Resource struct {
			Launch string `xml:"href,attr"`
			Files  []struct {
				Name string `xml:"href,attr"`
			} `xml:"file"`
		} `xml:"resources>resource"`
	}
	if err := xml.Unmarshal(read("imsmanifest.xml"), &manifest); err != nil || manifest.Version != "1.2" {
		t.Fatal(manifest.Version, err)
	}
	listed := map[string]bool{"imsmanifest.xml": true}
	for _, f := range manifest.Resource.Files {
		listed[f.Name] = true
	}
	if len(listed) != len(archive.File) || !listed[manifest.Resource.Launch] {
		t.Errorf("the manifest lists %d of %d files, and launches %q",
			len(listed), len(archive.File), manifest.Resource.Launch)
	}

	reference := regexp.MustCompile(`<(?:a|link|script|img)\b[^>]* (?:href|src)="([^":?#]+)["?#]`)
	var modules []string
	for _, f := range archive.File {
		if !listed[f.Name] || f.Name == "sw.js" {
			t.Errorf("unexpected file %s", f.Name)
		}
		if strings.Contains(f.Name, ".wasm") && !strings.HasPrefix(f.Name, "assets/tools-") {
			modules = append(modules, f.Name)
		}
		if path.Ext(f.Name) != ".html" {
			continue
		}
		for _, match := range reference.FindAllSubmatch(read(f.Name), -1) {
			if target := string(match[1]); path.IsAbs(target) || !listed[path.Join(path.Dir(f.Name), target)] {
				t.Fatalf("%s refers to %s, which is not a file of the package", f.Name, target)
			}
		}
	}
	if len(modules) != 1 {
		t.Errorf("want one lab, once: %q", modules)
	}
}

func TestSCORMFlagErrors(t *testing.T) {
	needSite(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "a.zip")
	for want, args := range map[string][]string{
		"--module requires --scorm":            {"--out", dir, "--module", "cka-recovery"},
		"--module and --track cannot":          {"--scorm", file, "--track", "cka", "--module", "cka-recovery"},
		"--module is empty":                    {"--scorm", file, "--module", ""},
		"--track requires --scorm":             {"--out", dir, "--track", "raft"},
		"--scorm and --out cannot be combined": {"--scorm", file, "--out", dir},
		"--url does not apply to --scorm":      {"--scorm", file, "--url", "https://example.org"},
		"--track is empty":                     {"--scorm", file, "--track", ""},
		"a file name that ends in .zip":        {"--scorm", filepath.Join(dir, "raft")},
		"--scorm has no value before --track":  {"--scorm", "--track=raft"},

		`--track: unknown track "none"; the tracks are raft, consensus, cka, production`: {"--scorm", file, "--track", "none"},
	} {
		_, _, err := quorumlab(t, "", append([]string{"site"}, args...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", args, err, want)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("failed commands left %v", left)
	}
}

func TestSCORMRefusals_slow(t *testing.T) {
	needSite(t)
	dir, lesson := brandedWith(t, "![a](https://example.org/a.png)")
	missing := filepath.Join(dir, "none", "a.zip")
	for want, args := range map[string][]string{
		lesson + ":39: image https://example.org/a.png": {"--scorm", filepath.Join(dir, "a.zip"), "--content", dir},
		"cannot write " + missing + ": no such file":    {"--scorm", missing},
	} {
		_, _, err := quorumlab(t, "", append([]string{"site"}, args...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", args, err, want)
		}
	}
}

func TestALargeSCORMPackageIsWrittenWithAWarning_slow(t *testing.T) {
	needSite(t)
	dir, lesson := brandedWith(t, "![a](0.gif) ![a](1.gif) ![a](2.gif) ![a](3.gif)")
	for i := range 4 {
		noise := make([]byte, 1_900_000)
		rand.Read(noise)
		copy(noise, "GIF89a\x01\x00\x01\x00\x00\x00\x00")
		if err := os.WriteFile(filepath.Join(filepath.Dir(lesson), strconv.Itoa(i)+".gif"), noise, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	_, warnings, err := quorumlab(t, "", "site", "--scorm", filepath.Join(dir, "a.zip"), "--content", dir)
	if err != nil || !strings.Contains(warnings, "warning: the package is larger than 15 MB") {
		t.Errorf("got %v and %q, want a warning", err, warnings)
	}
}
