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

	"gopkg.in/yaml.v3"

	"quorumlab/content/internal/imagefile"
)

// BrandFile sets the name and logo of a site. It is next to the lesson directories.
const BrandFile = "site.yaml"

const maxNameChars = 40

// Brand is the name and logo of a site. A zero field leaves the built-in one in place.
type Brand struct {
	Name string
	Logo *Image
	Icon []byte // the logo as a square SVG image
}

// ReadBrand reads the [BrandFile] of the last folder that has one. The error, if any, is of type [Problems] or that
// of reading.
func ReadBrand(folders ...Folder) (Brand, error) {
	for _, folder := range slices.Backward(folders) {
		text, err := fs.ReadFile(folder.FS, BrandFile)
		if err == nil {
			return folder.readBrand(text)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return Brand{}, err
		}
	}
	return Brand{}, nil
}

func (f Folder) readBrand(text []byte) (Brand, error) {
	file := path.Join(f.Name, BrandFile)
	var fields struct{ Name, Logo yaml.Node } // nodes know their lines
	if err := decodeYAML(text, &fields); err != nil && !errors.Is(err, io.EOF) {
		problems := metaProblems(file, err, "name, logo")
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
