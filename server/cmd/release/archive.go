package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// entry is a file of an archive or of an image's layer.
type entry struct {
	name  string // a folder's ends with a slash
	data  []byte
	mode  fs.FileMode
	owner int
}

// archive writes the program with the notices: a zip for Windows, elsewhere tar.gz.
func (r *release) archive(t target, program []byte) error {
	folder := fmt.Sprintf("%s-%s-%s/", name, r.version, t)
	entries := []entry{
		{name: folder + t.program(), data: program, mode: 0o755},
		{name: folder + "NOTICES.txt", data: r.notices, mode: 0o644},
	}
	if t.os == "windows" {
		return write(r.file("-"+t.String()+".zip"), func() ([]byte, error) { return zipped(entries, r.made) })
	}
	return write(r.file("-"+t.String()+".tar.gz"), func() ([]byte, error) {
		plain, err := tarred(entries, r.made)
		if err != nil {
			return nil, err
		}
		var out bytes.Buffer
		w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is one
		_, err = w.Write(plain)
		err = firstOf(err, w.Close())
		return out.Bytes(), err
	})
}

func tarred(entries []entry, made time.Time) ([]byte, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, e := range entries {
		header := &tar.Header{Name: e.name, Mode: int64(e.mode), Size: int64(len(e.data)), ModTime: made, Uid: e.owner, Gid: e.owner, Typeflag: tar.TypeReg}
		if strings.HasSuffix(e.name, "/") {
			header.Typeflag = tar.TypeDir
		}
		if err := w.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := w.Write(e.data); err != nil {
			return nil, err
		}
	}
	err := w.Close() // writes the end of the archive
	return out.Bytes(), err
}

func zipped(entries []entry, made time.Time) ([]byte, error) {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, e := range entries {
		header := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: made}
		header.SetMode(e.mode)
		to, err := w.CreateHeader(header)
		if err != nil {
			return nil, err
		}
		if _, err := to.Write(e.data); err != nil {
			return nil, err
		}
	}
	err := w.Close() // writes the end of the archive
	return out.Bytes(), err
}

func write(file string, make func() ([]byte, error)) error {
	data, err := make()
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(file), err)
	}
	return os.WriteFile(file, data, 0o666)
}

func firstOf(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// sum writes SHA256SUMS, which `sha256sum --check` reads.
func (r *release) sum() error {
	files, err := filepath.Glob(filepath.Join(r.out, name+"*"+r.version+"*"))
	if err != nil {
		return err
	}
	var all strings.Builder
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		fmt.Fprintf(&all, "%x  %s\n", sha256.Sum256(data), path.Base(filepath.ToSlash(file)))
	}
	return os.WriteFile(filepath.Join(r.out, "SHA256SUMS"), []byte(all.String()), 0o666)
}
