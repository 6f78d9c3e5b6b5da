package build

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"mime"
	"path"
	"slices"
	"strings"

	"quorumlab/server/site"
	"quorumlab/server/site/headers"
)

// file is one file of a site.
type file struct {
	site.File
	data   []byte
	br, gz []byte // nil if compressing does not pay

	// from is a site that has the file already, compressed as it should be;
	// then nothing of it needs to be here.
	from *site.Site
}

// plain gives the file's bytes.
func (f *file) plain() ([]byte, error) {
	if f.data == nil && f.from != nil {
		return f.from.Read(f.Path)
	}
	return f.data, nil
}

// packed gives the file in an encoding, br or gzip.
func (f *file) packed(encoding string) ([]byte, error) {
	switch {
	case f.from != nil:
		return f.from.Packed(f.Path, encoding)
	case encoding == "br":
		return f.br, nil
	}
	return f.gz, nil
}

// files are those of a site by their path from the root, with its slash.
type files map[string]*file

// add puts a file into the site.
func (fs files) add(name string, data []byte) *file {
	sum := sha256.Sum256(data)
	f := &file{
		File: site.File{Path: name, Type: mediaType(name), SHA256: hex.EncodeToString(sum[:]), Bytes: int64(len(data))},
		data: data,
	}
	fs[name] = f
	return f
}

// addHashed puts a file under /assets/, its name holding its hash.
func (fs files) addHashed(name string, data []byte) *file {
	sum := sha256.Sum256(data)
	ext := path.Ext(name)
	return fs.add(fmt.Sprintf("%s%s-%s%s", headers.AssetPrefix, strings.TrimSuffix(name, ext), hex.EncodeToString(sum[:5]), ext), data)
}

// clone gives files that can be added to and compressed without changing these.
func (fs files) clone() files {
	all := files{}
	for name, f := range fs {
		same := *f
		all[name] = &same
	}
	return all
}

func (fs files) sorted() []*file {
	return slices.SortedFunc(maps.Values(fs), func(a, b *file) int { return cmp.Compare(a.Path, b.Path) })
}

// mediaTypes are told by us and not by the machine, whose own list may differ.
var mediaTypes = map[string]string{
	".bin":         "application/octet-stream",
	".css":         "text/css; charset=utf-8",
	".html":        "text/html; charset=utf-8",
	".ico":         "image/x-icon",
	".js":          "text/javascript; charset=utf-8",
	".json":        "application/json",
	".map":         "application/json",
	".md":          "text/markdown; charset=utf-8",
	".png":         "image/png",
	".sh":          "application/x-sh",
	".sha256":      "text/plain; charset=utf-8",
	".svg":         "image/svg+xml",
	".txt":         "text/plain; charset=utf-8",
	".wasm":        "application/wasm",
	".webmanifest": "application/manifest+json",
	".woff2":       "font/woff2",
	".xml":         "application/xml; charset=utf-8",
	".yml":         "application/yaml",
}

func mediaType(name string) string {
	if kind, ok := mediaTypes[path.Ext(name)]; ok {
		return kind
	}
	return cmp.Or(mime.TypeByExtension(path.Ext(name)), "application/octet-stream")
}
