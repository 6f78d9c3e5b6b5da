package site

import (
	"bytes"
	"fmt"
	"sync"

	"github.com/klauspost/compress/gzip"

	"quorumlab/server/released"
	"quorumlab/server/site/headers"
)

// ExercisePrefix begins the address of every exercise of an earlier release:
// its SHA-256 in hex and ".json" follow.
const ExercisePrefix = headers.AssetPrefix + "exercise/"

// EarlierLab is the lab of an earlier release, as pages are told of it.
type EarlierLab struct {
	Lab
	Made  string // a date such as 2026-12-17
	Epoch string // the wall clock of its worlds that name none

	Version string // of the release, such as 20261217.1203
}

// EarlierLabs are the labs of earlier releases, the newest first, each at the
// address that it had when it was new.
func EarlierLabs() []EarlierLab {
	var labs []EarlierLab
	for _, r := range released.Labs() {
		labs = append(labs, EarlierLab{Lab{labPath(r), r.Lab.SHA256, r.Lab.Bytes}, r.Made, r.Host.Epoch, r.Version})
	}
	return labs
}

func labPath(r *released.Release) string {
	return fmt.Sprintf("%slab-%.10s.wasm", headers.AssetPrefix, r.Lab.SHA256)
}

// Earlier are files of earlier releases, which a site serves beside its own:
// labs and exercises that only recordings ask for. They lie in this binary
// once, in package released, and are no part of a site's list.
var Earlier = sync.OnceValue(func() []*File {
	var files []*File
	for _, r := range released.Labs() {
		files = append(files, &File{
			Path: labPath(r), Type: "application/wasm", SHA256: r.Lab.SHA256, Bytes: r.Lab.Bytes, Packed: true, source: &earlierLab{release: r},
		})
	}
	seen := map[string]bool{}
	for _, r := range released.All() {
		for _, e := range r.Exercises() {
			if !seen[e.SHA256] {
				seen[e.SHA256] = true
				files = append(files, &File{
					Path: ExercisePrefix + e.SHA256 + ".json", Type: "application/json", SHA256: e.SHA256, Bytes: int64(len(e.JSON)), source: plain(e.JSON),
				})
			}
		}
	}
	return files
})

var earlierByPath = sync.OnceValue(func() map[string]*File {
	paths := map[string]*File{}
	for _, f := range Earlier() {
		paths[f.Path] = f
	}
	return paths
})

// source is where the bytes of a file lie that its site does not keep.
type source interface {
	// in gives them in an encoding: br, gzip, or none.
	in(encoding string) ([]byte, error)
}

type plain []byte

func (p plain) in(string) ([]byte, error) { return p, nil }

// earlierLab is kept after brotli only. Who cannot read that gets gzip, made
// when the first one asks.
type earlierLab struct {
	release *released.Release
	once    sync.Once
	gz      []byte
	err     error
}

func (l *earlierLab) in(encoding string) ([]byte, error) {
	switch encoding {
	case "br":
		return l.release.Brotli()
	case "gzip":
		l.once.Do(func() { l.gz, l.err = l.zip() })
		return l.gz, l.err
	}
	return l.release.Wasm()
}

func (l *earlierLab) zip() ([]byte, error) {
	wasm, err := l.release.Wasm()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, 6) // fails only for an unknown level
	if _, err := w.Write(wasm); err != nil {
		return nil, err
	}
	err = w.Close()
	return out.Bytes(), err
}

// In gives a file of Earlier in an encoding: br, gzip, or none.
func (f *File) In(encoding string) ([]byte, error) { return f.source.in(encoding) }
