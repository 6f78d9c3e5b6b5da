// Command quorumlab is Quorum Lab without a browser: it plays shell scripts in
// a fresh world, replays and grades recordings, proves exercises, and serves
// the site.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
	_ "golang.org/x/crypto/x509roots/fallback" // the container image has no certificates with which to verify an LMS
)

// `make release` sets these with the linker's -X flag.
var packageVersion, packageCommit string

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends at once
	if err := root().ExecuteContext(ctx); err != nil {
		if status, ok := err.(exitStatus); ok {
			os.Exit(int(status))
		}
		var failed *failure
		if !errors.As(err, &failed) {
			fmt.Fprintln(os.Stderr, "quorumlab:", withoutPasswords(err.Error(), os.Args[1:]))
		}
		os.Exit(1)
	}
}

// failure ends the program with status 1 after its reasons have been printed.
type failure struct{ text string }

func (f *failure) Error() string { return f.text }

func root() *cobra.Command {
	source := &labSource{}
	built := packaged{version: packageVersion, commit: packageCommit}
	var showVersion bool
	cmd := &cobra.Command{
		Use:   "quorumlab",
		Short: "Learn etcd and Kubernetes operations on a simulated cluster",
		Long: `Quorum Lab runs a real Raft cluster in a deterministic simulation. The same lab
build, random seed and inputs always produce the same events.`,
		Example: `  # Serve the site at http://127.0.0.1:8080
  quorumlab serve

  # Run a script on a new simulated cluster
  quorumlab play script.sh

  # Record an attempt at an exercise, then grade it
  quorumlab play --exercise kill-the-leader --record run.json attempt.sh
  quorumlab grade run.json`,
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if showVersion {
				return printVersion(cmd.OutOrStdout(), source, built)
			}
			return cmd.Help()
		},
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	cmd.CompletionOptions.HiddenDefaultCmd = true
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return fmt.Errorf("%w; `%s --help` lists the flags", err, cmd.CommandPath())
	})
	cmd.Flags().BoolVar(&showVersion, "version", false, "print the same as the version command")
	cmd.PersistentFlags().StringVar(&source.file, "lab", "", "use this lab.wasm `FILE` instead of the built-in lab")
	cmd.AddCommand(
		benchCommand(source),
		classCommand(),
		exerciseCommand(source),
		gradeCommand(source),
		graderCommand(source),
		incidentCommand(),
		layoutCommand(source),
		lessonCommand(source),
		licensesCommand(),
		playCommand(source),
		proveCommand(source),
		replayCommand(source),
		runbookCommand(source),
		serveCommand(source),
		siteCommand(),
		snapshotCommand(),
		transcriptCommand(source),
		upCommand(source),
		versionCommand(source, built),
	)
	return cmd
}

// noArgs says what was expected of somebody who gave too much.
func noArgs(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if !cmd.HasSubCommands() {
		return fmt.Errorf("%s takes no arguments, but was given %q", cmd.CommandPath(), args[0])
	}
	names := ""
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() && sub.Name() != "help" {
			names += " " + sub.Name()
		}
	}
	return fmt.Errorf("unknown command %q; expected one of:%s", args[0], names)
}

// count formats a number with a noun that has a regular plural.
func count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
