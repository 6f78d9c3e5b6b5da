package backup

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"compress/lzw"
	"compress/zlib"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/klauspost/compress/zstd"
)

const testLimit, testWork, testWindow = 256 << 10, 4 << 20, 8 << 20

// database returns something that starts like a bbolt file, and has a hole.
func database(fill byte) []byte {
	return slices.Concat(make([]byte, boltMagicAt), []byte(boltMagic), make([]byte, 16364), bytes.Repeat([]byte{fill}, 32))
}

type file struct {
	name string
	data []byte
}

var modified = time.Date(2026, 3, 1, 2, 30, 0, 0, time.UTC)

func gz(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestSpeed)
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

func written(out *bytes.Buffer, w io.WriteCloser, data []byte) []byte {
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

func zlibOf(data []byte, level int) []byte {
	var out bytes.Buffer
	w, _ := zlib.NewWriterLevel(&out, level)
	return written(&out, w, data)
}

func lzwOf(data []byte) []byte {
	var out bytes.Buffer
	return written(&out, lzw.NewWriter(&out, lzw.LSB, 8), data)
}

func zstdOf(data []byte) []byte {
	var out bytes.Buffer
	w, _ := zstd.NewWriter(&out, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest))
	return written(&out, w, data)
}

// zstdWindow stores data in a frame that asks for a window of 1<<bits bytes.
func zstdWindow(bits byte, data []byte) []byte {
	header := len(data)<<3 | 1 // of the last block, which is not compressed
	return slices.Concat([]byte{0x28, 0xb5, 0x2f, 0xfd, 0, (bits - 10) << 3, byte(header), byte(header >> 8), byte(header >> 16)}, data)
}

func tarOf(files ...file) []byte {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	_ = w.WriteHeader(&tar.Header{Name: "./", Typeflag: tar.TypeDir})
	_ = w.WriteHeader(&tar.Header{Name: "latest.db", Typeflag: tar.TypeSymlink, Linkname: "/etc/passwd"})
	for _, f := range files {
		_ = w.WriteHeader(&tar.Header{Name: f.name, Size: int64(len(f.data)), ModTime: modified})
		_, _ = w.Write(f.data)
	}
	_ = w.Close()
	return out.Bytes()
}

func zipOf(files ...file) []byte {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, f := range files {
		entry, _ := w.CreateHeader(&zip.FileHeader{Name: f.name, Method: zip.Deflate, Modified: modified})
		_, _ = entry.Write(f.data)
	}
	_ = w.Close()
	return out.Bytes()
}

// rawZip has one entry, whose header need not be true.
func rawZip(h zip.FileHeader, data []byte) []byte {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	h.Name, h.CompressedSize64 = "b.db", uint64(len(data))
	entry, _ := w.CreateRaw(&h)
	_, _ = entry.Write(data)
	_ = w.Close()
	return out.Bytes()
}

func flipped(b []byte, at int) []byte {
	b = bytes.Clone(b)
	b[(at+len(b))%len(b)] ^= 0xff
	return b
}

func cut(b []byte, n int) []byte { return b[:len(b)-n] }

type example struct {
	name  string
	file  []byte
	entry string
	want  string // "FORMAT ENTRY NOTE" for database('a'), or the start of "KIND: MESSAGE"
}

