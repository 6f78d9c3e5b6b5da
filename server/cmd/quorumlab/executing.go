package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"

	"quorumlab/server/host"
	"quorumlab/server/play"
)

// executing is where attempts are played: in this process, or by a player.
type executing struct {
	source *labSource
	player string // command of the player; empty: this process
	jobs   int    // processes of it

	executor play.Executor
	lab      string // hex SHA-256 of lab.wasm
	native   bool   // the player is not deterministic
	stop     func()
}

func (e *executing) start(ctx context.Context) error {
	e.stop = func() {}
	if e.player == "" {
		module, err := e.source.module(ctx)
		if err != nil {
			return err
		}
		e.executor, e.lab = play.Here{Module: module}, module.SHA256()
		return nil
	}
	wasm, err := e.source.wasm()
	if err != nil {
		return err
	}
	sum := sha256.Sum256(wasm)
	e.lab = hex.EncodeToString(sum[:])
	if err := e.startPlayer(ctx, wasm); err != nil {
		e.stop()
		if ctx.Err() != nil {
			return errors.New("interrupted while the player was starting")
		}
		return e.withQuotingHint(fmt.Errorf("--player: %w", err))
	}
	return nil
}

// withQuotingHint explains an error that an unquoted --player command would cause: its arguments become ours.
func (e *executing) withQuotingHint(err error) error {
	if len(strings.Fields(e.player)) != 1 {
		return err
	}
	return fmt.Errorf("%w (if the --player command has arguments, put it in quotes)", err)
}

// startPlayer gives the player the lab as a file of its own.
func (e *executing) startPlayer(ctx context.Context, wasm []byte) error {
	command := strings.Fields(e.player)
	if len(command) == 0 {
		return errors.New("expected a command, such as 'node dist/player.js'")
	}
	file, err := os.CreateTemp("", "lab-*.wasm")
	if err != nil {
		return err
	}
	e.stop = func() { os.Remove(file.Name()) }
	_, err = file.Write(wasm)
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}
	processes, err := play.StartProcesses(ctx, append(command, file.Name()), e.lab, e.jobs)
	if err != nil {
		return err
	}
	e.executor = processes
	e.native = processes.Native()
	e.stop = func() {
		processes.Close()
		os.Remove(file.Name())
	}
	return nil
}

// onDemand is the executor of this process. It compiles the lab when the first attempt needs it.
type onDemand func() (*host.Module, error)

func compiledOnDemand(ctx context.Context, source *labSource) onDemand {
	return sync.OnceValues(func() (*host.Module, error) { return source.module(ctx) })
}

func (module onDemand) Play(ctx context.Context, a *play.Attempt) (*play.Outcome, error) {
	m, err := module()
	if err != nil {
		return nil, err
	}
	return play.Here{Module: m}.Play(ctx, a)
}
