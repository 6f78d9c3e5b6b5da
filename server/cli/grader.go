// Package gradercmd is `quorumlab grader`.
package gradercmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"sync"

	"github.com/spf13/cobra"

	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/internal/postgres"
	"quorumlab/server/internal/verifier"
	"quorumlab/server/internal/workshop/store"
)

func Command(source *labsource.Source) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "grader",
		Short: "Grade the workshop submissions in a PostgreSQL database",
		Long: `grader adds grading capacity to servers that run with --database. Run it on any
number of machines. It reads exercises and labs from the database, and logs JSON
lines to standard output. Servers also grade, unless they run with --no-grading.

Short runs go first, and each learner has one run graded at a time. A run that
fails five times appears on the workshop's Grades page, where staff can retry it.
A run that needs a newer release waits for a newer grader.

On SIGTERM, the grader returns its runs to the queue. If it is killed, another
grader takes them over within about a minute after --grading-timeout has passed.`,
		Example: `  quorumlab grader --database postgres://quorumlab@db.example.org/quorumlab

  # Read the URL from QUORUMLAB_DATABASE, and grade faster with Node.js
  quorumlab grader --engine node`,
		Args: cli.NoArgs,
	}
	var options verifier.Options
	cli.GradingFlags(&options, cmd)
	var monitoring cli.MetricsEndpoint
	monitoring.Register(cmd)
	database := cli.DatabaseFlag(cmd.Flags())
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := options.Validate(); err != nil {
			return err
		}
		if database() == "" {
			return errors.New("--database or QUORUMLAB_DATABASE is required; `serve --data` grades its own submissions")
		}
		log := slog.New(slog.NewJSONHandler(cmd.OutOrStdout(), nil))
		store, err := store.Connect(database(), log)
		if err != nil {
			return fmt.Errorf("--database: %w", err)
		}
		defer store.Close()
		if err := monitoring.Listen(); err != nil {
			return err
		}
		defer monitoring.Close()
		monitoring.Serve(store, log)
		if err := runGrader(cmd.Context(), source, store, options, log); cmd.Context().Err() == nil {
			return err
		}
		log.Info("stopped")
		return nil
	}
	return cmd
}

func runGrader(ctx context.Context, source *labsource.Source, store *store.Store, options verifier.Options, log *slog.Logger) error {
	if err := postgres.Retry(ctx, func() error { return store.Prepare(ctx) }); err != nil {
		return fmt.Errorf("--database: %w", err)
	}
	runtime.GOMAXPROCS(2 * runtime.GOMAXPROCS(0)) // replays must not delay the queue's own work
	source.Warn = func(err error) { log.Warn("compiled lab", "error", err.Error()) }
	compiled := verifier.Start(ctx, source, verifier.StoredLabs(ctx, store), &course.Known{}, options, log)
	if err := compiled.Wait(ctx); err != nil {
		return err
	}
	compiled.Checkpoints = options.CheckpointDir("", log)
	var preparing sync.WaitGroup
	defer preparing.Wait()
	preparing.Go(func() { compiled.Prepare(ctx, store, true) })
	compiled.Judging(store, log).Grade(ctx)
	return nil
}
