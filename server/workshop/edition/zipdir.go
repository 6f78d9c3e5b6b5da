package edition

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"quorumlab/internal/readable"
)

const (
	maxPathBytes = 1024
	maxLinks     = 8       // that one path may pass through
	maxOpenBytes = 1 << 20 // of any file; the ZIP reader enforces the size that an entry declares
)

// cleanName returns an entry's path in UTF-8, with slashes. Windows writes backslashes and names in code page 437, and
// macOS separates a letter from its accent.
func cleanName(name string) string {
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // every byte is a character
	}
	name = norm.NFC.String(strings.ReplaceAll(name, `\`, "/"))
	return path.Clean("/" + name)[1:]
}

// zipDir is a directory of an archive whose names are clean. It behaves like the extracted directory, except that
// symbolic links cannot leave the archive. Unlike [fs.Sub], it does not read a directory such as "Tasks [1]" as a
// pattern in Glob.
type zipDir struct {
	archive *zip.Reader
	links   map[string]*zip.File // by path
	dir     string
}

func (z zipDir) Open(name string) (fs.File, error) {
	info, err := z.Stat(name)
	if err != nil {
		return nil, err
	}
	if info.Size() > maxOpenBytes {
		return nil, fmt.Errorf("the file is larger than %s", readable.Bytes(maxOpenBytes))
	}
	target, _ := z.resolve(name) // Stat has succeeded
	return z.archive.Open(target)
}

func (z zipDir) Stat(name string) (fs.FileInfo, error) {
	target, err := z.resolve(name)
	if err != nil {
		return nil, err
	}
	info, err := fs.Stat(z.archive, target)
	if errors.Is(err, zip.ErrAlgorithm) {
		return nil, errors.New("the compression method is not supported; compress the directory again with Deflate")
	}
	return info, err
}

func (z zipDir) Lstat(name string) (fs.FileInfo, error) {
	parent, err := z.resolve(path.Dir(name))
	if err != nil {
		return nil, err
	}
	if link := z.links[path.Join(parent, norm.NFC.String(path.Base(name)))]; link != nil {
		return link.FileInfo(), nil
	}
	return z.Stat(name)
}

func (z zipDir) ReadLink(name string) (string, error) {
	link := z.links[path.Join(z.dir, norm.NFC.String(name))]
	if link == nil {
		return "", fs.ErrInvalid
	}
	return readLink(link)
}

func readLink(link *zip.File) (string, error) {
	file, err := link.Open()
	if err != nil {
		return "", err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, maxPathBytes))
	return string(text), err
}

// resolve returns the path in the archive that a name leads to.
func (z zipDir) resolve(name string) (string, error) {
	if !fs.ValidPath(name) {
		return "", fs.ErrInvalid
	}
	name = path.Join(z.dir, norm.NFC.String(name))
	for range maxLinks {
		link := name
		for link != "." && z.links[link] == nil {
			link = path.Dir(link)
		}
		if link == "." {
			return name, nil
		}
		target, err := z.target(link)
		if err != nil {
			return "", err
		}
		name = path.Join(target, strings.TrimPrefix(name, link))
	}
	return "", errors.New("too many levels of symbolic links")
}

func (z zipDir) target(link string) (string, error) {
	text, err := readLink(z.links[link])
	if err != nil {
		return "", err
	}
	target := path.Join(path.Dir(link), norm.NFC.String(text))
	if _, err := fs.Stat(z.archive, target); err != nil || path.IsAbs(text) {
		return "", fmt.Errorf("the symbolic link to %s leads out of the archive; copy the file instead", readable.Text(text))
	}
	return target, nil
}
