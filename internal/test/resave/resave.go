// Package resave saves a course again, as other editors, operating systems and archivers would. It shares no code with
// the readers that it tests.
package resave

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"unicode/utf16"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"
)

// Files are the contents of files, by path.
type Files map[string]string

// Names returns the paths in order, so that a seed decides everything.
func (f Files) Names() []string { return slices.Sorted(maps.Keys(f)) }

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

func isText(name string) bool {
	return slices.Contains([]string{".md", ".yaml", ".yml", ".sh", ".txt", ".json", ".csv", ".go"}, path.Ext(name))
}

// Course returns files that mean the same, in other YAML spellings, encodings and line endings, among stray files.
func Course(r *rand.Rand, original Files) Files {
	saved := Files{}
	for _, name := range original.Names() {
		text := editYAML(name, original[name], func(yaml string) string { return respell(r, yaml) })
		if isText(name) {
			text = encode(r, text)
		}
		if isDefinition(name) && r.IntN(3) == 0 {
			name = strings.TrimSuffix(name, ".yaml") + ".yml"
		}
		saved[name] = text
		if r.IntN(2) == 0 {
			saved[stray(r, name)] = "\x00\x05\x16\x07 stray: ["
		}
	}
	return saved
}

func isDefinition(name string) bool {
	return slices.Contains([]string{"exercise.yaml", "site.yaml", "tracks.yaml"}, path.Base(name))
}

// editYAML edits a course's YAML file, or the front matter of a page.
func editYAML(name, text string, edit func(string) string) string {
	if isDefinition(name) {
		return edit(text)
	}
	head, body, found := strings.Cut(text, "\n---\n")
	if head, isFenced := strings.CutPrefix(head, "---\n"); found && isFenced && path.Ext(name) == ".md" {
		return "---\n" + strings.TrimPrefix(edit(head+"\n"), "---\n") + "---\n" + body
	}
	return text
}

func encode(r *rand.Rand, text string) string {
	text = strings.ReplaceAll(text, "\n", pick(r, "\n", "\n", "\r\n", "\r\n", "\r"))
	order := pick[binary.AppendByteOrder](r, nil, nil, binary.LittleEndian, binary.BigEndian)
	if order == nil {
		return pick(r, "", "\ufeff") + text
	}
	var wide []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		wide = order.AppendUint16(wide, unit)
	}
	return string(wide)
}

func stray(r *rand.Rand, name string) string {
	dir, base := path.Split(name)
	return pick(r,
		name+"~", name+".bak", name+".orig", name+".BAK", dir+"."+base+".swp", dir+"#"+base+"#", dir+".#"+base,
		dir+"._"+base, "__MACOSX/"+dir+"._"+base, dir+".DS_Store", dir+"Thumbs.db", dir+"desktop.ini", dir+".git/"+base,
	)
}

// Zip returns an archive of the files, as one of several archivers writes it.
func Zip(r *rand.Rand, files Files) []byte {
	top := pick(r, "", "./", "tasks/", "New folder (2)/", "tasks - Copy/", "Tasks [1]/", "tasks.bak/", "/home/ana/",
		"Prüfung/", "試験/")
	separator := pick(r, "/", "/", `\`)
	spell := pick(r, norm.NFC.String, norm.NFD.String, inCodePage437)
	entry := func(name string) string { return spell(strings.ReplaceAll(name, "/", separator)) }
	method := pick(r, zip.Store, zip.Deflate)
	listsDirs := r.IntN(2) == 0
	names := files.Names()
	r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })

	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	listed := map[string]bool{}
	for _, name := range names {
		if dir, _ := path.Split(top + name); listsDirs && dir != "" && !listed[dir] {
			listed[dir] = true
			_, _ = archive.CreateHeader(&zip.FileHeader{Name: entry(dir)})
		}
		header := &zip.FileHeader{Name: entry(top + name), Method: method}
		if r.IntN(2) == 0 {
			header.SetMode(0o755)
		}
		file, _ := archive.CreateHeader(header) // writing to memory cannot fail
		_, _ = file.Write([]byte(files[name]))
	}
	_ = archive.Close()
	return out.Bytes()
}

// inCodePage437 spells a name as Windows does, which uses UTF-8 only if it must.
func inCodePage437(name string) string {
	if legacy, err := charmap.CodePage437.NewEncoder().String(name); err == nil {
		return legacy
	}
	return name
}
