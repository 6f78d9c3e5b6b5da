package backup

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"compress/lzw"
	"compress/zlib"
	"errors"
	"io"

	"github.com/klauspost/compress/zstd"
)

// decompress searches what a layer of compression contains.
func (s *search) decompress(f format, in *bufio.Reader, e ArchiveEntry, depth int) error {
	var r io.Reader
	var err error
	switch f {
	case gzipFormat:
		r, err = newMembers(in)
	case zlibFormat:
		r, err = zlib.NewReader(in)
		r = draining{r, in}
	case lzwFormat:
		r = draining{newLZW(in), in}
	case zstdFormat:
		r, err = s.newZstd(in)
		s.zstdDepth++
		defer func() { s.zstdDepth-- }()
	}
	if err != nil {
		return err
	}
	return s.stream(r, e, depth+1)
}

// draining reads in to its end after r has ended, because the layer around this one may have a checksum.
type draining struct{ r, in io.Reader }

func (d draining) Read(p []byte) (int, error) {
	n, err := d.r.Read(p)
	if err == io.EOF {
		if _, err := io.Copy(io.Discard, d.in); err != nil {
			return n, err
		}
	}
	return n, err
}

// members reads concatenated gzip members. Like gzip(1) and unlike gzip.Reader, it ignores padding or text after them.
type members struct {
	z  *gzip.Reader
	in *bufio.Reader
}

func newMembers(in *bufio.Reader) (io.Reader, error) {
	z, err := gzip.NewReader(in)
	if err != nil {
		return nil, err
	}
	z.Multistream(false)
	return draining{&members{z: z, in: in}, in}, nil
}

func (m *members) Read(p []byte) (int, error) {
	for {
		n, err := m.z.Read(p)
		if err != io.EOF {
			return n, err
		}
		if n > 0 {
			return n, nil // z repeats io.EOF
		}
		if next, _ := m.in.Peek(len(gzipMagic)); string(next) != gzipMagic {
			return 0, io.EOF
		}
		if err := m.z.Reset(m.in); err != nil {
			return 0, err
		}
		m.z.Multistream(false)
	}
}

var (
	errInvalidData = errors.New("invalid compressed data")
	errWindow      = errors.New("zstd window too large")
)

// classified reads from a decoder whose errors have no type, so that explain can tell them from those of a header.
type classified struct{ r io.Reader }

func (c classified) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	switch {
	case err == nil || err == io.EOF || err == io.ErrUnexpectedEOF || err == zstd.ErrCRCMismatch:
		return n, err
	case err == zstd.ErrWindowSizeExceeded || err == zstd.ErrDecoderSizeExceeded:
		return n, errWindow
	case err == zstd.ErrUnknownDictionary:
		return n, err
	}
	return n, errInvalidData
}

// newLZW has the settings of Gardener's etcd-backup-restore (pkg/compressor). The stream has no header and no checksum.
// It is not the format of compress(1), although both name their files *.Z.
func newLZW(in io.Reader) io.Reader { return classified{lzw.NewReader(in, lzw.LSB, 8)} }

// A zstd decoder needs twice the memory of a frame's window.
const (
	maxWindow       = 128 << 20 // as in zstd(1). `--long` and `--ultra -22` use it
	maxNestedWindow = 8 << 20   // for zstd within zstd. Levels up to 19 use no more
)

// newZstd reuses a decoder for each level of nesting, so that many entries cannot each allocate a window. With a
// concurrency of 1, a decoder starts no goroutine and need not be closed.
func (s *search) newZstd(in io.Reader) (io.Reader, error) {
	if s.zstdDepth == len(s.decoders) {
		window := s.window
		if s.zstdDepth > 0 {
			window = min(window, maxNestedWindow)
		}
		// The low-memory mode would move the whole window after every megabyte.
		decoder, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(false),
			zstd.WithDecoderMaxWindow(window), zstd.WithDecoderMaxMemory(window))
		if err != nil {
			return nil, err
		}
		s.decoders = append(s.decoders, decoder)
	}
	decoder := s.decoders[s.zstdDepth]
	return classified{decoder}, decoder.Reset(in)
}

// isZlib accepts the headers that no text starts with. For any other valid header, the content decides.
func isZlib(head []byte) bool {
	if hasAt(head, 0, "\x78\x01") || hasAt(head, 0, "\x78\x9c") || hasAt(head, 0, "\x78\xda") {
		return true
	}
	z, err := zlib.NewReader(bytes.NewReader(head))
	return err == nil && startsBackup(z)
}

func isLZW(head []byte) bool { return startsBackup(newLZW(bytes.NewReader(head))) }

// startsBackup reports whether a trial decompression yields a database or a tar file.
func startsBackup(r io.Reader) bool {
	block := make([]byte, tarBlock)
	n, _ := io.ReadFull(r, block) // a later read repeats the error
	return hasAt(block[:n], boltMagicAt, boltMagic) || isTar(block[:n])
}
