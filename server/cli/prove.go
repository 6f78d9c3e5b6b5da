package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/verify/prove"
)

// proving is one run of `quorumlab prove`.
type proving struct {
	module  *engine.Module
	options prove.Options
	first   uint64
	seeds   int
	jobs    int
	keep    string // folder for the recordings of failures; empty: not kept
	out     io.Writer
	status  *console.Status

	mu                          sync.Mutex
	done, bad                   int
	operations, unknown, faults int
	leases, changes             int
}

func ProveCommand(source *course.LabSource) *cobra.Command {
	p := &proving{}
	cmd := &cobra.Command{
		Use:   "prove",
		Short: "Test linearizability under random faults",
		Long: `prove runs concurrent clients against a few keys and leases while members are
killed, paused and partitioned, in a new cluster for each seed. With every third
seed, an operator also replaces members or shrinks the cluster, usually by
removing the leader. The history must be linearizable, and no lease may expire
early. After the faults are repaired, every voter must commit a write and all
leases must expire. For a seed that fails, prove prints the command to replay it.

As in etcd, a leader that has been replaced still answers lease renewals and TTL
queries until it steps down. prove accepts those answers even if they are stale.`,
		Example: `  quorumlab prove --seeds 1000

  # Run only seed 17, and save its recording and history diagram if it fails
  quorumlab prove --first 17 --seeds 1 --keep failures`,
		Args: NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			p.status = console.NewStatus()
			defer p.status.Erase()
			p.out = p.status.Above(cmd.OutOrStdout())
			if err := CheckSeeds(p.first, p.seeds, p.jobs); err != nil {
				return err
			}
			if err := p.options.Check(); err != nil {
				return fmt.Errorf("--%w", err)
			}
			var err error
			if p.module, err = source.Module(cmd.Context()); err != nil {
				return err
			}
			return p.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.IntVar(&p.seeds, "seeds", 20, "number of seeds to test")
	f.Uint64Var(&p.first, "first", 1, "first random seed")
	f.IntVar(&p.jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	f.StringVar(&p.keep, "keep", "", "save the recordings and history diagrams of failed seeds in `DIR`")
	f.IntVar(&p.options.Members, "members", 5, "number of etcd members, 1 to 9")
	f.IntVar(&p.options.Clients, "clients", 6, "number of concurrent clients, 1 to 14")
	f.IntVar(&p.options.Keys, "keys", 3, "number of keys that the clients share, 1 to 100")
	f.IntVar(&p.options.Leases, "leases", 3, "number of leases that the clients hold at a time, 1 to 20")
	f.DurationVar(&p.options.Time, "time", 30*time.Second, "how long clients keep starting operations, in simulated time")
	return cmd
}

func (p *proving) run(ctx context.Context) error {
	began := time.Now()
	seeds := make(chan uint64)
	var all sync.WaitGroup
	for range min(p.jobs, p.seeds) {
		all.Go(func() {
			for seed := range seeds {
				if verdict, err := prove.Seed(ctx, p.module, seed, p.options); ctx.Err() == nil {
					p.tell(verdict, err)
				}
			}
		})
	}
	for i := range p.seeds {
		if ctx.Err() != nil {
			break
		}
		seeds <- p.first + uint64(i)
	}
	close(seeds)
	all.Wait()
	if err := context.Cause(ctx); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "%s, %s and %d of unknown outcome, %s, %s and %s, in %s\n",
		readable.Count(p.done, "seed"), readable.Count(p.operations, "operation"), p.unknown, readable.Count(p.leases, "lease"),
		readable.Count(p.faults, "fault"), readable.Count(p.changes, "cluster change"), time.Since(began).Round(time.Second))
	if p.bad > 0 {
		return &console.Failure{Text: fmt.Sprintf("%d of %d seeds failed", p.bad, p.done)}
	}
	return nil
}

// tell counts one seed and prints it if it failed.
func (p *proving) tell(v *prove.Verdict, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done++
	if v != nil {
		p.operations, p.unknown, p.faults = p.operations+v.Operations, p.unknown+v.Unknown, p.faults+v.Faults
		p.leases, p.changes = p.leases+v.Granted, p.changes+v.Changes
	}
	p.status.Show("Tested %d of %d seeds", p.done, p.seeds)
	why := ""
	switch {
	case err != nil:
		why = err.Error()
	case v.Result != porcupine.Ok:
		why = v.Reason
	default:
		return
	}
	p.bad++
	if v == nil {
		fmt.Fprintln(p.out, why)
		return
	}
	fmt.Fprintf(p.out, "seed %d: %s\n  quorumlab prove --first %d --seeds 1 --keep failures --members %d --clients %d --keys %d --leases %d --time %v\n",
		v.Seed, why, v.Seed, p.options.Members, p.options.Clients, p.options.Keys, p.options.Leases, p.options.Time)
	if err := p.keepFailure(v, err == nil); err != nil {
		fmt.Fprintln(p.out, err)
	}
}

func (p *proving) keepFailure(v *prove.Verdict, judged bool) error {
	if p.keep == "" {
		return nil
	}
	if err := os.MkdirAll(p.keep, 0o777); err != nil {
		return err
	}
	name := filepath.Join(p.keep, fmt.Sprintf("seed-%d", v.Seed))
	if err := console.WriteRecording(name+".json", v.Recording); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "  saved %s.json (recording)\n", name)
	if !judged {
		return nil
	}
	file, err := os.Create(name + ".html")
	if err != nil {
		return err
	}
	if err := errors.Join(v.Visualize(file), file.Close()); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "  saved %s.html (history diagram)\n", name)
	return nil
}
