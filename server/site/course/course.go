// Package course loads the built-in lessons and exercises with those of a custom course, which replace them by ID.
package course

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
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
	if err := coursefs.CheckDir(dir); err != nil {
		return nil, fmt.Errorf("--content: %w", err)
	}
	if at := below(dir, OwnFolder); at != "" {
		own.Lessons = []content.Folder{{FS: coursefs.Dir(at), Name: at, Own: true}}
	}
	if at := below(dir, exercisesDir); at != "" {
		own.Exercises = []exercises.Folder{{FS: coursefs.Dir(at), Name: at}}
	}
	if own.Lessons != nil || own.Exercises != nil {
		if err := checkLayout(dir); err != nil {
			return nil, err
		}
	}
	files := coursefs.Dir(dir)
	if coursefs.Exists(files, coursefs.YAML(files, OwnFolder+"/"+content.BrandFile)) || own.count() > 0 {
		return own, nil
	}
	if whole := enclosingCourse(dir); whole != "" && own.Lessons == nil && own.Exercises == nil {
		return nil, fmt.Errorf("--content: %s is only part of a course; pass %s", dir, whole)
	}
	_, lessonErr := content.Course(own.Lessons...) // these name the files that are not read
	_, exerciseErr := ExercisesOf(own)
	err := fmt.Errorf("--content: %s must contain lessons/NAME/lesson.md or exercises/NAME/exercise.yaml", dir)
	return nil, errors.Join(err, checkLayout(dir), lessonErr, exerciseErr)
}

// count is how many lessons and exercises there are, with mistakes or without.
func (o *Custom) count() int {
	found := 0
	for _, folder := range o.Lessons {
		files, _ := fs.Glob(folder.FS, "*/lesson.md")
		found += len(files)
	}
	for _, folder := range o.Exercises {
		found += len(coursefs.DirsWith(folder.FS, "exercise.yaml"))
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
// exercises are nil; see grading.Verifier.Served.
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
	for _, advice := range built.Advice() {
		log.Info("custom course", "advice", advice.Error())
	}
	lessons, exercises := built.Count()
	log.Info("site", "content", dir, "lessons", lessons, "exercises", exercises, "micros", time.Since(start).Microseconds())
	known, err := own.Known()
	return built.Site(), known, err
}
