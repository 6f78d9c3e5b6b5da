package engine

import (
	"context"
	"fmt"
	"strings"
	"sync"

	"quorumlab/lab/recording"
	"quorumlab/server/released"
)

// This file finds the lab that made a recording: today's, or that of an
// earlier release. A lab is loaded when a recording first asks for it.

// Lab is a lab that is not compiled yet.
type Lab struct {
	SHA256 string // hex: its version
	Wasm   func() ([]byte, error)
}

// Compiler turns the bytes of a lab.wasm into a module: [Compile], or
// [CompileInterruptible].
type Compiler func(ctx context.Context, wasm []byte, cacheDir string) (*Module, error)

// Loader makes a lab ready to run: [Node.Load], or [InWazero].
type Loader func(ctx context.Context, lab Lab) (*Module, error)

// InWazero returns a Loader that compiles labs, and keeps their machine code in cacheDir.
func InWazero(compile Compiler, cacheDir string) Loader {
	return func(ctx context.Context, lab Lab) (*Module, error) {
		wasm, err := lab.Wasm()
		if err != nil {
			return nil, err
		}
		return compile(ctx, wasm, cacheDir)
	}
}

// LabSource looks up a lab that is not built into this program. It must be safe for concurrent use.
type LabSource func(sha256 string) (lab Lab, found bool)

// Labs are today's lab and all released ones. Safe for concurrent use.
type Labs struct {
	today    Lab
	load     Loader
	fallback LabSource

	mu       sync.Mutex
	compiled map[string]*compiled // by SHA-256
}

// compiled is a lab that is being compiled, until done.
type compiled struct {
	done   chan struct{}
	module *Module
	err    error
}

// NewLabs gives a today's lab its place beside those of earlier releases.
func NewLabs(today Lab, load Loader) *Labs {
	return &Labs{today: today, load: load, compiled: map[string]*compiled{}}
}

// SetFallback adds a source of further labs. Call it before any other method.
func (l *Labs) SetFallback(source LabSource) { l.fallback = source }

// UnknownLab says that nobody here has the lab that made a recording.
type UnknownLab struct {
	Lab   string // its SHA-256
	Today string
}

func (e *UnknownLab) Error() string {
	var versions []string
	for _, r := range released.All() {
		if r.Lab.SHA256 != e.Today {
			versions = append(versions, r.Version)
		}
	}
	return fmt.Sprintf("lab: the recording was made by lab %.12s…, which is not part of this release (%.12s…) or an "+
		"earlier one (%s); upgrade quorumlab, or pass the matching lab.wasm with --lab FILE", e.Lab, e.Today, strings.Join(versions, ", "))
}

// Today is the SHA-256 of today's lab.
func (l *Labs) Today() string { return l.today.SHA256 }

// Find gives the lab of a SHA-256; the error is an *UnknownLab.
func (l *Labs) Find(sha256 string) (Lab, error) {
	if sha256 == l.today.SHA256 {
		return l.today, nil
	}
	if r := released.ByLab(sha256); r != nil {
		return Lab{sha256, r.Wasm}, nil
	}
	if l.fallback != nil {
		if lab, found := l.fallback(sha256); found {
			return lab, nil
		}
	}
	return Lab{}, &UnknownLab{Lab: sha256, Today: l.today.SHA256}
}

// Module gives the lab of a SHA-256, compiled. It waits for that no longer than
// ctx lasts; others that wait for the same lab are not disturbed.
func (l *Labs) Module(ctx context.Context, sha256 string) (*Module, error) {
	lab, err := l.Find(sha256)
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	c := l.compiled[sha256]
	if c == nil {
		c = &compiled{done: make(chan struct{})}
		l.compiled[sha256] = c
		go func() {
			defer close(c.done)
			c.module, c.err = l.make(context.WithoutCancel(ctx), lab)
		}()
	}
	l.mu.Unlock()
	select {
	case <-c.done:
		return c.module, c.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (l *Labs) make(ctx context.Context, lab Lab) (*Module, error) {
	module, err := l.load(ctx, lab)
	if err != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.compiled, lab.SHA256) // a stored lab may be readable next time, or a process may start
	}
	return module, err
}

// Ready waits until a lab is compiled; its errors are those of Module.
func (l *Labs) Ready(ctx context.Context, sha256 string) error {
	_, err := l.Module(ctx, sha256)
	return err
}

// Replay runs a whole recording by the lab that made it. Beside the errors of
// [Module.Replay] there is *UnknownLab.
func (l *Labs) Replay(ctx context.Context, rec *recording.Recording, opts Options) (*Result, error) {
	module, err := l.Module(ctx, rec.Lab)
	if err != nil {
		return nil, err
	}
	return module.Replay(ctx, rec, opts)
}

// Begin lets a [Player] use a lab. Its errors are those of Module.
func (l *Labs) Begin(ctx context.Context, sha256 string) (Begin, error) {
	module, err := l.Module(ctx, sha256)
	return PlayWithin(ctx, module), err
}
