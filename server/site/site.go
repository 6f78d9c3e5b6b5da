package site

import (
	"bytes"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/klauspost/compress/gzip"
)

//go:embed all:dist
var dist embed.FS

// Beside the site's own folder lie two files: one describes what it holds, the
// other is what package server/site/build makes further sites with.
const (
	ListName = "site.json"
	KitName  = "kit.json.gz"
)

// ErrEmpty is the answer of a binary that was built without its site.
var ErrEmpty = errors.New("this binary was built without the site and lab.wasm; run `make build` to include them")

// List describes a built site.
type List struct {
	Lab   Lab    `json:"lab"`
	Files []File `json:"files"` // by path
}

// Lab names the lab.wasm of a site.
type Lab struct {
	Path   string `json:"path"`   // of the file, as in File.Path
	SHA256 string `json:"sha256"` // hex: the lab's version
	Bytes  int64  `json:"bytes"`  // uncompressed
}

// File is one file of the site.
type File struct {
	Path   string `json:"path"` // as asked for, from the root: /lab/index.html
	Type   string `json:"type"` // media type
	SHA256 string `json:"sha256"`
	Bytes  int64  `json:"bytes"`            // uncompressed
	Packed bool   `json:"packed,omitempty"` // there is a .br and a .gz; when embedded then nothing else

	source source // of an earlier release's file; nil: the site has it
}

// Site is a list with the files it describes. Safe for concurrent use.
type Site struct {
	List  List
	read  func(name string) ([]byte, error) // a file as it is kept: lab/index.html, lab/index.html.br
	paths map[string]*File
	kit   func() ([]byte, error)
}

// New is a site of this list whose files are held by their names as they are
// kept, such as lab/index.html or, packed, lab/index.html.br; those that are
// not held another site has, which may be nil.
func New(list List, held map[string][]byte, other *Site) *Site {
	return open(list, func(name string) ([]byte, error) {
		if data, ok := held[name]; ok {
			return data, nil
		}
		if other == nil {
			return nil, fmt.Errorf("%s: %w", name, fs.ErrNotExist)
		}
		return other.read(name)
	})
}

func open(list List, read func(name string) ([]byte, error)) *Site {
	s := &Site{List: list, read: read, paths: map[string]*File{}}
	for i := range s.List.Files {
		s.paths[s.List.Files[i].Path] = &s.List.Files[i]
	}
	return s
}

// find gives the file of a path, the site's own before one of an earlier
// release; nil if there is none.
func (s *Site) find(path string) *File {
	if file := s.paths[path]; file != nil {
		return file
	}
	return earlierByPath()[path]
}

// Embedded is the site in this binary, or ErrEmpty.
func Embedded() (*Site, error) {
	root, err := fs.Sub(dist, "dist")
	if err != nil {
		return nil, err
	}
	return Open(root)
}

// Open reads a site from a folder that holds its list and, under files/, its
// files; ErrEmpty if there is no list.
func Open(root fs.FS) (*Site, error) {
	text, err := fs.ReadFile(root, ListName)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrEmpty
	}
	if err != nil {
		return nil, err
	}
	var list List
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, fmt.Errorf("%s: %w", ListName, err)
	}
	files, err := fs.Sub(root, "files")
	if err != nil {
		return nil, err
	}
	s := open(list, func(name string) ([]byte, error) { return fs.ReadFile(files, name) })
	s.kit = func() ([]byte, error) { return fs.ReadFile(root, KitName) }
	return s, nil
}

// File describes the file of a path, if it is the site's own.
func (s *Site) File(path string) (File, bool) {
	if file := s.paths[path]; file != nil {
		return *file, true
	}
	return File{}, false
}

// Has reports whether the site or an earlier release has a file.
func (s *Site) Has(path string) bool { return s.find(path) != nil }

// Kit is what the site was made with but for its course, as JSON; package
// server/site/build reads it.
func (s *Site) Kit() ([]byte, error) {
	if s.kit == nil {
		return nil, errors.New("the site's build kit is unavailable, because the site was not opened from a directory")
	}
	packed, err := s.kit()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is missing from the site directory; run `make build`", KitName)
	}
	if err != nil {
		return nil, err
	}
	return unpack(packed, 0)
}

// Read gives a file whole and uncompressed.
func (s *Site) Read(path string) ([]byte, error) {
	file := s.find(path)
	if file == nil {
		return nil, fmt.Errorf("the site has no %s: %w", path, fs.ErrNotExist)
	}
	if file.source != nil {
		return file.source.in("")
	}
	if !file.Packed {
		return s.read(path[1:])
	}
	packed, err := s.Packed(path, "gzip")
	if err != nil {
		return nil, err
	}
	return unpack(packed, file.Bytes)
}

// unpack undoes gzip; size is how much will come of it, as far as is known.
func unpack(packed []byte, size int64) ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	text := bytes.NewBuffer(make([]byte, 0, size))
	_, err = io.Copy(text, r)
	return text.Bytes(), err
}

// LabWasm is the lab that this site's pages run.
func (s *Site) LabWasm() ([]byte, error) { return s.Read(s.List.Lab.Path) }

// Packed gives a packed file in an encoding: gzip or br.
func (s *Site) Packed(path, encoding string) ([]byte, error) {
	if file := s.find(path); file != nil && file.source != nil {
		return file.source.in(encoding)
	}
	return s.read(path[1:] + suffixes[encoding])
}

// PackedBytes is the size of a packed file in an encoding: gzip or br.
func (s *Site) PackedBytes(path, encoding string) (int64, error) {
	packed, err := s.Packed(path, encoding)
	return int64(len(packed)), err
}
