package cli

import (
	"errors"
	"fmt"
	"runtime"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/server/workshop/grading"
)

// GradingFlags adds the flags that serve and grader share.
func GradingFlags(o *grading.VerifierOptions, cmd *cobra.Command) {
	cmd.Flags().IntVar(&o.Replays, "replays", runtime.NumCPU(), "number of recordings to grade in parallel")
	cmd.Flags().IntVar(&o.MemoryMB, "memory", 0,
		"total memory limit for grading, in `MB` (default: machine or container memory minus 512, and minus Node.js)")
	cmd.Flags().DurationVar(&o.Timeout, "grading-timeout", grading.DefaultGradingTimeout,
		"time limit for one attempt to grade a submission; use the same `DURATION` on all servers and graders")
	cmd.Flags().StringVar(&o.Checkpoints, "checkpoints", "",
		"`DIR` for the checkpoints that speed up grading in workshops (default: in --data, or in the user's cache)")
	cmd.Flags().Uint32Var(&o.CheckpointMB, "checkpoint-size", grading.DefaultCheckpointMB,
		"disk space for checkpoints, in `MB`; 0 disables them")
}

// ContentFlag is --content of the commands that make a site.
func ContentFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().Func("content", "`DIR` with your own lessons/ and exercises/ to add to the course", func(value string) error {
		if *dir != "" || value == "" { // an unset variable would publish the site without the course
			return errors.New("expected one directory")
		}
		*dir = value
		return nil
	})
}

// SiteFlags adds --site and --rtt.
func SiteFlags(s *sitespec.Flags, flags *pflag.FlagSet) {
	flags.StringArrayVar(&s.Sites, "site", nil,
		"a site, as `NAME=COUNT` for the next members or NAME=MACHINE,...; repeat it for each site")
	flags.StringArrayVar(&s.RoundTrips, "rtt", nil,
		"round trip between sites, as a `DURATION` for all of them or SITE,SITE=DURATION for one pair (default 10ms)")
}

// EtcdVersionFlag adds --etcd-version.
func EtcdVersionFlag(version *string, flags *pflag.FlagSet) {
	flags.StringVar(version, "etcd-version", "", fmt.Sprintf("`VERSION` of etcd: %s (default %s, or that of --snapshot)",
		etcdversion.ChoiceList(), etcdversion.Default.Series()))
}
