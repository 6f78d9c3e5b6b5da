// Command real-etcd runs scripts on real etcd, records the outcomes and compares the lab with them.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"quorumlab/internal/conformance/runner"
	"quorumlab/internal/realetcd"
)

type command struct {
	name, argument, summary string
	// define declares the flags, and returns the action to run once they are parsed.
	define func(*flag.FlagSet) action
}

type action func(ctx context.Context, argument string) error

var commands = []command{
	{"run", "SCRIPT", "type a script into real bash and etcd, and print the output", runCommand},
}

func main() {
	runner.Init()
	for _, c := range commands {
		if len(os.Args) > 1 && os.Args[1] == c.name {
			os.Exit(c.run(os.Args[2:]))
		}
	}
	fmt.Fprint(os.Stderr, "Usage: real-etcd COMMAND [FLAGS] [ARGUMENT]\n\n")
	for _, c := range commands {
		fmt.Fprintf(os.Stderr, "  %-16s%s\n", c.name+" "+c.argument, c.summary)
	}
	fmt.Fprint(os.Stderr, "\nSCRIPT is a file, or - for standard input. `real-etcd COMMAND -h` lists the flags.\n")
	os.Exit(2)
}

func (c command) run(args []string) (status int) {
	flags := flag.NewFlagSet(c.name, flag.ExitOnError)
	flags.Usage = func() {
		fmt.Fprintf(os.Stderr, "Usage: real-etcd %s [FLAGS] %s\n", c.name, c.argument)
		flags.PrintDefaults()
	}
	action := c.define(flags)
	_ = flags.Parse(args) // exits on an error
	if flags.NArg() != min(len(c.argument), 1) {
		flags.Usage()
		return 2
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second Ctrl-C ends the process
	err := action(ctx, flags.Arg(0))
	switch {
	case ctx.Err() != nil:
		return 130
	case err != nil:
		fmt.Fprintln(os.Stderr, "real-etcd:", err)
		return 1
	}
	return 0
}

func readScript(name string) (*realetcd.Script, error) {
	text, err := os.ReadFile(name)
	if name == "-" {
		text, err = io.ReadAll(os.Stdin)
	}
	if err != nil {
		return nil, err
	}
	return realetcd.Parse(name, string(text))
}
