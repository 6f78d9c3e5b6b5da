package verifier

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/internal/checkpoint"
	"quorumlab/server/internal/workshop/grading"
	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/judge"
)

const DefaultCheckpointMB = 4096

// CheckpointDir returns where a grader keeps checkpoints, or nil if there is no place for them. Beside a SQLite
// database, they stay in the data directory with the rest of the learners' data.
func (o Options) CheckpointDir(data string, log *slog.Logger) *checkpoint.Dir {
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
	if o.Checkpoints != "" && o.CheckpointMB > 0 { // report a mistyped flag now, instead of during a class
		if err := checkWritable(path); err != nil {
			log.Warn("--checkpoints is unusable, so every run is graded from its start", "error", err.Error())
		}
	}
	var warned atomic.Int64 // a full disk would otherwise log a line for each run
	warn := func(err error) {
		if last, now := warned.Load(), time.Now().Unix(); now-last >= 60 && warned.CompareAndSwap(last, now) {
			log.Warn("checkpoints", "error", err.Error())
		}
	}
	return &checkpoint.Dir{Path: path, MaxBytes: int64(o.CheckpointMB) << 20, Warn: warn}
}

// checkWritable creates a directory if necessary, and tries to create a file in it.
func checkWritable(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	file, err := os.CreateTemp(dir, "write-test-*")
	if err != nil {
		return err
	}
	return errors.Join(file.Close(), os.Remove(file.Name()))
}

// checkpointed is an engine whose replays use one learner's checkpoints.
type checkpointed struct {
	judge.Engine
	cache *checkpoint.Cache
}

func (e checkpointed) Replay(ctx context.Context, rec *recording.Recording, opts host.Options) (*host.Result, error) {
	opts.Checkpoints = e.cache
	return e.Engine.Replay(ctx, rec, opts)
}

// Prepare removes the checkpoints of erased runs until ctx ends. A process that grades also keeps those of active runs
// up to date.
func (c *Verifier) Prepare(ctx context.Context, database *store.Store, grades bool) {
	if c.Checkpoints == nil {
		return
	}
	p := &grading.Preparer{Store: database, Judge: c.JudgeClass, Checkpoints: c.Checkpoints}
	if grades {
		p.Workers = max(1, c.Options.Replays/2) // the other cores stay free for requests and submissions
	}
	p.Run(ctx)
}
