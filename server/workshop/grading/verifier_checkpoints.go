package grading

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"quorumlab/internal/datadir"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/verify"
	"quorumlab/server/workshop/store"
)

const DefaultCheckpointMB = 4096

// CheckpointDir returns where a grader keeps checkpoints, or nil if there is no place for them. Beside a SQLite
// database, they stay in the data directory with the rest of the learners' data.
func (o VerifierOptions) CheckpointDir(data string, log *slog.Logger) *checkpoint.Dir {
	path := o.Checkpoints
	if path == "" && data != "" {
		path = filepath.Join(data, "checkpoints")
	} else if path == "" {
		base, err := os.UserCacheDir()
		if err != nil {
			log.Warn("checkpoints are disabled; set --checkpoints", "error", err.Error())
			return nil
		}
		path = filepath.Join(base, "quorumlab", "checkpoints")
	}
	if o.CheckpointMB > 0 && datadir.OthersCanWrite(path) {
		log.Warn("checkpoints are disabled, because every user can write to their directory", "dir", path)
		o.CheckpointMB = 0 // unlike no directory, this still erases what it holds
	}
	var warned atomic.Int64 // a full disk would otherwise log a line for each run
	warn := func(err error) {
		if last, now := warned.Load(), time.Now().Unix(); now-last >= 60 && warned.CompareAndSwap(last, now) {
			log.Warn("checkpoints", "error", err.Error())
		}
	}
	return &checkpoint.Dir{Path: path, MaxBytes: int64(o.CheckpointMB) << 20, Warn: warn}
}

// checkCheckpoints refuses an unusable --checkpoints at the start, instead of during a class. It writes no file,
// because staff need a running server to make room on a full disk.
func (o VerifierOptions) checkCheckpoints() error {
	if o.Checkpoints == "" || o.CheckpointMB == 0 {
		return nil
	}
	if err := datadir.EnsureDir(o.Checkpoints); err != nil {
		return fmt.Errorf("--checkpoints: %w", err)
	}
	if datadir.OthersCanWrite(o.Checkpoints) {
		return fmt.Errorf("--checkpoints: every user can write to %s, and so change grades: use a private directory", o.Checkpoints)
	}
	return nil
}

// checkpointed is an engine whose replays use one learner's checkpoints.
type checkpointed struct {
	verify.Engine
	cache *checkpoint.Cache
}

func (e checkpointed) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	opts.Checkpoints = e.cache
	return e.Engine.Replay(ctx, rec, opts)
}

// Prepare removes the checkpoints of erased runs until ctx ends. A process that grades also keeps those of active runs
// up to date.
func (c *Verifier) Prepare(ctx context.Context, database *store.Store, grades bool) {
	if c.Checkpoints == nil {
		return
	}
	p := &Preparer{Store: database, Judge: c.JudgeClass, Checkpoints: c.Checkpoints}
	if grades {
		p.Workers = max(1, c.Options.Replays/2) // the other cores stay free for requests and submissions
	}
	p.Run(ctx)
}
