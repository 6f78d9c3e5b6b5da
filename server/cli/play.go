package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/operate"
	"quorumlab/server/site/course"
)

// clusterFlags describe the cluster, which an exercise defines itself.
var clusterFlags = []string{"members", "topology", "workers", "tls", "data", "on", "site", "rtt", "etcd-version"}

// checkFlags refuses every flag that would have no effect.
func checkFlags(p *ScriptSession, cmd *cobra.Command) error {
	given := cmd.Flags().Changed
	switch {
	case given("members") && (p.World.Members < 1 || p.World.Members > recording.MaxMembers):
		return fmt.Errorf("--members %d: expected 1 to %d", p.World.Members, recording.MaxMembers)
	case given("workers") && (p.World.Workers < 1 || p.World.Workers > recording.MaxWorkers):
		return fmt.Errorf("--workers %d: expected 1 to %d", p.World.Workers, recording.MaxWorkers)
	case given("data") && p.World.Data != recording.Kubernetes:
		return fmt.Errorf("--data: expected %s, not %.40q", recording.Kubernetes, p.World.Data)
	case p.Patience <= 0:
		return fmt.Errorf("--patience %v: expected a positive duration", p.Patience)
	case given("exercises") && p.Exercise == "" && !given("incident"):
		return errors.New("--exercises only loads exercises; to play one, add --exercise ID")
	}
	return cmp.Or(
		Excludes(cmd, "incident", "because the number determines the whole incident",
			slices.Concat([]string{"exercise", "learner", "seed"}, clusterFlags)...),
		Excludes(cmd, "exercise", "which defines its own cluster", clusterFlags...),
		Excludes(cmd, "learner", "which determines the seed", "seed"),
		Excludes(cmd, "topology", "which has its own data and certificates", "data", "tls"),
		Excludes(cmd, "record", "whose inputs must be those of a learner", "trace"),
		Requires(cmd, "exercise", "trace", "learner"),
		Requires(cmd, "topology", "workers"),
	)
}

// selectIncident applies --incident, which determines the exercise, the seed and the cluster.
func selectIncident(p *ScriptSession, cmd *cobra.Command) error {
	if !cmd.Flags().Changed("incident") {
		return nil
	}
	number, err := exercises.ParseIncident(p.Incident)
	if err != nil {
		return fmt.Errorf("--incident: %w", err)
	}
	p.Exercise, p.Seed = exercises.IncidentLevel(number), number
	return nil
}

func PlayCommand(source *course.LabSource) *cobra.Command {
	p := &ScriptSession{}
	cmd := &cobra.Command{
		Use:   "play [flags] [SCRIPT|-]",
		Short: "Run a shell script on a new simulated cluster",
		Long: `play starts a simulated cluster, runs a script (or standard input) in its shell
line by line, and prints a transcript. Time is simulated, so sleep does not wait
in real time. The script continues after a command fails. The exit status is 0 if
the script ran to the end, or that of its exit command.

With --strict, the script is a test. play stops at the first line in which a
command fails, and exits with status 1. Write "! cmd" or "cmd || true" for a
command that must or may fail.

With --exercise, the simulation continues after the script until the result of
every step is final. The task and the result are printed to standard error.
With --incident, it also waits for the verification of a repair to finish. With
either, the exit status is 0 only if the attempt passes.`,
		Example: `  quorumlab play solution.sh
  quorumlab play --strict rehearsal.sh
  echo 'etcdctl put name John && etcdctl get name' | quorumlab play
  quorumlab play --members 5 --seed 7 --json --record run.json script.sh
  quorumlab play --site east=2 --site west=1 --rtt 30ms
  quorumlab play --exercise kill-the-leader --record run.json attempt.sh && quorumlab grade run.json
  quorumlab play --incident 42 --record run.json`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			p.Out, p.Errs = cmd.OutOrStdout(), cmd.ErrOrStderr()
			if err := checkFlags(p, cmd); err != nil {
				return err
			}
			if err := cmp.Or(selectIncident(p, cmd), console.CheckWritable("--record", p.Record, append(args, p.Snapshot)...)); err != nil {
				return err
			}
			p.ScriptName = ScriptName(args)
			script, err := OpenScript(cmd, args)
			if err != nil {
				return err
			}
			defer script.Close()
			p.Typed = IsTyped(cmd, args)
			if p.Strict {
				p.Test = operate.NewStrictTest(p.ScriptName)
			}
			if err := p.ChooseEtcd(); err != nil {
				return err
			}
			if err := p.ReadSnapshot(cmd.Context()); err != nil {
				return err
			}
			module, err := source.Module(cmd.Context())
			if err != nil {
				return err
			}
			return p.Run(cmd.Context(), module, script, cmd.Flags().Changed("members"))
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&p.World.Members, "members", 3, "number of etcd members, 1 to 9")
	flags.Uint64Var(&p.Seed, "seed", 1, "random seed for the simulation")
	flags.StringVar(&p.World.Data, "data", "", "initial etcd data: kubernetes for sample /registry keys (default: no keys)")
	flags.StringVar(&p.World.Topology, "topology", "", "machines to simulate: kubeadm, stacked, external or bare")
	flags.IntVar(&p.World.Workers, "workers", 0, "number of worker nodes in the topology (default 1, or 2 for stacked)")
	EtcdVersionFlag(&p.EtcdVersion, flags)
	SiteFlags(&p.Sites, flags)
	flags.BoolVar(&p.TLS, "tls", false, "enable TLS, with the certificates under certs/")
	flags.StringVar(&p.World.Shell, "on", "workstation", "host that the shell runs on: workstation, or a member such as m1")
	flags.BoolVar(&p.Strict, "strict", false, StrictUsage)
	flags.BoolVar(&p.AsJSON, "json", false, "print one JSON object per command")
	flags.StringVar(&p.Record, "record", "", "write the recording to `FILE`")
	SnapshotFlags(&p.Snapshot, &p.Imported.BackupOptions, flags, "import the etcd snapshot in `FILE` as snapshot.db")
	flags.StringVar(&p.Downloads, "downloads", "", "save the files of lab download in `DIR`")
	flags.StringVar(&p.Exercise, "exercise", "", "run the script as an attempt at this exercise, and grade it")
	flags.BoolVar(&p.Traced, "trace", false, "for authors: show the failed commands of the exercise's setup and checks")
	flags.StringVar(&p.Incident, "incident", "", "play the on-call incident with this `NUMBER`, and print its debrief")
	flags.StringVar(&p.Learner, "learner", "",
		"use the exercise variant and seed assigned to this learner, instead of --seed")
	flags.StringSliceVar(&p.Folders, "exercises", nil, "directories of exercises to load in addition to the built-in ones")
	flags.DurationVar(&p.Patience, "patience", 10*time.Minute, "timeout for each line, in simulated time")
	return cmd
}
