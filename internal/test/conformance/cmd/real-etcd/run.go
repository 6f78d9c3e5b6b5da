package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"time"

	"golang.org/x/sync/errgroup"
)

func runCommand(flags *flag.FlagSet) action {
	etcd := newEtcdSide(flags)
	etcd.allowNoHealWait(flags)
	runs := countFlag(flags, "n", 1, "the `number` of runs, each on a new cluster")
	return func(ctx context.Context, name string) error {
		script, err := readScript(name)
		if err != nil {
			return err
		}
		if *runs == 1 {
			etcd.options.Output = os.Stdout
		}
		group, ctx := errgroup.WithContext(ctx)
		for i := range *runs {
			group.Go(func() error {
				result, err := etcd.run(ctx, script)
				if err != nil {
					return err
				}
				if *runs > 1 {
					fmt.Printf("--- run %d; timers were at most %v late\n%s",
						i+1, result.Stall.Round(time.Millisecond), result.Transcript.Output())
				}
				return script.CheckSupported(result.Transcript)
			})
		}
		return group.Wait()
	}
}
