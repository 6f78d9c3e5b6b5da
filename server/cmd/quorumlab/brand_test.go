package main

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/site/course"
)

// brandedDir is a custom course with a name, a logo, a track, and a lesson with an image.
const brandedDir = "testdata/branded-course"

// brandedWith returns a copy of brandedDir whose lesson ends with more text, on line 39.
func brandedWith(t *testing.T, markdown string) (dir, lesson string) {
	t.Helper()
	dir = t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(brandedDir)); err != nil {
		t.Fatal(err)
	}
	lesson = filepath.Join(dir, "lessons/our-network/lesson.md")
	text, err := os.ReadFile(lesson)
	if err == nil {
		err = os.WriteFile(lesson, append(text, "\n"+markdown+"\n"...), 0o666)
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir, lesson
}

func TestBrandAndImagesAreServed_slow(t *testing.T) {
	needSite(t)
	dir, _ := brandedWith(t, "![b](/icon-192.png) ![c](data:image/gif;base64,R0lGODlh)")
	files, _, err := course.Served(dir, "https://example.org/etcd", slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	read := func(address string) string {
		data, err := files.Read(address)
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	const name, page = "R&amp;D &lt;Platform> School", "/lessons/our-network/index.html"
	// Workshop servers share the files under /assets/ through PostgreSQL.
	images := regexp.MustCompile(`/assets/figure-\w+\.svg`).FindAllString(read(page), -1)
	images = slices.Compact(images) // a wide image links to itself
	if len(images) != 2 {
		t.Fatalf("want the logo and the diagram, got %q", images)
	}
	for address, wants := range map[string][]string{
		page: {
			"<title>Our network · " + name, `src="../..` + images[1],
			`src="../../icon-192.png"`, `src="data:image/gif`,
		},
		"/index.html":           {"<title>" + name + "</title>"},
		"/class.html":           {name + "</title>", name + "</span>", `src="/etcd` + images[0]},
		"/embed/lab/index.html": {name + "</a>", images[0]},
		"/manifest.webmanifest": {`"name":"R\u0026D \u003cPlatform\u003e School"`, `"icons":[{"sizes":"any"`},
		"/favicon.svg":          {"data:image/svg+xml;base64,"},
		"/sw.js":                images,
		images[1]:               {`width="900" height="300"`},
	} {
		for _, want := range wants {
			if !strings.Contains(read(address), want) {
				t.Errorf("%s does not contain %s", address, want)
			}
		}
	}
}

func TestAnImageOutsideItsLessonStopsTheServer_slow(t *testing.T) {
	needSite(t)
	dir, lesson := brandedWith(t, "![a](../logo.svg)")
	_, _, err := course.Served(dir, "", slog.New(slog.DiscardHandler))
	if want := lesson + ":39: image ../logo.svg: an image must be"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestLessonCheckReadsImages(t *testing.T) {
	dir, lesson := brandedWith(t, "![a](link.svg)")
	if err := os.Symlink("../logo.svg", filepath.Join(filepath.Dir(lesson), "link.svg")); err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{dir, filepath.Dir(lesson)} {
		want := lesson + ":39: image link.svg: symbolic links are not followed: copy the file instead"
		if _, _, err := quorumlab(t, "", "lesson", "check", folder); err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", folder, err, want)
		}
	}
}

func TestACourseCanConsistOfABrand(t *testing.T) {
	dir, lesson := brandedWith(t, "")
	if err := os.Remove(lesson); err != nil {
		t.Fatal(err)
	}
	if _, err := course.Open(dir); err != nil {
		t.Error(err)
	}
}

func TestAMisplacedBrandFileIsAnError(t *testing.T) {
	for name, refused := range map[string]bool{
		"lessons/site.yml": false, "lessons/site.yaml.txt": true, "site.yaml": true, "lessons/site.yaml": false,
	} {
		dir := t.TempDir()
		if err := errors.Join(os.Mkdir(filepath.Join(dir, "lessons"), 0o777),
			os.WriteFile(filepath.Join(dir, name), []byte("name: School"), 0o666)); err != nil {
			t.Fatal(err)
		}
		if _, err := course.Open(dir); refused != strings.Contains(fmt.Sprint(err), name+": this is not read") {
			t.Errorf("%s: got %v", name, err)
		}
		if _, err := course.LoadLessons(dir); (err == nil) == refused {
			t.Errorf("%s alone: %v", name, err)
		}
	}
}
