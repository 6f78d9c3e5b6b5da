package course

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	"github.com/mattn/go-isatty"

	"quorumlab/server/engine"
	"quorumlab/server/site"
)

// Tests replace these, so that the commands that they run in one process share their compiled labs and processes.
var (
	Compile              engine.Compiler = engine.Compile
	CompileInterruptible engine.Compiler = engine.CompileInterruptible
	NewNode                              = engine.NewNode
)

// Use describes the runs of a command. Its zero value suits the user's own scripts and recordings.
type Use struct {
	// Untrusted is for recordings that anybody may send. A deadline then stops even a loop that never ends, which makes
	// every run in wazero slower.
	Untrusted bool
	// NoRoomForNode keeps Node.js from being chosen automatically.
	NoRoomForNode bool
	Node          engine.NodeConfig // without its Script
}

// Labs returns this lab and those of earlier releases.
func (s *LabSource) Labs(use Use) (*engine.Labs, error) {
	today, err := s.Current()
	if err != nil {
		return nil, err
	}
	return engine.NewLabs(today, s.loader(use)), nil
}

// Module loads this lab.
func (s *LabSource) Module(ctx context.Context) (*engine.Module, error) {
	today, err := s.Current()
	if err != nil {
		return nil, err
	}
	return s.loader(Use{})(ctx, today)
}

// Close stops the idle processes of Node.js. They would end with this one, but their CPU time would not count as its own.
func (s *LabSource) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, pool := range s.pools {
		pool.StopIdle()
	}
}

func (s *LabSource) loader(use Use) engine.Loader {
	node := sync.OnceValues(func() (*engine.Node, error) { return s.newPool(use.Node) })
	compile := Compile
	if use.Untrusted {
		compile = CompileInterruptible
	}
	var explained sync.Once
	return func(ctx context.Context, lab engine.Lab) (*engine.Module, error) {
		required := s.Engine == engine.NodeName
		if required || s.Engine != engine.WazeroName && !use.NoRoomForNode {
			var module *engine.Module
			pool, err := node()
			if err == nil {
				module, err = pool.Load(ctx, lab)
			}
			switch {
			case err == nil:
				return module, nil
			case ctx.Err() != nil:
				return nil, context.Cause(ctx)
			case required:
				return nil, fmt.Errorf("--engine node: %w", err)
			case s.hasUser() && !errors.Is(err, exec.ErrNotFound):
				explained.Do(func() { fmt.Fprintf(os.Stderr, "quorumlab: using the slower engine wazero: %v\n", err) })
			}
		}
		return engine.InWazero(s.telling(compile), s.cacheDir())(ctx, lab)
	}
}

func (s *LabSource) newPool(config engine.NodeConfig) (_ *engine.Node, err error) {
	if config.Script, err = nodeScript(); err != nil {
		return nil, err
	}
	pool, err := NewNode(config)
	if err == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.pools = append(s.pools, pool)
	}
	return pool, err
}

// nodeScript returns the program that Node.js runs, which is a part of the build kit.
func nodeScript() (string, error) {
	embedded, err := site.Embedded()
	if err != nil {
		return "", err
	}
	text, err := embedded.Kit()
	if err != nil {
		return "", err
	}
	var kit struct {
		Engine string `json:"engine"`
	}
	err = json.Unmarshal(text, &kit)
	return kit.Engine, err
}

// telling shows a command's user that the lab is being compiled, and warns of machine code that cannot be kept.
func (s *LabSource) telling(compile engine.Compiler) engine.Compiler {
	return func(ctx context.Context, wasm []byte, cacheDir string) (*engine.Module, error) {
		stop := func() {}
		if s.hasUser() {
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

// hasUser reports whether somebody waits at a terminal. A server only logs when it is ready.
func (s *LabSource) hasUser() bool { return s.Warn == nil && isatty.IsTerminal(os.Stderr.Fd()) }

func (s *LabSource) tell(err error) {
	if s.Warn == nil {
		fmt.Fprintln(os.Stderr, "quorumlab: warning:", err)
		return
	}
	s.Warn(err)
}

// cacheDir is this user's folder for compiled labs; empty if there is none.
func (s *LabSource) cacheDir() string {
	base, err := os.UserCacheDir()
	if err != nil {
		s.tell(fmt.Errorf("cannot cache the compiled lab, so each start takes a few seconds longer: %w", err))
		return ""
	}
	return filepath.Join(base, "quorumlab")
}
