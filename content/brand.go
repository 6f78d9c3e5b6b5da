package content

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"quorumlab/content/internal/imagefile"
)

// BrandFile sets the name, logo and lessons of a site. It is next to the lesson directories.
const BrandFile = "site.yaml"

const maxNameChars = 40

// Brand is the name, logo and lessons of a site. A zero field leaves the built-in one in place.
type Brand struct {
	Name string
	Logo *Image
	Icon []byte // the logo as a square SVG image

	Lessons   []string // the IDs of the built-in lessons to list; nil for all, and empty for none
	LessonsAt string   // the file and line of that list, for messages
}

// ReadBrand reads the [BrandFile] of the last folder that has one. The error, if any, is of type [Problems] or that
// of reading.
func ReadBrand(folders ...Folder) (Brand, error) {
	for _, folder := range slices.Backward(folders) {
		text, err := fs.ReadFile(folder.FS, BrandFile)
		if err == nil {
			return folder.readBrand(text, folders)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return Brand{}, err
		}
	}
	return Brand{}, nil
}

func (f Folder) readBrand(text []byte, course []Folder) (Brand, error) {
	file := path.Join(f.Name, BrandFile)
	var fields struct{ Name, Logo, Lessons yaml.Node } // nodes know their lines
	if err := decodeYAML(text, &fields); err != nil && !errors.Is(err, io.EOF) {
		problems := metaProblems(file, err, "name, logo, lessons")
		for i, p := range problems { // undoes what is specific to front matter
			problems[i] = Problem{file, max(1, p.Line-1), strings.TrimPrefix(p.Text, "front matter: ")}
		}
		return Brand{}, problems
	}
	var problems Problems
	brand := Brand{Name: strings.TrimSpace(fields.Name.Value)}
	if chars := utf8.RuneCountInString(brand.Name); !fields.Name.IsZero() &&
		(chars == 0 || chars > maxNameChars || strings.ContainsFunc(brand.Name, unicode.IsControl)) {
		problems = append(problems, Problem{file, fields.Name.Line,
			fmt.Sprintf("name: expected one line of 1 to %d characters", maxNameChars)})
	}
	if !fields.Logo.IsZero() {
		if err := brand.readLogo(f.FS, fields.Logo.Value); err != nil {
			problems = append(problems, Problem{file, fields.Logo.Line, fmt.Sprintf("logo %q: %v", fields.Logo.Value, err)})
		}
	}
	if !fields.Lessons.IsZero() {
		problems = append(problems, brand.readLessons(file, fields.Lessons, course)...)
	}
	if len(problems) > 0 {
		return Brand{}, problems
	}
	return brand, nil
}

func (b *Brand) readLogo(dir fs.FS, name string) error {
	if name = path.Clean(name); !fs.ValidPath(name) || name == "." || strings.Contains(name, ":") {
		return errors.New("expected a file in the directory of " + BrandFile)
	}
	file, err := imagefile.Read(dir, name)
	if err != nil {
		return err
	}
	logo := publish(file)
	b.Logo, b.Icon = &logo, file.InSVG(512, 512)
	return nil
}

func (b *Brand) readLessons(file string, list yaml.Node, course []Folder) (problems Problems) {
	if list.Kind != yaml.SequenceNode {
		return Problems{{file, list.Line, "lessons: expected a list of lesson IDs, such as [put-and-get, health], or []"}}
	}
	var known []string
	for _, folder := range course {
		files, _ := fs.Glob(folder.FS, "*/lesson.md") // fails only for a malformed pattern
		for _, name := range files {
			known = append(known, path.Dir(name))
		}
	}
	b.Lessons, b.LessonsAt = []string{}, fmt.Sprintf("%s:%d", file, list.Line)
	for _, id := range list.Content {
		if id.Kind != yaml.ScalarNode {
			problems = append(problems, Problem{file, id.Line, "lessons: expected only an ID, such as put-and-get"})
		} else if !slices.Contains(known, id.Value) {
			problems = append(problems, Problem{file, id.Line, fmt.Sprintf("lessons: unknown lesson %q", id.Value)})
		}
		b.Lessons = append(b.Lessons, id.Value)
	}
	if len(problems) > 0 {
		problems[len(problems)-1].Text += "; the lessons are " + strings.Join(known, ", ")
	}
	return problems
}