func examples(t testing.TB) []example {
	a, b := database('a'), database('b')
	one, two := file{"b.db", a}, []file{{"old.db", b}, {"./new.db", a}}
	fixture := func(name string) []byte {
		data, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	noise := make([]byte, 100<<10)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
	large := file{"large.db", slices.Concat(a, make([]byte, testLimit))}
	zeros := gz(make([]byte, 1<<20))
	appleDouble := []byte("\x00\x05\x16\x07\x00\x02\x00\x00Mac OS X        ")
	dataDir := tarOf(file{"pki/ca.crt", []byte("-----BEGIN CERTIFICATE-----")}, file{"member/snap/._db", appleDouble},
		file{"member/snap/db", a}, file{"member/wal/0.wal", make([]byte, 2*testLimit)}, file{"notes", []byte("text")},
		file{".keep", nil})
	skippable := []byte("\x50\x2a\x4d\x18\x04\x00\x00\x00size")
	nested := a
	for range maxDepth + 1 {
		nested = gz(nested)
	}
	return []example{
		{"gzip", gz(a), "", "gzip"},
		{"gzip twice", gz(gz(a)), "", "gzip"},
		{"gzip members", slices.Concat(gz(a[:10]), gz(nil), gz(a[10:])), "", "gzip"},
		{"gzip with padding", slices.Concat(gz(a), make([]byte, 512)), "", "gzip"},
		{"zlib", zlibOf(a, zlib.DefaultCompression), "", "zlib"},
		{"zlib whose header is text", zlibOf(a, 3), "", "zlib"},
		{"lzw", lzwOf(a), "", "lzw"},
		{"zstd", zstdOf(a), "", "zstd"},
		{"zstd(1)", fixture("b.db.zst"), "", "zstd"},
		{"zstd frames, as from pzstd", slices.Concat(skippable, zstdOf(a[:10]), skippable, zstdOf(a[10:])), "", "zstd"},
		{"zstd twice", zstdOf(zstdOf(a)), "", "zstd"},
		{"tar.zst", zstdOf(tarOf(one)), "", "tar.zst b.db"},
		{"tar.lzw", lzwOf(tarOf(one)), "", "tar.lzw b.db"},
		{"Gardener's directory", tarOf(file{"Full.Z", lzwOf(a)}, file{"Incr.zlib", zlibOf([]byte("[]"), 6)}), "", "tar Full.Z \n"},
		{"text that starts like zlib", tarOf(one, file{"formula", []byte("x^2 + y^2 = 1")}), "", "tar b.db \n"},
		{"zstd after a damaged one", tarOf(file{"c", zstdOf(b)[:20]}, file{"d", zstdOf(a)}), "d", "tar d"},
		{"tar", tarOf(one), "", "tar b.db"},
		{"data directory", gz(dataDir), "", "tar.gz member/snap/db \n"},
		{"gzip in tar", tarOf(file{"b.db.gz", gz(a)}), "", "tar b.db.gz"},
		{"tar.gz in zip", zipOf(file{"b.tgz", gz(tarOf(one))}), "", "zip b.tgz/b.db"},
		{"Finder's zip", zipOf(file{"d/", nil}, one, file{"__MACOSX/._b.db", appleDouble}), "", "zip b.db \n"},
		{"GNU sparse", fixture("sparse-gnu.tar.gz"), "", "tar.gz b.db"},
		{"PAX sparse", fixture("sparse-pax.tar.gz"), "", "tar.gz b.db"},
		{"V7 tar", fixture("v7.tar.gz"), "", "tar.gz b.db"},
		{"ZIP64", fixture("zip64.zip"), "", "zip b.db"},
		{"hostile name", tarOf(file{"../../\x1b[2J\n", a}), "", `tar ../../\x1b[2J\n`},
		{"unread sibling", tarOf(file{"c.xz", []byte("\xfd7zXZ\x00")}, one), "", "tar b.db the entry c.xz is compressed with xz"},
		{"empty sibling", tarOf(one, file{"monday", nil}), "", "tar b.db the entry monday is empty\n"},
		{"failed backups", zipOf(file{"c.db", nil}, file{"d.gz", gz(nil)}, file{"e.db.gz", gz(noise)}, one), "",
			"zip b.db the entry c.db is empty; the entry d.gz is empty; the entry e.db.gz is not an etcd snapshot\n"},
		{"many failed backups", tarOf(append(slices.Repeat([]file{{"c", nil}}, 7), one)...), "",
			"tar b.db " + strings.Repeat("the entry c is empty; ", 5) + "and 2 more\n"},
		{"empty choice", tarOf(one, file{"c.db", nil}), "c.db", "no-snapshot: the entry c.db is empty"},

		{"several", gz(tarOf(two...)), "", "choose: it contains 2 snapshots"},
		{"appended tar", slices.Concat(gz(tarOf(two[0])), gz(tarOf(two[1]))), "", "choose: it contains 2 snapshots"},
		{"chosen", zipOf(two...), "./new.db", "zip new.db"},
		{"same name", tarOf(file{"b.db", b}, file{"b.db#2", b}, one), "b.db#3", "tar b.db#3"},
		{"wrong choice", zipOf(two...), "x", "choose: it contains no snapshot named x"},
		{"nothing to choose", gz(a), "x", "no-snapshot: it is not a tar or zip file"},
		{"large and small", gz(tarOf(large, one)), "", "choose"},
		{"small after large", gz(tarOf(large, one)), "b.db", "tar.gz b.db"},
		{"good after truncated", tarOf(file{"c.gz", gz(b)[:60]}, one), "b.db", "tar b.db"},

		{"no snapshot", zipOf(file{"b.db", noise}), "", "no-snapshot: this zip file contains no etcd snapshot"},
		{"empty zip", zipOf(), "", "no-snapshot"},
		{"empty gzip", gz(nil), "", "no-snapshot"},
		{"large", large.data, "", "too-large: it is larger than the limit of 256 KiB"},
		{"large in gzip", gz(large.data), "", "too-large: it unpacks to more than the limit of 256 KiB"},
		{"large in zip", zipOf(large), "", "too-large: the entry large.db unpacks to more"},
		{"bomb after the snapshot", slices.Concat(gz(tarOf(one)), bytes.Repeat(zeros, 8)), "", "too-large: searching it"},
		{"large in zlib", zlibOf(large.data, 6), "", "too-large: it unpacks to more"},
		{"large in lzw", lzwOf(large.data), "", "too-large: it unpacks to more"},
		{"large in zstd", zstdOf(large.data), "", "too-large: it unpacks to more"},
		{"zstd bomb", zstdOf(slices.Concat(tarOf(one), make([]byte, 2*testWork))), "", "too-large: searching it"},
		{"zstd window", zstdWindow(31, a), "", "unsupported: it has a zstd window that needs too much memory"},
		{"nested deeply", nested, "", "unsupported: it has too many archives"},

		{"truncated gzip", gz(slices.Concat(a, noise))[:90<<10], "", "damaged: the archive is truncated"},
		{"truncated tar", tarOf(one)[:8000], "", "damaged: the archive is truncated"},
		{"truncated after the snapshot", gz(tarOf(one, file{"wal", noise}))[:90<<10], "", "damaged: the archive is truncated"},
		{"truncated zip", zipOf(one)[:100], "", "damaged: the zip file is truncated"},
		{"truncated zlib", cut(zlibOf(a, 6), 2), "", "damaged: the archive is truncated"},
		{"truncated lzw", cut(lzwOf(a), 3), "", "damaged: the archive is truncated"},
		{"truncated zstd", cut(zstdOf(a), 2), "", "damaged: the archive is truncated"},
		{"zlib checksum", flipped(zlibOf(a, 6), -1), "", "damaged: the archive is damaged: its data does not match its checksum"},
		{"zstd checksum", flipped(zstdOf(a), -1), "", "damaged: the archive is damaged: its data does not match its checksum"},
		{"gzip CRC around lzw", flipped(gz(slices.Concat(lzwOf(a), noise, noise)), -6), "", "damaged: the archive is damaged: its data"},
		{"gzip CRC", flipped(gz(a), -6), "", "damaged: the archive is damaged: its data does not match its CRC"},
		{"tar.gz CRC", flipped(gz(dataDir), -6), "", "damaged: the archive is damaged: its data does not match its CRC"},
		{"inner CRC", tarOf(file{"c.gz", flipped(gz(a), -6)}), "", "damaged: the entry c.gz is damaged"},
		{"zip CRC", rawZip(zip.FileHeader{CRC32: 1, UncompressedSize64: uint64(len(a))}, a), "", "damaged: the entry b.db is damaged: its data"},
		{"false size", rawZip(zip.FileHeader{UncompressedSize64: 100}, a), "", "damaged"},
		{"tar header", flipped(tarOf(one), 0), "", "damaged: the archive is damaged: it has an invalid header"},

		{"encrypted zip", fixture("encrypted.zip"), "", "unsupported: the entry b.db is encrypted with a zip password"},
		{"Deflate64", rawZip(zip.FileHeader{Method: 9, UncompressedSize64: 1}, a), "", "unsupported: the entry b.db has a zip compression"},
		{"zip in tar", tarOf(file{"c.zip", zipOf(one)}), "", "unsupported: the entry c.zip is a zip file within"},
		{"compress(1)", []byte("\x1f\x9d\x90"), "", "unsupported: it is compressed with compress(1), which Quorum Lab does not open; unpack"},
		{"xz", fixture("b.db.xz"), "", "unsupported: it is compressed with xz"},
		{"bzip2", fixture("b.db.bz2"), "", "unsupported: it is compressed with bzip2"},
		{"GPG passphrase", fixture("passphrase.gpg"), "", "unsupported: it is encrypted with GPG"},
		{"GPG public key", fixture("public-key.gpg"), "", "unsupported: it is encrypted with GPG"},
		{"7z", []byte("7z\xbc\xaf\x27\x1c\x00\x04"), "", "unsupported: it is a 7z archive"},
		{"age", []byte("age-encryption.org/v1\n"), "", "unsupported: it is encrypted with age"},
	}
}

func extractBytes(file []byte, entry string) ([]byte, Found, error) {
	var out bytes.Buffer
	options := ExtractOptions{Limit: testLimit, Entry: entry, Inspect: func(o OtherFile) { _, _ = io.Copy(io.Discard, o.Content) }}
	found, err := extract(context.Background(), &out, bytes.NewReader(file), int64(len(file)), options, bounds{testWork, testWindow})
	return out.Bytes(), found, err
}

func TestExtract(t *testing.T) {
	for _, test := range examples(t) {
		out, found, err := extractBytes(test.file, test.entry)
		got := fmt.Sprintln(found.Format, found.Entry, found.Note)
		if refused, ok := err.(*ExtractError); ok {
			got = fmt.Sprintf("%s: %s", refused.Kind, refused)
		} else if err != nil || !bytes.Equal(out, database('a')) || found.Bytes != int64(len(out)) {
			t.Errorf("%s: %d bytes, %+v, %v", test.name, len(out), found, err)
		}
		if !strings.HasPrefix(got, test.want) {
			t.Errorf("%s:\ngot  %s\nwant %s", test.name, got, test.want)
		}
	}
}

func TestOtherFilesAreLeftToTheCaller(t *testing.T) {
	for _, file := range [][]byte{database('a'), nil, []byte("text"), make([]byte, testLimit)} {
		out, found, err := extractBytes(file, "")
		if len(out) > 0 || found != (Found{Bytes: int64(len(file))}) || err != nil {
			t.Errorf("%.20q: %d bytes, %+v, %v", file, len(out), found, err)
		}
	}
}

func TestChoicesAreListed(t *testing.T) {
	secondMetaOnly := slices.Concat(make([]byte, 4096), database('b'))
	_, _, err := extractBytes(zipOf(file{"a", database('a')}, file{"b", secondMetaOnly}), "")
	want := []ArchiveEntry{{"a", 16416, "2026-03-01 02:30"}, {"b", 20512, "2026-03-01 02:30"}}
	if refused, ok := err.(*ExtractError); !ok || !slices.Equal(refused.Entries, want) {
		t.Errorf("%#v", err)
	}
}

type broken struct{}

func (broken) Write([]byte) (int, error)         { return 0, os.ErrPermission }
func (broken) ReadAt([]byte, int64) (int, error) { return 0, os.ErrPermission }

func TestErrorsOfTheCallerAreNotDamage(t *testing.T) {
	archive, o := bytes.NewReader(zipOf(file{"a", database('a')})), ExtractOptions{Limit: testLimit}
	if _, err := Extract(t.Context(), broken{}, archive, archive.Size(), o); err != os.ErrPermission {
		t.Errorf("writing: %v", err)
	}
	if _, err := Extract(t.Context(), io.Discard, broken{}, archive.Size(), o); err != os.ErrPermission {
		t.Errorf("reading: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	o.Progress = func(_, _ int64) { cancel() }
	if _, err := Extract(ctx, io.Discard, archive, archive.Size(), o); err != context.Canceled {
		t.Errorf("canceled: %v", err)
	}
}

func TestHugeZipDirectoryIsNotLoaded(t *testing.T) {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for range 300 {
		_, _ = w.CreateHeader(&zip.FileHeader{Name: "a", Comment: strings.Repeat("c", 60_000)})
	}
	_ = w.Close()
	if _, _, err := extractBytes(out.Bytes(), ""); err == nil || !strings.Contains(err.Error(), "too many entries") {
		t.Error(err)
	}
}

// A zstd frame asks for its memory with one byte.
func TestZstdWindowsAreBounded(t *testing.T) {
	a := database('a')
	many := slices.Repeat([]file{{"text", zstdWindow(24, []byte("text"))}}, 50)
	for name, test := range map[string]struct {
		file    []byte
		opens   bool
		mostMiB uint64
	}{
		"zstd --long":    {zstdWindow(27, a), true, 260},
		"zstd --long=28": {zstdWindow(28, a), false, 4},
		"within another": {zstdWindow(16, zstdWindow(24, a)), false, 4},
		"many entries":   {tarOf(append(many, file{"b.db", a})...), true, 40},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := Extract(t.Context(), io.Discard, bytes.NewReader(test.file), int64(len(test.file)), ExtractOptions{Limit: testLimit})
		runtime.ReadMemStats(&after)
		if used := (after.TotalAlloc - before.TotalAlloc) >> 20; (err == nil) != test.opens || used > test.mostMiB {
			t.Errorf("%s: %d MiB, %v", name, used, err)
		}
	}
}

func TestInspectingCannotFailTheSearch(t *testing.T) {
	huge := file{"huge", make([]byte, 3*testWork)}
	_, found, err := extractBytes(zipOf(huge, file{"b.db", database('a')}), "")
	if err != nil || found.Note != "the entry huge was not searched to its end, because the archive is too large" {
		t.Errorf("%+v, %v", found, err)
	}
}

// FuzzExtract also fails for an input that makes the process need more memory than the limit.
func FuzzExtract(f *testing.F) {
	const memoryLimit = 128 << 20
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(memoryLimit / 2))
	for _, test := range examples(f) {
		if len(test.file) < 32<<10 { // the fuzzer is slow on larger ones
			f.Add(test.file, test.entry)
		}
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before) // other tests may have grown the heap
	f.Fuzz(func(t *testing.T, file []byte, entry string) {
		out, found, err := extractBytes(file, entry)
		runtime.ReadMemStats(&after)
		if after.HeapSys > before.HeapSys+memoryLimit {
			t.Errorf("the heap grew to %d MiB", after.HeapSys>>20)
		}
		text := found.Entry + found.Note
		var refused *ExtractError
		switch {
		case len(out) > testLimit:
			t.Errorf("wrote %d bytes", len(out))
		case errors.As(err, &refused):
			text = fmt.Sprint(refused.Message, refused.Entries)
			for _, e := range refused.Entries[:min(2, len(refused.Entries))] {
				if _, _, err := extractBytes(file, e.Name); errors.As(err, &refused) && refused.Kind == Choose {
					t.Errorf("%q is listed, but cannot be chosen", e.Name)
				}
			}
		case err != nil:
			t.Errorf("an error without a kind: %v", err)
		case found.Format != "" && (found.Bytes != int64(len(out)) || identify(out) != boltFormat):
			t.Errorf("%+v, but wrote %d bytes", found, len(out))
		}
		if strings.ContainsFunc(text, unicode.IsControl) {
			t.Errorf("not printable: %q", text)
		}
	})
}
