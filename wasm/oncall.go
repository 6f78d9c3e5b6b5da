package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"quorumlab/grader"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const onCallHelp = `During an incident, lab has only these commands:

  alerts                  list the pending and firing alerts
  metrics                 show the dashboard as text
  workload                show the results of the application's latest requests
  wait DURATION           advance simulated time
  power MACHINE on        power on a machine that you powered off
  causes                  list the possible causes
  resolve CAUSE... [--wait DURATION]
                          name the cause; the incident ends once the cluster has recovered,
                          also from a reboot of each affected machine
  escalate [CAUSE...]     give up and end the incident now
`

// sealedHelp replaces the description of resolve and escalate in a sealed exam.
const sealedHelp = `  resolve CAUSE...        name the cause; you can change it until the exam ends
`

var (
	// operatorVerbs are the standard lab commands that neither reveal nor change the cause.
	operatorVerbs = []string{"alerts", "metrics", "wait"}
	incidentVerbs = []string{"workload", "causes", "resolve", "escalate"}
)

func (in *incident) help() string {
	if common, _, _ := strings.Cut(onCallHelp, "  resolve "); in.spec.Sealed {
		return common + sealedHelp
	}
	return onCallHelp
}

func (in *incident) status() (repair event.Event, ended, locked bool) {
	ready := in.world.Ready()
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.repair, in.ended, ready && !in.ended && !in.revealed.Load()
}

func (in *incident) hasFailedReboot() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.rebootFailed
}

// undoesPowerOff reports whether the arguments of lab power on a machine that went off after the page.
func (in *incident) undoesPowerOff(args []string) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return len(args) == 3 && args[0] == "power" && args[2] == "on" && slices.Contains(in.poweredOff, args[1])
}

// Run implements cluster.LabFilter.
func (in *incident) Run(p *shell.Process, unfiltered shell.Command) int {
	verb := "help"
	if len(p.Args) > 1 {
		verb = p.Args[1]
	}
	_, _, locked := in.status()
	switch {
	case verb == "causes":
		for _, c := range in.Choices {
			fmt.Fprintf(p.Stdout, "%-14s %-32s %s\n", c.Category, c.ID, c.Title)
		}
	case verb == "workload":
		fmt.Fprint(p.Stdout, in.describeRequests())
	case verb == "resolve" || verb == "escalate":
		return in.finish(p, verb)
	case !locked || slices.Contains(operatorVerbs, verb) || in.undoesPowerOff(p.Args[1:]):
		return unfiltered(p)
	case verb == "power":
		fmt.Fprintln(p.Stderr, "lab: during an incident, 'lab power MACHINE on' works only for a machine that you powered off")
		return 1
	case verb == "help" || verb == "--help" || verb == "-h":
		fmt.Fprint(p.Stdout, in.help())
	default:
		fmt.Fprintf(p.Stderr, "lab: %q is not available during an incident\nRun 'lab help' for a list of commands.\n", verb)
		return 1
	}
	return 0
}

// Complete implements cluster.LabFilter.
func (in *incident) Complete(words []string, word string, unfiltered shell.Completer) []string {
	switch _, _, locked := in.status(); {
	case !locked:
		return unfiltered.Complete(words, word)
	case len(words) == 1:
		return slices.Concat(operatorVerbs, incidentVerbs)
	case words[1] == "resolve" || words[1] == "escalate":
		return in.choiceIDs()
	}
	return nil
}

func (in *incident) choiceIDs() (ids []string) {
	for _, c := range in.Choices {
		ids = append(ids, c.ID)
	}
	return ids
}

func (in *incident) describeRequests() string {
	in.mu.Lock()
	defer in.mu.Unlock()
	text := "ORDER  LATENCY   RESULT\n"
	for _, r := range in.requests {
		result := r.Error
		if r.OK {
			result = "ok"
		}
		if r.Keys > 0 {
			result += fmt.Sprintf(" (acknowledged orders missing: %d)", r.Keys)
		}
		text += fmt.Sprintf("%-6d %4d ms   %s\n", r.N, r.LatencyMicros/1000, result)
	}
	return text
}

// finish runs `lab resolve` or `lab escalate`.
func (in *incident) finish(p *shell.Process, verb string) int {
	flags := pflag.NewFlagSet(verb, pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	wait := flags.Duration("wait", 0, "")
	err := flags.Parse(p.Args[2:])
	named := slices.Compact(slices.Sorted(slices.Values(flags.Args())))
	if err == nil {
		err = in.validate(named, verb == "resolve")
	}
	switch _, ended, _ := in.status(); {
	case errors.Is(err, pflag.ErrHelp):
		fmt.Fprint(p.Stdout, in.help())
		return 0
	case err != nil:
		fmt.Fprintf(p.Stderr, "lab %s: %v\nRun 'lab causes' for a list of causes.\n", verb, err)
		return 2
	case ended:
		fmt.Fprintln(p.Stdout, "The incident has already ended.")
		return 0
	case in.spec.Sealed && verb == "escalate":
		fmt.Fprintln(p.Stderr, "lab escalate: not available in an exam. Name a cause with 'lab resolve', or go to another task.")
		return 1
	}
	in.emit(verb, "", strings.Join(named, " "))
	if in.spec.Sealed {
		fmt.Fprintln(p.Stdout, "Your diagnosis is saved. You can change it until the exam ends, when the repair is verified.")
		return 0
	}
	return in.awaitEnd(p, time.Now().Add(*wait))
}

func (in *incident) validate(named []string, required bool) error {
	for _, id := range named {
		if in.Title(id) != "" {
			continue
		}
		if near := shell.Nearest(id, in.choiceIDs()); near != "" {
			return fmt.Errorf("unknown cause %q (did you mean %q?)", id, near)
		}
		return fmt.Errorf("unknown cause %q", id)
	}
	switch want := len(in.Causes); {
	case len(named) == want, !required && len(named) < want:
		return nil
	case want == 1:
		return errors.New("name exactly one cause")
	default:
		return fmt.Errorf("this incident has %d causes; name each of them", want)
	}
}

// awaitEnd waits until the deadline, and after that for as long as the grader is verifying a recovery.
func (in *incident) awaitEnd(p *shell.Process, deadline time.Time) int {
	announced := ""
	for p.Ctx.Err() == nil {
		time.Sleep(pollInterval)
		switch repair, ended, _ := in.status(); {
		case ended:
			fmt.Fprintln(p.Stdout, "The incident has ended.")
			return 0
		case repair.State == grader.Holding && repair.Seen != announced:
			if announced = repair.Seen; strings.HasPrefix(announced, "rebooting") {
				fmt.Fprintf(p.Stdout, "R%s...\n", announced[1:])
			} else {
				fmt.Fprintln(p.Stdout, "Verifying that the cluster stays healthy...")
			}
		case repair.State == grader.Holding:
		case in.hasFailedReboot():
			fmt.Fprintf(p.Stderr, "Not resolved: %s.\nMake the repair permanent, and run 'lab resolve' again.\n"+
				"To give up, run 'lab escalate'.\n", strings.TrimSuffix(repair.Seen, "."))
			return 1
		case time.Now().After(deadline):
			fmt.Fprintf(p.Stderr, "Not resolved yet: %s.\nYour diagnosis is saved. Once this is fixed, the lab verifies the "+
				"repair, which can reboot machines.\nTo give up, run 'lab escalate'.\n", strings.TrimSuffix(repair.Seen, "."))
			return 1
		}
	}
	return 130
}
