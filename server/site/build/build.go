// Package build makes a site out of two things: a [Kit], which is scripts,
// styles, templates, their texts and lab.wasm, and a course, which is lessons
// and exercises. Package kit makes the kit of this repository; a binary holds
// that of the site it was built with, so that a course can be added to it
// without the repository.
//
// The work is a pure function of what it reads: the same kit and the same
// course give the same names and bytes.
package build

import (
	"errors"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/site"
)

// Options say what a site is made of.
type Options struct {
	Kit *Kit

	// The course, and an instructor's own folders behind it: what they hold
	// stands beside the course, and takes the place of what has the same id.
	Lessons   []content.Folder
	Exercises []exercises.Folder

	Earlier bool // runs of earlier releases open too: their labs and exercises stand beside the course

	Packaging *Packaging // nil for a web site

	URL  string // where the site will be, without a slash at the end, for its sitemap; empty: it has none
	Pack Packer // compresses what the kit has not compressed already; nil: nothing is compressed
}

// Site makes a site. Mistakes in lessons and exercises are told with file and
// line, all at once as far as they can be found at once.
func Site(options Options) (*Built, error) {
	b := &builder{Options: options, files: options.Kit.files.clone()}
	for _, step := range []func() error{
		b.loadMessages, b.loadCourse, b.checkExercises, b.selectLessons, b.preparePackage, b.loadTemplates,
		b.packLab, b.packTools, b.addSearch, b.addQuestions, b.addPages, b.addFurniture, b.checkLinks, b.addOffline,
		b.compress,
	} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	built := &Built{kit: b.Kit, earlier: b.Earlier, lessons: b.lessons, exercises: len(b.exercises), files: b.files}
	built.packaged = b.packaged
	if b.ownTracks { // a test checks the built-in ones, which an instructor cannot fix
		built.advice = b.advice
	}
	return built, nil
}

// builder is one build; not for concurrent use.
type builder struct {
	Options
	files     files
	questions string // address of the question bank
	parts
}

// Built is a site that was made.
type Built struct {
	kit       *Kit
	earlier   bool
	lessons   []*content.Lesson
	exercises int
	files     files

	packaged *Track
	advice   content.Problems
}

// Advice lists where the length or the order of custom modules could be better. The site has them as they are written.
func (b *Built) Advice() content.Problems { return b.advice }

// Count gives how many lessons and exercises the site has.
func (b *Built) Count() (lessons, exercises int) { return len(b.lessons), b.exercises }

// Site is what was made, to be served as it is. It keeps in memory only what
// the kit's own site does not have.
func (b *Built) Site() *site.Site {
	held := map[string][]byte{}
	for _, f := range b.files {
		switch {
		case f.from != nil:
		case f.Packed:
			held[f.Path[1:]+".br"], held[f.Path[1:]+".gz"] = f.br, f.gz
		default:
			held[f.Path[1:]] = f.data
		}
	}
	return site.New(b.list(), held, b.kit.from)
}

// list describes what a server answers with.
func (b *Built) list() site.List {
	list := site.List{Lab: b.kit.Lab}
	for _, f := range b.files.sorted() {
		if !hostingOnly[f.Path] {
			list.Files = append(list.Files, f.File)
		}
	}
	return list
}

// loadCourse reads exercises, lessons and the brand, and reports the errors of all three.
func (b *builder) loadCourse() error {
	err := errors.Join(b.addExercises(), b.loadLessons(), b.addBrand())
	b.inheritControls()
	return err
}
