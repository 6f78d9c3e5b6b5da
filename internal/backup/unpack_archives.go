package backup

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"compress/zlib"
	"errors"
	"io"

	"github.com/klauspost/compress/zstd"
)

const tarBlock = 512

func (s *search) tar(in *bufio.Reader, parent ArchiveEntry, depth int) error {
	for r := tar.NewReader(in); ; {
		h, err := r.Next()
		switch {
		case err == io.EOF && anotherTar(in):
			r = tar.NewReader(in)
			continue
		case err == io.EOF:
			_, err = io.Copy(io.Discard, in) // up to the checksum of the layer around this one
			return err
		case err != nil && err != tar.ErrInsecurePath:
			return err
		}
		if err := s.countEntry(); err != nil {
			return err
		}
		if h.Size > 0 || h.Typeflag == tar.TypeReg {
			s.entry(func() (io.Reader, error) { return r, nil }, parent, h.Name, h.Size, h.ModTime.UTC(), depth)
		}
	}
}

// anotherTar skips the padding at the end of a tar file, and reports whether a second one was appended to it.
func anotherTar(in *bufio.Reader) bool {
	for zeros := make([]byte, tarBlock); ; _, _ = in.Discard(tarBlock) {
		if block, _ := in.Peek(tarBlock); !bytes.Equal(block, zeros) {
			return isTar(block)
		}
	}
}

// maxZipDirectory bounds the memory of zip.NewReader, which needs about six times the directory's size.
const maxZipDirectory = 16 << 20

func (s *search) zip() error {
	s.src.stopAt = s.src.read + maxZipDirectory
	r, err := zip.NewReader(s.src, s.src.size)
	s.src.stopAt = 0
	if err != nil && err != zip.ErrInsecurePath {
		return refuse(Damaged, "the zip file is truncated or damaged: the directory at its end cannot be read")
	}
	for _, f := range r.File {
		if err := s.countEntry(); err != nil {
			return err
		}
		if f.UncompressedSize64 > 0 || f.Mode().IsRegular() {
			size := int64(min(f.UncompressedSize64, 1<<53)) // the largest integer that is exact in JavaScript
			s.entry(func() (io.Reader, error) { return openZipped(f) }, ArchiveEntry{}, f.Name, size, f.Modified, 0)
		}
	}
	return nil
}

var errEncrypted = errors.New("encrypted")

func openZipped(f *zip.File) (io.Reader, error) {
	if f.Flags&1 != 0 {
		return nil, errEncrypted
	}
	return f.Open() // which holds no resource
}

// explain turns an error of the archive packages into plain words.
func explain(err error, e ArchiveEntry) *ExtractError {
	var refused *ExtractError
	var corrupt flate.CorruptInputError
	switch {
	case errors.As(err, &refused):
		return refused
	case err == errEncrypted:
		return refuse(Unsupported, "%s is encrypted with a zip password; unpack it first with `unzip` or `7z x`", e.subject())
	case err == zip.ErrAlgorithm:
		return refuse(Unsupported, "%s has a zip compression method other than Deflate; unpack it first with `7z x`", e.subject())
	case err == errWindow: // which the decoder also reports for a block that exceeds its window
		return refuse(Unsupported, "%s has a zstd window that needs too much memory, or is damaged; "+
			"unpack it first with `zstd -d --long=31`", e.subject())
	case err == zstd.ErrUnknownDictionary:
		return refuse(Unsupported, "%s is compressed with a zstd dictionary; unpack it first with `zstd -d -D`", e.subject())
	case err == errNotSearched:
		return refuse(TooLarge, "%s was not searched to its end, because the archive is too large", e.subject())
	}
	subject := "the archive"
	if e.Name != "" {
		subject = e.subject()
	}
	switch {
	case err == io.ErrUnexpectedEOF || err == io.EOF:
		return refuse(Damaged, "%s is truncated: it ends in the middle of its data", subject)
	case err == gzip.ErrChecksum || err == zip.ErrChecksum:
		return refuse(Damaged, "%s is damaged: its data does not match its CRC", subject)
	case err == zlib.ErrChecksum || err == zstd.ErrCRCMismatch:
		return refuse(Damaged, "%s is damaged: its data does not match its checksum", subject)
	case errors.As(err, &corrupt) || err == errInvalidData:
		return refuse(Damaged, "%s is damaged: its compressed data is invalid", subject)
	}
	return refuse(Damaged, "%s is damaged: it has an invalid header", subject)
}
