package course

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"

	"github.com/mattn/go-isatty"

	"quorumlab/server/engine"
	"quorumlab/server/site"
)

// The code in lab*.go finds the lab that a command uses, and compiles it through the user's cache.

// Tests replace these, so that the commands that they run in one process share their compiled labs.
var (
	Compile              engine.Compiler = engine.Compile
	CompileInterruptible engine.Compiler = engine.CompileInterruptible
)

// LabSource is where lab.wasm comes from: a file, or the site in this binary.
type LabSource struct {
	File string
	Warn func(error) // hears of trouble that makes a start slower; nil: a line on standard error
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
		return wasm, nil
	}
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

// All are this lab and those of earlier releases, for recordings.
func (s *LabSource) All() (*engine.Labs, error) { return s.compiledBy(Compile) }

// Interruptible is [LabSource.All] for recordings that anybody may send: a deadline stops even a
// loop that never ends, which makes every run slower.
func (s *LabSource) Interruptible() (*engine.Labs, error) { return s.compiledBy(CompileInterruptible) }

func (s *LabSource) compiledBy(compile engine.Compiler) (*engine.Labs, error) {
	today, err := s.Current()
	if err != nil {
		return nil, err
	}
	return engine.NewLabs(today, s.Telling(compile), s.CacheDir()), nil
}

// Module compiles this lab; the machine code is kept on disk, since compiling
// takes seconds and depends on nothing but the lab.
func (s *LabSource) Module(ctx context.Context) (*engine.Module, error) {
	wasm, err := s.Wasm()
	if err != nil {
		return nil, err
	}
	return s.Telling(Compile)(ctx, wasm, s.CacheDir())
}

// Telling shows a command's user that the lab is being compiled, and warns of machine code that cannot be kept.
func (s *LabSource) Telling(compile engine.Compiler) engine.Compiler {
	return func(ctx context.Context, wasm []byte, cacheDir string) (*engine.Module, error) {
		stop := func() {}
		if s.Warn == nil && isatty.IsTerminal(os.Stderr.Fd()) { // a server logs when it is ready
			stop = showCompiling(os.Stderr, compileNoticeAfter)
		}
		module, err := compile(ctx, wasm, cacheDir)
		stop()
		if err == nil && module.CacheError() != nil {
			s.tell(module.CacheError())
		}
		return module, err
	}
}

func (s *LabSource) tell(err error) {
	if s.Warn == nil {
		fmt.Fprintln(os.Stderr, "quorumlab: warning:", err)
		return
	}
	s.Warn(err)
}

// CacheDir is this user's folder for compiled labs; empty if there is none.
func (s *LabSource) CacheDir() string {
	base, err := os.UserCacheDir()
	if err != nil {
		s.tell(fmt.Errorf("cannot cache the compiled lab, so each start takes a few seconds longer: %w", err))
		return ""
	}
	return filepath.Join(base, "quorumlab")
}
