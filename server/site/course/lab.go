package course

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"sync"
	"time"

	"quorumlab/server/engine"
	"quorumlab/server/site"
)

// The code in lab*.go finds the lab that a command uses, and loads it in the engine that the user has chosen.

// LabSource is where lab.wasm comes from: a file, or the site in this binary.
type LabSource struct {
	File   string
	Engine string      // "node" or "wazero"; anything else prefers Node.js
	Warn   func(error) // hears of trouble that makes a start slower; nil: a line on standard error

	mu    sync.Mutex
	pools []*engine.Node
}

func (s *LabSource) Wasm() ([]byte, error) {
	if s.File != "" {
		wasm, err := os.ReadFile(s.File)
		if err != nil {
			return nil, fmt.Errorf("--lab: %w", err)
		}
		if !bytes.HasPrefix(wasm, []byte("\x00asm")) { // some commands only hash the file
			return nil, fmt.Errorf("--lab: %s is not a WebAssembly file; expected an uncompressed lab.wasm", s.File)
		}
		return wasm, nil
	}
	embedded, err := site.Embedded()
	if err != nil {
		return nil, err
	}
	return unpacked(embedded)
}

// unpacked returns the built-in lab. It keeps a copy in the cache, which is faster to read than the lab is to unpack.
func unpacked(embedded *site.Site) ([]byte, error) {
	base, err := os.UserCacheDir()
	if err != nil {
		return embedded.LabWasm()
	}
	lab := embedded.List.Lab.SHA256
	file := filepath.Join(base, "quorumlab", lab, "lab.wasm") // beside the machine code, and deleted with it
	if wasm, err := os.ReadFile(file); err == nil && isIntact(wasm, embedded) {
		_ = os.Chtimes(filepath.Dir(file), time.Time{}, time.Now()) // says only that it is in use
		return wasm, nil
	}
	engine.SweepCache(filepath.Join(base, "quorumlab")) // with Node.js, nothing is compiled that would do this
	wasm, err := embedded.LabWasm()
	if err == nil && os.MkdirAll(filepath.Dir(file), 0o700) == nil {
		_ = os.WriteFile(file, wasm, 0o600) // an incomplete copy fails the check above
	}
	return wasm, err
}

// isIntact compares a copy of the built-in lab with the CRC-32 and size that end its gzip file. SHA-256 is much slower,
// and would be no safer: whoever can write to the cache can also replace the machine code.
func isIntact(wasm []byte, embedded *site.Site) bool {
	packed, err := embedded.Packed(embedded.List.Lab.Path, "gzip")
	checksum := binary.LittleEndian.AppendUint32(nil, crc32.ChecksumIEEE(wasm))
	return err == nil && bytes.HasSuffix(packed, binary.LittleEndian.AppendUint32(checksum, uint32(len(wasm))))
}

// Current is this lab, without compiling it.
func (s *LabSource) Current() (engine.Lab, error) {
	if s.File == "" {
		embedded, err := site.Embedded()
		if err != nil {
			return engine.Lab{}, err
		}
		return engine.Lab{SHA256: embedded.List.Lab.SHA256, Wasm: s.Wasm}, nil
	}
	wasm, err := s.Wasm()
	sum := sha256.Sum256(wasm)
	return engine.Lab{SHA256: hex.EncodeToString(sum[:]), Wasm: func() ([]byte, error) { return wasm, nil }}, err
}
