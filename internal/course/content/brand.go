package content

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/courseyaml"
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
		file := coursefs.YAML(folder.FS, BrandFile)
		text, err := fs.ReadFile(folder.FS, file)
		if err == nil {
			return folder.readBrand(path.Join(folder.Name, file), text, folders)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return Brand{}, err
		}
	}
	return Brand{}, nil
}

func (f Folder) readBrand(file string, text []byte, course []Folder) (Brand, error) {
	var fields struct { // nodes know their lines
		Name    yaml.Node `yaml:"name"`
		Logo    yaml.Node `yaml:"logo"`
		Lessons yaml.Node `yaml:"lessons"`
	}
	if _, errs := courseyaml.Decode(text, &fields); errs != nil {
		return Brand{}, yamlProblems(file, errs)
	}
	var errs []courseyaml.Error
	brand := Brand{Name: strings.TrimSpace(fields.Name.Value)}
	if chars := utf8.RuneCountInString(brand.Name); !fields.Name.IsZero() &&
		(chars == 0 || chars > maxNameChars || strings.ContainsFunc(brand.Name, unicode.IsControl)) {
		errs = append(errs, courseyaml.At(&fields.Name, "name: expected one line of 1 to %d characters", maxNameChars))
	}
	if !fields.Logo.IsZero() {
		if err := brand.readLogo(f.FS, fields.Logo.Value); err != nil {
			errs = append(errs, courseyaml.At(&fields.Logo, "logo %q: %v", fields.Logo.Value, err))
		}
	}
	if !fields.Lessons.IsZero() {
		errs = append(errs, brand.readLessons(file, &fields.Lessons, course)...)
	}
	if errs != nil {
		return Brand{}, yamlProblems(file, courseyaml.WithCause(text, errs))
	}
	return brand, nil
}

func yamlProblems(file string, errs []courseyaml.Error) (problems Problems) {
	for _, e := range errs {
		problems = append(problems, Problem{file, e.Line, e.Text})
	}
	return problems
}

func (b *Brand) readLogo(dir fs.FS, name string) error {
	if name = path.Clean(name); !fs.ValidPath(name) || name == "." || strings.Contains(name, ":") {
		return errors.New("expected a file in the directory of " + BrandFile)
	}
	file, err := readImageFile(dir, name)
	if err != nil {
		return err
	}
	logo := publish(file)
	b.Logo, b.Icon = &logo, file.InSVG(512, 512)
	return nil
}

func (b *Brand) readLessons(file string, list *yaml.Node, course []Folder) (errs []courseyaml.Error) {
	if list.Kind != yaml.SequenceNode {
		return append(errs, courseyaml.At(list, "lessons: expected a list of lesson IDs, such as [put-and-get, health], or []"))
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
			errs = append(errs, courseyaml.At(id, "lessons: expected only an ID, such as put-and-get"))
		} else if !slices.Contains(known, id.Value) {
			errs = append(errs, courseyaml.At(id, "lessons: unknown lesson %q", id.Value))
		}
		b.Lessons = append(b.Lessons, id.Value)
	}
	if len(errs) > 0 {
		errs[len(errs)-1].Text += "; the lessons are " + strings.Join(known, ", ")
	}
	return errs
}
