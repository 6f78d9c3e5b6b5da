package build

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"math/bits"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"

	"github.com/andybalholm/brotli"

	"quorumlab/server/site"
)

// smallest is the size in bytes below which compressing is not worth a name.
const smallest = 512

// A Packer gives a file's bytes after brotli and after gzip. It must be safe
// for concurrent use.
type Packer func(f site.File, data []byte) (br, gz []byte, err error)

// compress makes the .br and .gz of every file that gains by them; what the
// kit's own site has is taken from there.
func (b *builder) compress() error {
	work := make(chan *file)
	errs := make(chan error, len(b.files))
	var wg sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			for f := range work {
				if err := b.compressFile(f); err != nil {
					errs <- err
				}
			}
		})
	}
	for _, f := range b.files.sorted() {
		work <- f
	}
	close(work)
	wg.Wait()
	close(errs)
	return <-errs
}

// Travels says how many bytes of a lab pass through the network: scripts cannot
// see it, since they are given what was unpacked.
type Travels struct {
	Brotli int64 `json:"br"`
	Gzip   int64 `json:"gzip"`
}

// packLab compresses lab.wasm before the pages are made, which tell its size.
func (b *builder) packLab() error {
	f := b.files[b.Kit.Lab.Path]
	b.travels = Travels{b.Kit.Lab.Bytes, b.Kit.Lab.Bytes}
	if f == nil {
		return nil
	}
	if err := b.compressFile(f); err != nil || !f.Packed {
		return err
	}
	for encoding, size := range map[string]*int64{"br": &b.travels.Brotli, "gzip": &b.travels.Gzip} {
		packed, err := f.packed(encoding)
		if err != nil {
			return err
		}
		*size = int64(len(packed))
	}
	return nil
}

func (b *builder) compressFile(f *file) error {
	if b.taken(f) || f.Packed || b.Pack == nil || len(f.data) < smallest || !compressible(f.Type) {
		return nil
	}
	br, gz, err := b.Pack(f.File, f.data)
	if err != nil {
		return err
	}
	if len(gz) < len(f.data) && len(br) < len(f.data) {
		f.br, f.gz, f.Packed = br, gz, true
	}
	return nil
}

// taken says whether the kit's own site has a file, and takes it from there.
func (b *builder) taken(f *file) bool {
	if f.from != nil || b.Kit.from == nil {
		return f.from != nil
	}
	same, ok := b.Kit.from.File(f.Path)
	if !ok || same.SHA256 != f.SHA256 {
		return false
	}
	*f = file{File: same, from: b.Kit.from}
	return true
}

func compressible(media string) bool {
	if media == mediaTypes[site.PackSuffix] {
		return false
	}
	return !strings.HasPrefix(media, "image/") && !strings.HasPrefix(media, "font/") || strings.HasPrefix(media, "image/svg")
}

// Best compresses as far as it goes. Level 11 of lab.wasm takes most of a whole
// build's time, so results are kept by hash in a folder.
func Best(cache string, log func(format string, args ...any)) Packer {
	return cachingPacker(cache, 11, gzip.BestCompression, log)
}

// cachingPacker compresses at the given levels, and stores the results by hash in the directory cache.
func cachingPacker(cache string, brotliLevel, gzipLevel int, log func(format string, args ...any)) Packer {
	cached := func(f site.File, data []byte, suffix string, pack func([]byte) ([]byte, error)) ([]byte, error) {
		name := filepath.Join(cache, f.SHA256+suffix)
		if packed, err := os.ReadFile(name); err == nil {
			return packed, nil
		}
		if len(data) > 1<<20 {
			log("compressing %s to %s (the result is cached)", f.Path, suffix)
		}
		packed, err := pack(data)
		if err != nil {
			return nil, err
		}
		return packed, replaceFile(name, packed)
	}
	return func(f site.File, data []byte) (br, gz []byte, err error) {
		if br, err = cached(f, data, ".br", brotliTo(brotliLevel)); err != nil {
			return nil, nil, err
		}
		gz, err = cached(f, data, ".gz", gzipTo(gzipLevel))
		return br, gz, err
	}
}

