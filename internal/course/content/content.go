// Package content holds the lessons and turns them into pages: one folder a
// lesson, its text in lesson.md. The text is data that a teacher writes; a
// mistake in it is a [Problem] that names file and line.
//
// Nothing here knows the lab: what a shell block does when it runs is for the
// tests and the page. The package stays out of lab.wasm, and so does goldmark.
package content

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	builtin "quorumlab/content"
)

// Embedded is the folder of lessons that this build was made with.
func Embedded() fs.FS { return builtin.Lessons }

// Lesson is one page of the course, ready to be put beside a lab.
type Lesson struct {
	ID   string // the folder's name, and the last part of the page's address
	File string // where the text is, for messages
	Text string // as its author wrote it
	Own  bool   // an instructor's, beside the course
	Meta
	Page
}

// Meta is what a lesson says of itself in its front matter.
type Meta struct {
	Title    string `yaml:"title"`
	Part     string `yaml:"part"`     // of the course, one of Parts, or an instructor's own; lessons of a part stand together
	Order    int    `yaml:"order"`    // place in the course, from 1; no two lessons share one, but see Sort
	Minutes  int    `yaml:"minutes"`  // what an average learner needs; [EstimateMinutes] if absent
	Exercise string `yaml:"exercise"` // id of the exercise that belongs to it; may be absent
	Members  int    `yaml:"members"`  // size of the world its blocks run in, 1 to 9 (3)
	TLS      bool   `yaml:"tls"`      // members of its world speak TLS, with the certificates in certs/
	Topology string `yaml:"topology"` // its world is one of Topologies, which says how many members there are
	Workers  int    `yaml:"workers"`  // of the topology; 0 is its default
	Summary  string `yaml:"summary"`  // one sentence for the course map

	// HiddenControls names the controls that the field `controls` omits, separated by spaces.
	HiddenControls string `yaml:"-"`
	// Sites and RoundTrips are the declarations in the fields `sites` and `rtt`, separated by semicolons.
	Sites, RoundTrips string `yaml:"-"`
}

// Topologies are the worlds with Kubernetes' machines, and how many members of etcd each
// has.
var Topologies = map[string]int{"kubeadm": 1, "stacked": 3, "external": 3, "bare": 3}

// Parts are the parts of the course, in its order.
var Parts = []string{"Foundations", "Consensus", "Operations", "Kubernetes"}

// A Folder holds lessons, a folder each.
type Folder struct {
	FS   fs.FS
	Name string // stands before the names of its files in messages; may be empty
	Own  bool   // an instructor's, beside the course: see Sort
}

// Load reads every lesson of a folder of lessons, in the order of the course.
// A folder without a lesson.md is not a lesson. All mistakes are told at once.
func Load(lessons fs.FS) ([]*Lesson, error) { return Course(Folder{FS: lessons}) }

// Course reads the lessons of several folders as those of one course. A lesson
// takes the place of one with its id in a folder before; the glossary is that
// of the first folder that has one. All mistakes are told at once.
func Course(folders ...Folder) ([]*Lesson, error) {
	var words terms
	var all []*Lesson
	var problems Problems
	for _, folder := range folders {
		if words.longest == 0 {
			var err error
			if words, err = readTerms(folder); err != nil {
				return nil, err
			}
		}
		if err := folder.checkFiles(); err != nil {
			return nil, err
		}
		some, mistakes, err := folder.read(words)
		if err != nil {
			return nil, err
		}
		problems = append(problems, mistakes...)
		all = Replace(all, some)
	}
	problems = slices.Concat(problems, sameOrder(all), similarParts(all))
	if len(problems) > 0 {
		return nil, problems
	}
	Sort(all)
	return all, nil
}

// read gives the lessons of a folder, also those with mistakes.
func (f Folder) read(words terms) (all []*Lesson, problems Problems, err error) {
	files, err := fs.Glob(f.FS, "*/lesson.md")
	if err != nil {
		return nil, nil, err
	}
	for _, file := range files {
		text, err := fs.ReadFile(f.FS, file)
		if err != nil {
			return nil, nil, err
		}
		dir, err := fs.Sub(f.FS, path.Dir(file))
		if err != nil {
			return nil, nil, err
		}
		lesson, mistakes := readLesson(dir, path.Dir(file), path.Join(f.Name, file), text, f.Own, words)
		problems = append(problems, mistakes...)
		all = append(all, lesson)
	}
	return all, problems, nil
}

// Read makes one lesson of its text, without marks of the glossary's words; own
// says that it is an instructor's, beside the course. The error, if any, is of
// type [Problems].
func Read(id, file string, text []byte, own bool) (*Lesson, error) {
	return ReadIn(nil, id, file, text, own)
}

// ReadIn is [Read] with the lesson's directory, from which it reads the images.
func ReadIn(dir fs.FS, id, file string, text []byte, own bool) (*Lesson, error) {
	lesson, problems := readLesson(dir, id, file, text, own, terms{})
	if len(problems) > 0 {
		return lesson, problems
	}
	return lesson, nil
}

// lessonID is what a folder of a lesson may be called: part of addresses.
var lessonID = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

func readLesson(dir fs.FS, id, file string, text []byte, own bool, words terms) (*Lesson, Problems) {
	text = fenced(text)
	page, meta, problems := render(file, text, true, words, nil, dir)
	lesson := &Lesson{ID: id, File: file, Text: string(text), Own: own, Meta: meta, Page: page}
	if !lessonID.MatchString(id) {
		problems = append(Problems{{file, 1, fmt.Sprintf("the directory name is the lesson ID: expected lowercase "+
			"words joined by hyphens, such as two-keys, not %q", id)}}, problems...)
	}
	if meta.Title != "" {
		problems = append(problems, lesson.checkPart()...)
	}
	return lesson, problems
}

// Blocks gives the shell blocks of a lesson that a learner can run, in order.
func Blocks(lesson *Lesson) []Block {
	var blocks []Block
	for _, block := range lesson.Page.Code {
		if block.Run {
			blocks = append(blocks, block)
		}
	}
	return blocks
}
