package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"sync"

	"github.com/spf13/cobra"

	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store"
)

func GraderCommand(source *course.LabSource) *cobra.Command {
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
		Args: NoArgs,
	}
	var options grading.VerifierOptions
	GradingFlags(&options, cmd)
	var monitoring MetricsEndpoint
	monitoring.Register(cmd)
	database := DatabaseFlag(cmd.Flags())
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

func runGrader(ctx context.Context, source *course.LabSource, store *store.Store, options grading.VerifierOptions, log *slog.Logger) error {
	if err := postgres.Retry(ctx, func() error { return store.Prepare(ctx) }); err != nil {
		return fmt.Errorf("--database: %w", err)
	}
	runtime.GOMAXPROCS(2 * runtime.GOMAXPROCS(0)) // replays must not delay the queue's own work
	source.Warn = func(err error) { log.Warn("compiled lab", "error", err.Error()) }
	compiled := grading.StartVerifier(ctx, source, grading.StoredLabs(ctx, store), &course.Known{}, options, log)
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
