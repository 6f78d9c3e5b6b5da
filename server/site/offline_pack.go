package site

import (
	"errors"
	"fmt"
	"strings"

	"github.com/klauspost/compress/zstd"
)

// Pack is a file that holds others: their contents in the order of the manifest, as one Zstandard frame. Hosts rewrite
// pages and scripts, and decode or compress files by their names, but leave a .bin file alone.
//
// Pages repeat each other at distances that gzip's window of 32 KiB does not reach, so gzip would need twice the bytes.
type Pack struct {
	URL       string `json:"url"`
	Integrity string `json:"integrity"`
	Solutions bool   `json:"solutions,omitempty"` // a workshop server may refuse the pack
}

// PackSuffix ends the name of every pack.
const PackSuffix = ".bin"

// SolutionsPrefix starts the path of a pack of solutions. It is not under /assets/, because workshop servers serve each
// other's assets, and a server of an earlier release would not withhold it.
const SolutionsPrefix = "/solutions-"

// MaxPackBytes is the size at which a new pack starts, before compression. It is within Cloudflare's limit of 25 MiB.
const MaxPackBytes = 16 << 20

// IsSolutionsPack reports whether a path from the site's root is that of a pack of solutions.
func IsSolutionsPack(path string) bool {
	return strings.HasPrefix(path, SolutionsPrefix) && strings.HasSuffix(path, PackSuffix)
}

// CompressPack returns the pack for the concatenated contents of its files.
func CompressPack(contents []byte, level zstd.EncoderLevel) ([]byte, error) {
	encoder, err := zstd.NewWriter(nil,
		zstd.WithEncoderLevel(level),
		zstd.WithWindowSize(MaxPackBytes),
		zstd.WithEncoderConcurrency(1),
		zstd.WithLowerEncoderMem(true),
		zstd.WithZeroFrames(true))
	if err != nil {
		return nil, err
	}
	defer encoder.Close()
	return encoder.EncodeAll(contents, nil), nil
}

// Unpack returns the files in the pack at an index of m.Packs, by URL. It verifies their hashes.
func (m *OfflineManifest) Unpack(index int, pack []byte) (map[string][]byte, error) {
	decoder, err := zstd.NewReader(nil, zstd.WithDecoderMaxMemory(2*MaxPackBytes), zstd.WithDecoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	defer decoder.Close()
	rest, err := decoder.DecodeAll(pack, nil)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, f := range m.Files {
		if f.Pack != index+1 {
			continue
		}
		if f.Bytes < 0 || f.Bytes > int64(len(rest)) || Integrity(rest[:f.Bytes]) != f.Integrity {
			return nil, fmt.Errorf("it does not contain %s", f.URL)
		}
		files[f.URL] = rest[:f.Bytes]
		rest = rest[f.Bytes:]
	}
	if len(rest) > 0 {
		return nil, errors.New("it contains more than the listed files")
	}
	return files, nil
}