// Quick is for who waits: a fortieth of the time of Best, an eighth more bytes.
func Quick(_ site.File, data []byte) (br, gz []byte, err error) {
	if br, err = brotliTo(quickLevel)(data); err != nil {
		return nil, nil, err
	}
	gz, err = gzipTo(quickGzipLevel)(data)
	return br, gz, err
}

const (
	quickLevel = 6
	// For the lab, this takes about as long as level 6, and is 2% smaller.
	quickGzipLevel = 7
)

// QuickCached is Quick with its results stored under the directory cache.
func QuickCached(cache string) Packer {
	return cachingPacker(filepath.Join(cache, "quick"), quickLevel, quickGzipLevel, func(string, ...any) {})
}

// Hasty is Best for scripts and style sheets, which have size limits, and for what Best has packed before. It is Quick
// for the rest, such as pages, lab.wasm and the images of its worlds.
func Hasty(cache string, log func(format string, args ...any)) Packer {
	best := Best(cache, log)
	quick := QuickCached(cache)
	return func(f site.File, data []byte) (br, gz []byte, err error) {
		limited := strings.HasSuffix(f.Path, ".js") || strings.HasSuffix(f.Path, ".css")
		if (!limited || len(data) > 1<<18) && !Known(cache, f.SHA256) {
			return quick(f, data)
		}
		return best(f, data)
	}
}

// Known tells whether Best has packed a file of this hash before.
func Known(cache, sha256 string) bool {
	_, err := os.Stat(filepath.Join(cache, sha256+".gz"))
	return err == nil
}

// replaceFile writes a file whole or not at all, also when others write the same one.
func replaceFile(name string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	part, err := os.CreateTemp(filepath.Dir(name), "part-")
	if err != nil {
		return err
	}
	_, err = part.Write(data)
	if err = errors.Join(err, part.Chmod(0o644), part.Close()); err == nil {
		err = os.Rename(part.Name(), name)
	}
	if err != nil {
		os.Remove(part.Name())
	}
	return err
}

// encoder is a brotli or gzip writer.
type encoder interface {
	io.WriteCloser
	Reset(io.Writer)
}

// At quickLevel, creating an encoder takes half as long as compressing a page, so idle ones are reused.
var (
	idleBrotli = sync.Pool{New: func() any {
		return brotli.NewWriterOptions(nil, brotli.WriterOptions{Quality: quickLevel, LGWin: smallWindow})
	}}
	idleGzip = sync.Pool{New: func() any {
		w, _ := gzip.NewWriterLevel(nil, quickGzipLevel) // the level is valid
		return w
	}}
)

// smallWindow is the brotli window of nearly all files, in bits. An encoder allocates and clears its whole window.
const smallWindow = 18

func brotliTo(level int) func(data []byte) ([]byte, error) {
	return func(data []byte) ([]byte, error) {
		window := min(max(bits.Len(uint(len(data))), smallWindow), 24)
		if level == quickLevel && window == smallWindow {
			return encodeWithIdle(&idleBrotli, data)
		}
		return encode(brotli.NewWriterOptions(nil, brotli.WriterOptions{Quality: level, LGWin: window}), data)
	}
}

func gzipTo(level int) func(data []byte) ([]byte, error) {
	return func(data []byte) ([]byte, error) {
		if level == quickGzipLevel {
			return encodeWithIdle(&idleGzip, data)
		}
		w, err := gzip.NewWriterLevel(nil, level)
		if err != nil {
			return nil, err
		}
		return encode(w, data)
	}
}

func encodeWithIdle(idle *sync.Pool, data []byte) ([]byte, error) {
	w := idle.Get().(encoder)
	defer idle.Put(w)
	return encode(w, data)
}

func encode(w encoder, data []byte) ([]byte, error) {
	var out bytes.Buffer
	w.Reset(&out)
	if _, err := w.Write(data); err != nil {
		return nil, err
	}
	err := w.Close()
	return out.Bytes(), err
}
