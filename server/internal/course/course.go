// Package course loads the built-in lessons and exercises with those of a custom course, which replace them by ID.
package course

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/server/saved"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// Custom is an instructor's folder: lessons/ and exercises/, either of which
// may be absent. The zero value has neither.
type Custom struct {
	dir       string
	Lessons   []content.Folder
	Exercises []exercises.Folder
}

// Open looks what a folder holds; no folder is no course.
func Open(dir string) (*Custom, error) {
	own := &Custom{dir: dir}
	if dir == "" {
		return own, nil
	}
	if at := below(dir, "lessons"); at != "" {
		own.Lessons = []content.Folder{{FS: saved.Folder(at), Name: at, Own: true}}
	}
	if at := below(dir, "exercises"); at != "" {
		own.Exercises = []exercises.Folder{{FS: saved.Folder(at), Name: at}}
	}
	if err := own.misnamed(); err != nil {
		return nil, err
	}
	if _, err := os.Stat(filepath.Join(dir, "lessons", content.BrandFile)); err == nil || own.count() > 0 {
		return own, nil
	}
	return nil, fmt.Errorf("--content: %s must contain lessons/NAME/lesson.md or exercises/NAME/exercise.yaml", dir)
}

// misnamed names the files that nobody would read.
func (o *Custom) misnamed() error {
	var all []error
	for _, folder := range o.Lessons {
		all = append(all, misnamed(folder.FS, folder.Name, "lesson.md"))
	}
	for _, folder := range o.Exercises {
		all = append(all, misnamed(folder.FS, folder.Name, "exercise.yaml"))
	}
	return errors.Join(all...)
}

func misnamed(files fs.FS, folder, name string) error {
	var all []error
	for _, file := range saved.Misnamed(files, name) {
		all = append(all, fmt.Errorf("%s: the file must be named exactly %s", filepath.Join(folder, file), name))
	}
	return errors.Join(all...)
}

// count is how many lessons and exercises there are, with mistakes or without.
func (o *Custom) count() int {
	found := 0
	for _, folder := range o.Lessons {
		files, _ := fs.Glob(folder.FS, "*/lesson.md")
		found += len(files)
	}
	for _, folder := range o.Exercises {
		files, _ := fs.Glob(folder.FS, "*/exercise.yaml")
		found += len(files)
	}
	return found
}

// below gives the folder of a name in a folder; empty if there is none.
func below(dir, name string) string {
	at := filepath.Join(dir, name)
	if info, err := os.Stat(at); err != nil || !info.IsDir() {
		return ""
	}
	return at
}

// Site makes the course of this binary and the own one into a site. Mistakes
// stand on lines of their own, each with its file.
func (o *Custom) Site(url string) (*build.Built, error) {
	return o.Build(build.Options{Earlier: true, URL: url, Pack: build.Quick})
}

// Build is site with other options. It sets their kit, lessons and exercises.
func (o *Custom) Build(options build.Options) (*build.Built, error) {
	embedded, err := site.Embedded()
	if err != nil {
		return nil, err
	}
	if options.Kit, err = build.OpenKit(embedded); err != nil {
		return nil, err
	}
	options.Lessons = append([]content.Folder{{FS: content.Embedded(), Name: "content"}}, o.Lessons...)
	options.Exercises = append([]exercises.Folder{{FS: exercises.Embedded(), Name: "exercises"}}, o.Exercises...)
	built, err := build.Site(options)
	if err != nil {
		return nil, fmt.Errorf("found errors in %s:\n%w", o.dir, err)
	}
	return built, nil
}

// Known are the exercises that recordings may be about.
func (o *Custom) Known() (*Known, error) {
	if (&Custom{Exercises: o.Exercises}).count() == 0 { // exercises/ may still be empty
		return LoadKnown(nil)
	}
	return LoadKnown([]string{o.Exercises[0].Name})
}

// BrandWarnings names the files that were probably meant to be a course's lessons/site.yaml.
func BrandWarnings(dir string) (warnings content.Problems) {
	lessons := below(dir, OwnFolder)
	if dir == "" || lessons == "" && below(dir, "exercises") == "" {
		return nil
	}
	right := filepath.Join(dir, OwnFolder, content.BrandFile)
	for _, at := range []string{dir, lessons} {
		entries, _ := os.ReadDir(at) // reading the course reports any error
		for _, entry := range entries {
			file, name := filepath.Join(at, entry.Name()), strings.ToLower(entry.Name())
			if file != right && (strings.HasPrefix(name, "site.yaml") || strings.HasPrefix(name, "site.yml")) {
				warnings = append(warnings, content.Problem{File: file, Line: 1, Text: "ignored: the name, logo and lessons belong in " + right})
			}
		}
	}
	if _, err := os.Stat(right); err == nil {
		return nil
	}
	return warnings
}

// ExercisesOf are those of this binary and of an instructor's folder.
func ExercisesOf(own *Custom) ([]*exercises.Exercise, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	for _, folder := range own.Exercises {
		more, err := exercises.Load(folder)
		if err != nil {
			return nil, err
		}
		all = exercises.Replace(all, more)
	}
	return exercises.WithIncidents(all)
}

// LessonsOf are the folders of this binary's lessons and of an instructor's.
func LessonsOf(own *Custom) []content.Folder {
	return append([]content.Folder{{FS: content.Embedded(), Name: "content"}}, own.Lessons...)
}

// Served gives the site and the exercises that recordings may be about: those
// of this binary, and of an instructor's folder if there is one. Some pages contain
// the site's URL, so a siteURL also requires a new build. Without either, the
// exercises are nil; see verifier.Verifier.Served.
func Served(dir, siteURL string, log *slog.Logger) (*site.Site, *Known, error) {
	if dir == "" && siteURL == "" {
		files, err := site.Embedded()
		return files, nil, err
	}
	own, err := Open(dir)
	if err != nil {
		return nil, nil, err
	}
	start := time.Now()
	built, err := own.Site(siteURL)
	if err != nil {
		return nil, nil, err
	}
	for _, problem := range append(BrandWarnings(dir), built.Warnings()...) {
		log.Warn("custom course", "problem", problem.Error())
	}
	lessons, exercises := built.Count()
	log.Info("site", "content", dir, "lessons", lessons, "exercises", exercises, "micros", time.Since(start).Microseconds())
	known, err := own.Known()
	return built.Site(), known, err
}
