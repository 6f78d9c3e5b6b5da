package content

import (
	"bytes"
	"fmt"
	"image"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// imageCourse has one lesson, whose line 10 is markdown, and files for it to refer to.
func imageCourse(t *testing.T, markdown string) Folder {
	t.Helper()
	var asPNG, asJPEG, asGIF bytes.Buffer
	picture := image.NewGray(image.Rect(0, 0, 30, 20))
	if png.Encode(&asPNG, picture) != nil || jpeg.Encode(&asJPEG, picture, nil) != nil ||
		gif.Encode(&asGIF, picture, nil) != nil {
		t.Fatal("cannot encode the test images")
	}
	const rotated = "\xff\xe1\x00\x1eExif\x00\x00MM\x00\x2a\x00\x00\x00\x08\x00\x01" +
		"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00"
	svg := func(attributes string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte(`<svg xmlns="http://www.w3.org/2000/svg" ` + attributes + `><script/></svg>`)}
	}
	const head = "---\ntitle: A\npart: Ours\norder: 1\nminutes: 5\nsummary: B.\n---\n\nA paragraph\n"
	return Folder{Name: "lessons", Own: true, FS: fstest.MapFS{
		"a/lesson.md":       {Data: []byte(head + markdown + "\n")},
		"a/a.png":           {Data: asPNG.Bytes()},
		"a/more/my pic.JPG": {Data: asJPEG.Bytes()},
		"a/upright.jpeg":    {Data: slices.Concat(asJPEG.Bytes()[:2], []byte(rotated), asJPEG.Bytes()[2:])},
		"a/a.gif":           {Data: asGIF.Bytes()},
		"a/box.svg":         svg(`width="100%" viewBox="0,0,30.5,20"`),
		"a/wide.svg":        svg(`viewBox="0 0 900 20"`),
		"a/inches.svg":      svg(`width="1in" viewBox="0 0 2 1"`),
		"a/no-size.svg":     svg(`width="5" viewBox="0 0 0 0"`),
		"a/no-xmlns.svg":    {Data: []byte(`<svg viewBox="0 0 1 1"/>`)},
		"a/page.svg":        {Data: []byte(`<html></html>`)},
		"a/cut.svg":         {Data: []byte(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"><g>`)},
		"a/text.png":        {Data: []byte("text")},
		"a/large.png":       {Data: append(slices.Clone(asPNG.Bytes()), make([]byte, 2_000_000)...)},
		"a/link":            {Data: []byte("../b"), Mode: fs.ModeSymlink},
		"b/b.png":           {Data: asPNG.Bytes()},
	}}
}

func TestImagesArePublishedWithTheirSize(t *testing.T) {
	for source, size := range map[string][2]int{
		"a.png": {30, 20}, "./more/my%20pic.JPG": {30, 20}, "<more/my pic.JPG>": {30, 20}, "a.gif": {30, 20},
		"upright.jpeg": {20, 30}, "box.svg": {31, 20}, "inches.svg": {96, 48},
	} {
		lessons, err := Course(imageCourse(t, `![A "b" & c](`+source+")"))
		if err != nil || len(lessons[0].Images) != 1 {
			t.Fatalf("%s: want one image, got %v", source, err)
		}
		published := lessons[0].Images[0]
		want := fmt.Sprintf(`<img src="%s" alt="A &quot;b&quot; &amp; c" width="%d" height="%d"`,
			published.Address, size[0], size[1])
		if !strings.Contains(lessons[0].HTML, want) {
			t.Errorf("%s: want %s in %s", source, want, lessons[0].HTML)
		}
		if bytes.Contains(published.Data, []byte("<script")) {
			t.Errorf("%s is published with its script", source)
		}
	}
}

func TestImageErrorsNameFileAndLine(t *testing.T) {
	for markdown, want := range map[string]string{
		"![](a.png)":         "an image needs alt text",
		"![ ](a.png)":        "an image needs alt text",
		"![x]()":             "an image has no file name",
		"![x](none.png)":     "image none.png: the file does not exist",
		"![x](a.webp)":       "image a.webp: unsupported type",
		"![x](text.png)":     "image text.png: the file is damaged",
		"![x](large.png)":    "bytes, and the limit is 2 MB",
		"![x](link/b.png)":   "image link/b.png: symbolic links are not followed",
		"![x](no-size.svg)":  "needs a viewBox",
		"![x](no-xmlns.svg)": "needs xmlns",
		"![x](page.svg)":     "not an SVG image",
		"![x](cut.svg)":      "not an SVG image",
		"![x](../b/b.png)":   "image ../b/b.png: an image must be a file in the directory of the lesson.md",
		"![x](/etc/b.png)":   "image /etc/b.png: an image must be a file in the directory of the lesson.md",
	} {
		lessons, err := Course(imageCourse(t, markdown))
		if err == nil {
			err = brokenLinks(lessons[0], lessons, nil)
		}
		if got := err.Error(); !strings.HasPrefix(got, "lessons/a/lesson.md:10: ") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q on line 10", markdown, got, want)
		}
	}
}

func TestBrand(t *testing.T) {
	read := func(text string) (Brand, error) {
		folder := imageCourse(t, "")
		folder.FS.(fstest.MapFS)[BrandFile] = &fstest.MapFile{Data: []byte(text)}
		return ReadBrand(Folder{FS: Embedded()}, folder)
	}
	brand, err := read("name: Our <school>\nlogo: b/b.png\n")
	if err != nil || brand.Name != "Our <school>" || brand.Logo.Width != 30 ||
		!bytes.Contains(brand.Icon, []byte("data:image/png;base64,")) {
		t.Errorf("got %+v, %v", brand, err)
	}
	for text, want := range map[string]string{
		"name: A\nicon: a.png":             "2: unknown field icon; valid fields are name, logo",
		"\nname: [A]":                      "2: name: expected one line of 1 to 40 characters",
		`name: "A\nB"`:                     "1: name: expected one line",
		"name: " + strings.Repeat("a", 41): "1: name: expected one line",
		"name: A\nlogo: none.png":          `2: logo "none.png": the file does not exist`,
		"logo: ../b.png":                   `1: logo "../b.png": expected a file in the directory of site.yaml`,
		"logo: https://example.org/b.png":  `1: logo "https://example.org/b.png": expected a file`,
	} {
		if _, err := read(text); err == nil || !strings.HasPrefix(err.Error(), "lessons/site.yaml:"+want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestAnImageThatAPageCannotShowIsRefused(t *testing.T) {
	const asText, misplaced = "lesson.md:10: this image would be shown as text", "an image must be a file in the directory"
	for markdown, want := range map[string]string{
		"![x](more/my pic.JPG)":            asText,
		"![[a.png]]":                       asText,
		"![x](https://example.org/a.png)":  misplaced,
		"![x](//example.org/a.png)":        misplaced,
		"![x](file:///a.png)":              misplaced,
		"![x](data:text/plain;base64,YQ)":  misplaced,
		"![x](/lab/)":                      misplaced,
		"![x](a.png)":                      "",
		"![x](/icon-192.png)":              "",
		"![x](data:image/gif;base64,R0lG)": "",
		"`![x](my pic.png)`":               "",
		`\![x](my pic.png)`:                "",
		"Wow![1]":                          "",
	} {
		_, err := Course(imageCourse(t, markdown))
		wantProblem(t, markdown, err, want)
	}
}

func TestAWideImageLinksToItsFullSize(t *testing.T) {
	for markdown, links := range map[string]int{"![x](wide.svg)": 1, "![x](a.png)": 0, "[![x](wide.svg)](/lab/)": 0} {
		lessons, err := Course(imageCourse(t, markdown))
		if err != nil || strings.Count(lessons[0].HTML,
			`<a href="`+lessons[0].Images[0].Address+`" target="_blank"><img`) != links {
			t.Errorf("%s: %v, %s", markdown, err, lessons[0].HTML)
		}
	}
}
