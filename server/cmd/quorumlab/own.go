package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/server/saved"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// ownCourse is an instructor's folder: lessons/ and exercises/, either of which
// may be absent. The zero value has neither.
type ownCourse struct {
	dir       string
	lessons   []content.Folder
	exercises []exercises.Folder
}

// openOwn looks what a folder holds; no folder is no course.
func openOwn(dir string) (*ownCourse, error) {
	own := &ownCourse{dir: dir}
	if dir == "" {
		return own, nil
	}
	if at := below(dir, "lessons"); at != "" {
		own.lessons = []content.Folder{{FS: saved.Folder(at), Name: at, Own: true}}
	}
	if at := below(dir, "exercises"); at != "" {
		own.exercises = []exercises.Folder{{FS: saved.Folder(at), Name: at}}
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
func (o *ownCourse) misnamed() error {
	var all []error
	for _, folder := range o.lessons {
		all = append(all, misnamed(folder.FS, folder.Name, "lesson.md"))
	}
	for _, folder := range o.exercises {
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
func (o *ownCourse) count() int {
	found := 0
	for _, folder := range o.lessons {
		files, _ := fs.Glob(folder.FS, "*/lesson.md")
		found += len(files)
	}
	for _, folder := range o.exercises {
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

// site makes the course of this binary and the own one into a site. Mistakes
// stand on lines of their own, each with its file.
func (o *ownCourse) site(url string) (*build.Built, error) {
	return o.build(build.Options{Earlier: true, URL: url, Pack: build.Quick})
}

// build is site with other options. It sets their kit, lessons and exercises.
func (o *ownCourse) build(options build.Options) (*build.Built, error) {
	embedded, err := site.Embedded()
	if err != nil {
		return nil, err
	}
	if options.Kit, err = build.OpenKit(embedded); err != nil {
		return nil, err
	}
	options.Lessons = append([]content.Folder{{FS: content.Embedded(), Name: "content"}}, o.lessons...)
	options.Exercises = append([]exercises.Folder{{FS: exercises.Embedded(), Name: "exercises"}}, o.exercises...)
	built, err := build.Site(options)
	if err != nil {
		return nil, fmt.Errorf("found errors in %s:\n%w", o.dir, err)
	}
	return built, nil
}

// known are the exercises that recordings may be about.
func (o *ownCourse) known() (*known, error) {
	if (&ownCourse{exercises: o.exercises}).count() == 0 { // exercises/ may still be empty
		return loadKnown(nil)
	}
	return loadKnown([]string{o.exercises[0].Name})
}

// isNew says why a folder is not one to write a site into; nil if it is, since
// it is not there or empty.
func isNew(folder string) error {
	entries, err := os.ReadDir(folder)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("--out: %w", err)
	case len(entries) > 0:
		return fmt.Errorf("--out: %s is not empty; choose a new directory, or remove this one first", folder)
	}
	return nil
}

// brandWarnings names the files that were probably meant to be a course's lessons/site.yaml.
func brandWarnings(dir string) (warnings content.Problems) {
	lessons := below(dir, ownFolder)
	if dir == "" || lessons == "" && below(dir, "exercises") == "" {
		return nil
	}
	right := filepath.Join(dir, ownFolder, content.BrandFile)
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
