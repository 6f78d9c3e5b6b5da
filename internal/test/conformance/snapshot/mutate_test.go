package snapshot

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"compress/lzw"
	"compress/zlib"
	"crypto/sha256"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/klauspost/compress/zstd"
	"go.etcd.io/bbolt"
)

// mutation is one way in which a backup goes wrong.
type mutation struct {
	name string
	// atSource means that the member's own database changes, so the snapshot gets a matching checksum.
	atSource bool
	apply    func(t *testing.T, snapshot []byte, random *rand.Rand) []byte
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func withoutSum(snapshot []byte) []byte { return bytes.Clone(snapshot[:len(snapshot)-sha256.Size]) }

func flipBit(b []byte, random *rand.Rand) []byte {
	if b = bytes.Clone(b); len(b) > 0 {
		b[random.IntN(len(b))] ^= 1 << random.IntN(8)
	}
	return b
}

func pad(b []byte, random *rand.Rand) []byte {
	block := pick(random, 512, 4096, 10240, 64<<10)
	return slices.Concat(b, make([]byte, block-len(b)%block))
}

func inTransit(name string, change func(b []byte, random *rand.Rand) []byte) mutation {
	return mutation{name, false, func(_ *testing.T, b []byte, random *rand.Rand) []byte { return change(b, random) }}
}

// inBucket changes a bucket through bbolt, so that every page stays valid. keys is empty only if the bucket is.
func inBucket(name string, change func(b *bbolt.Bucket, name []byte, keys [][]byte, random *rand.Rand) error) mutation {
	return mutation{name, true, func(t *testing.T, snapshot []byte, random *rand.Rand) []byte {
		file := filepath.Join(t.TempDir(), "db")
		ok(0, os.WriteFile(file, withoutSum(snapshot), 0o600))
		db := ok(bbolt.Open(file, 0o600, &bbolt.Options{NoSync: true, NoFreelistSync: true}))
		defer db.Close()
		bucket := []byte(pick(random, "alarm", "auth", "authRoles", "authUsers", "cluster", "key", "key", "lease",
			"members", "members_removed", "meta", "meta"))
		t.Logf("bucket %s", bucket)
		ok(0, db.Update(func(tx *bbolt.Tx) error {
			var keys [][]byte
			ok(0, tx.Bucket(bucket).ForEach(func(key, _ []byte) error {
				keys = append(keys, bytes.Clone(key))
				return nil
			}))
			return change(tx.Bucket(bucket), bucket, keys, random)
		}))
		var out bytes.Buffer
		ok(0, db.View(func(tx *bbolt.Tx) error { return tx.Copy(&out) }))
		return withSum(out.Bytes())
	}}
}

func inRecord(name string, change func(b *bbolt.Bucket, key, value []byte, random *rand.Rand) error) mutation {
	return inBucket(name, func(b *bbolt.Bucket, _ []byte, keys [][]byte, random *rand.Rand) error {
		if len(keys) == 0 {
			return b.Put([]byte("stray"), []byte("record"))
		}
		key := pick(random, keys...)
		return change(b, key, bytes.Clone(b.Get(key)), random)
	})
}

var mutations = []mutation{
	inTransit("none", func(b []byte, _ *rand.Rand) []byte { return b }),
	inTransit("flipped bit", flipBit),
	inTransit("truncated", func(b []byte, random *rand.Rand) []byte {
		return b[:pick(random, random.IntN(len(b)), random.IntN(len(b))&^4095, len(b)-1-random.IntN(32), len(b)-32)]
	}),
	inTransit("padded", func(b []byte, random *rand.Rand) []byte {
		return pad(pick(random, b, flipBit(b, random), b[:random.IntN(len(b))]), random)
	}),
	inTransit("text mode or added output", func(b []byte, random *rand.Rand) []byte {
		text := []byte("Snapshot saved at backup.db\n")
		return pick(random, slices.Concat(text, b), slices.Concat(b, text), slices.Concat(b, b),
			bytes.ReplaceAll(b, []byte("\n"), []byte("\r\n")))
	}),
	{"page", true, func(_ *testing.T, b []byte, random *rand.Rand) []byte { return damage(b, random) }},
	{"page, with a freelist", true, func(t *testing.T, b []byte, random *rand.Rand) []byte {
		return damage(withFreelist(t, b), random)
	}},
	{"freelist", true, func(t *testing.T, b []byte, random *rand.Rand) []byte {
		b = withoutSum(withFreelist(t, b))
		list := b[le.Uint64(b[48:])*4096:]
		copy(list, flipBit(list[:16+8*int(le.Uint16(list[10:]))], random))
		return withSum(b)
	}},
	{"meta page", true, func(_ *testing.T, b []byte, random *rand.Rand) []byte {
		b = withoutSum(b)
		meta := b[random.IntN(2)*4096:][:80]
		copy(meta, flipBit(meta, random))
		if random.IntN(3) > 0 {
			sealMeta(meta)
		}
		return withSum(b)
	}},
	inBucket("missing bucket", func(b *bbolt.Bucket, name []byte, _ [][]byte, _ *rand.Rand) error {
		return b.Tx().DeleteBucket(name)
	}),
	inBucket("missing records", func(b *bbolt.Bucket, _ []byte, keys [][]byte, random *rand.Rand) error {
		from := random.IntN(len(keys) + 1)
		for _, key := range pick(random, keys, keys[from:], keys[:from], keys[from:min(len(keys), from+20)]) {
			ok(0, b.Delete(key))
		}
		return nil
	}),
	inRecord("missing record", func(b *bbolt.Bucket, key, _ []byte, _ *rand.Rand) error { return b.Delete(key) }),
	inRecord("changed record", func(b *bbolt.Bucket, key, value []byte, random *rand.Rand) error {
		return b.Put(key, flipBit(value, random))
	}),
	inRecord("replaced record", func(b *bbolt.Bucket, key, value []byte, random *rand.Rand) error {
		return b.Put(key, pick(random, nil, value[:random.IntN(len(value)+1)], make([]byte, len(value)),
			bytes.Repeat([]byte{0xff}, len(value))))
	}),
	inRecord("renamed record", func(b *bbolt.Bucket, key, value []byte, random *rand.Rand) error {
		ok(0, b.Delete(key))
		return b.Put(flipBit(key, random), value)
	}),
}

// packing writes a file as a backup job would, and reads it as its restore would, without backup.Extract.
type packing struct {
	name   string
	writer func(w io.Writer, size int) io.WriteCloser
	reader func(packed *bytes.Reader) (io.Reader, error)
}

// entryWriter closes the archive around an entry.
type entryWriter struct {
	io.Writer
	io.Closer
}

var packings = []packing{
	{"plain", func(w io.Writer, _ int) io.WriteCloser { return entryWriter{w, io.NopCloser(nil)} },
		func(r *bytes.Reader) (io.Reader, error) { return r, nil }},
	{"gzip", func(w io.Writer, _ int) io.WriteCloser { return gzip.NewWriter(w) },
		func(r *bytes.Reader) (io.Reader, error) { return gzip.NewReader(r) }},
	{"zlib", func(w io.Writer, _ int) io.WriteCloser { return zlib.NewWriter(w) },
		func(r *bytes.Reader) (io.Reader, error) { return zlib.NewReader(r) }},
	{"lzw", func(w io.Writer, _ int) io.WriteCloser { return lzw.NewWriter(w, lzw.LSB, 8) },
		func(r *bytes.Reader) (io.Reader, error) { return lzw.NewReader(r, lzw.LSB, 8), nil }},
	{"zstd", func(w io.Writer, _ int) io.WriteCloser { return ok(zstd.NewWriter(w)) },
		func(r *bytes.Reader) (io.Reader, error) { return zstd.NewReader(r, zstd.WithDecoderConcurrency(1)) }},
	{"tar", func(w io.Writer, size int) io.WriteCloser {
		archive := tar.NewWriter(w)
		ok(0, archive.WriteHeader(&tar.Header{Name: "backup", Size: int64(size)}))
		return archive
	}, func(r *bytes.Reader) (io.Reader, error) {
		archive := tar.NewReader(r)
		_, err := archive.Next()
		return archive, err
	}},
	{"zip", func(w io.Writer, _ int) io.WriteCloser {
		archive := zip.NewWriter(w)
		return entryWriter{ok(archive.Create("backup")), archive}
	}, func(r *bytes.Reader) (io.Reader, error) {
		archive, err := zip.NewReader(r, r.Size())
		if err != nil || len(archive.File) == 0 {
			return nil, fmt.Errorf("no entry: %v", err)
		}
		return archive.File[0].Open()
	}},
}

func (p packing) pack(file []byte) []byte {
	var out bytes.Buffer
	w := p.writer(&out, len(file))
	ok(w.Write(file))
	ok(0, w.Close())
	return out.Bytes()
}

func (p packing) unpack(packed []byte) ([]byte, error) {
	r, err := p.reader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}
