package author

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"

	"quorumlab/internal/console"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// Executors is where attempts are played: in the chosen engine, or by a player.
type Executors struct {
	Source *course.LabSource
	Player string // command of the player; empty: the engine
	Jobs   int    // processes of it

	Executor engine.Executor
	Lab      string // hex SHA-256 of lab.wasm
	Native   bool   // the player is not deterministic
	Stop     func()
}

func (e *Executors) Start(ctx context.Context) error {
	e.Stop = func() {}
	if e.Player == "" {
		module, err := e.Source.Module(ctx)
		if err != nil {
			return err
		}
		e.Executor, e.Lab = engine.Here{Module: module}, module.SHA256()
		return nil
	}
	wasm, err := e.Source.Wasm()
	if err != nil {
		return err
	}
	sum := sha256.Sum256(wasm)
	e.Lab = hex.EncodeToString(sum[:])
	if err := e.startPlayer(ctx, wasm); err != nil {
		e.Stop()
		if ctx.Err() != nil {
			return console.Interrupted("interrupted while the player was starting")
		}
		return e.WithQuotingHint(fmt.Errorf("--player: %w", err))
	}
	return nil
}

// WithQuotingHint explains an error that an unquoted --player command would cause: its arguments become ours.
func (e *Executors) WithQuotingHint(err error) error {
	if len(strings.Fields(e.Player)) != 1 {
		return err
	}
	return fmt.Errorf("%w (if the --player command has arguments, put it in quotes)", err)
}

// startPlayer gives the player the lab as a file of its own.
func (e *Executors) startPlayer(ctx context.Context, wasm []byte) error {
	command := strings.Fields(e.Player)
	if len(command) == 0 {
		return errors.New("expected a command, such as 'dist/native.test -test.run=TestPlayer'")
	}
	file, err := os.CreateTemp("", "lab-*.wasm")
	if err != nil {
		return err
	}
	e.Stop = func() { os.Remove(file.Name()) }
	_, err = file.Write(wasm)
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}
	processes, err := engine.StartProcesses(ctx, append(command, file.Name()), e.Lab, e.Jobs)
	if err != nil {
		return err
	}
	e.Executor = processes
	e.Native = processes.Native()
	e.Stop = func() {
		processes.Close()
		os.Remove(file.Name())
	}
	return nil
}

// onDemand is the executor without a player. It loads the lab when the first attempt needs it.
type onDemand func() (*engine.Module, error)

func CompiledOnDemand(ctx context.Context, source *course.LabSource) onDemand {
	return sync.OnceValues(func() (*engine.Module, error) { return source.Module(ctx) })
}

func (module onDemand) Play(ctx context.Context, a *engine.Attempt) (*engine.Outcome, error) {
	m, err := module()
	if err != nil {
		return nil, err
	}
	return engine.Here{Module: m}.Play(ctx, a)
}
