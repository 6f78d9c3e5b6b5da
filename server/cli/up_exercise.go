package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/grader"
	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/operate/up"
	"quorumlab/server/site/course"
)

// checkExercise refuses the flags that an exercise replaces.
func (o *upOptions) checkExercise(cmd *cobra.Command) error {
	changed := cmd.Flags().Changed
	switch {
	case !changed("exercise") && changed("exercises"):
		return errors.New("--exercises requires --exercise")
	case !changed("exercise"):
		return nil
	case o.sites.Given():
		return errors.New("--site and --rtt cannot be used with an exercise, which defines its own cluster")
	case o.etcd != "":
		return errors.New("--etcd-version cannot be used with an exercise, which defines its own cluster")
	case changed("members") || changed("tls") || changed("script"):
		return errors.New("--members, --tls and --script cannot be used with --exercise, which has its own cluster and faults")
	case changed("strict") || changed("allow"):
		return errors.New("--strict and --allow cannot be used with --exercise, whose result is the exit status")
	case o.isAssignment() && changed("seed"):
		return errors.New("--seed cannot be used with an assignment, which has its own")
	case len(o.command) == 0:
		return fmt.Errorf("--exercise needs the command that runs your client, as in "+
			"`quorumlab up --exercise %s -- go run .`", console.ShellWord(o.exercise))
	case o.exercise == "":
		return errors.New("--exercise: expected an ID or a file")
	}
	return nil
}

// isAssignment reports whether --exercise names a file, which an ID cannot look like.
func (o *upOptions) isAssignment() bool { return strings.ContainsAny(o.exercise, `./\`) }

// cluster returns the lab and the cluster that the flags select.
func (o *upOptions) cluster(labs *engine.Labs) (engine.Lab, up.Options, error) {
	options := up.Options{World: o.world(), Seed: o.seed}
	if o.isAssignment() {
		lab, err := readAssignment(labs, o.exercise, &options)
		if err != nil {
			err = fmt.Errorf("--exercise: %w", err)
		}
		return lab, options, err
	}
	if o.exercise != "" {
		e, err := course.FindProgram(o.exercise, o.folders)
		if err != nil {
			return engine.Lab{}, options, fmt.Errorf("--exercise: %w", err)
		}
		judged := course.Judgeable(e)
		options.World, options.Exercise = e.World, &judged
	}
	lab, err := labs.Find(labs.Today())
	return lab, options, err
}

// readAssignment takes the lab, the cluster, the seed and the exercise from a recording. A workshop gives each learner
// one that has not started yet.
func readAssignment(labs *engine.Labs, file string, options *up.Options) (engine.Lab, error) {
	rec, err := console.ReadRecording(file)
	if err != nil {
		return engine.Lab{}, err
	}
	var first struct{ Spec json.RawMessage }
	if rec.Exercise == nil || len(rec.Inputs) == 0 || json.Unmarshal(rec.Inputs[0].Data, &first) != nil {
		return engine.Lab{}, fmt.Errorf("%s: this recording has no exercise", file)
	}
	lab, err := labs.Find(rec.Lab)
	if err != nil {
		return engine.Lab{}, fmt.Errorf("%s needs lab %.12s…, which this release does not have; "+
			"use the same release of quorumlab as the workshop's server", file, rec.Lab)
	}
	spec, err := grader.Parse(first.Spec)
	if err != nil {
		return engine.Lab{}, fmt.Errorf("%s: %w", file, err)
	}
	if !spec.IsProgram() {
		return engine.Lab{}, fmt.Errorf("%s: %s is not a programming exercise", file, spec.ID)
	}
	options.World, options.Seed = rec.World, rec.Seed
	options.Exercise = &engine.Exercise{SHA256: rec.Exercise.SHA256, JSON: first.Spec, Spec: spec}
	return lab, nil
}

// runAttempt runs the learner's client until it exits or the scenario ends, and prints the result.
func (r *upRun) runAttempt(ctx context.Context, signals <-chan os.Signal) error {
	fmt.Fprintln(r.errs, "The faults begin when your client connects. Ctrl+C stops it and shows the result.")
	child := r.child(ctx)
	killTreeOnCancel(child)
	if err := child.Start(); err != nil {
		return err
	}
	exited := make(chan error, 1)
	go func() {
		exited <- statusOf(child.Wait())
		close(exited)
	}()

	select {
	case <-r.session.Graded():
		fmt.Fprintln(r.errs, "The attempt has ended, so your client is stopped.")
	case <-r.session.Full():
	case <-signals:
		fmt.Fprintln(r.errs, "Interrupted, so your client is stopped.")
	case err := <-exited:
		if err != nil {
			fmt.Fprintf(r.errs, "Your client ended with %v.\n", err)
		}
	}
	_ = child.Cancel() // it fails if no process is left
	<-exited
	r.session.Finish()
	select {
	case <-r.session.Graded():
	case <-r.session.Full():
	case <-ctx.Done():
		return nil // the simulation has failed, which supervise reports
	}
	if r.session.Recording().Full {
		return errors.New("the run does not fit into a recording, so it cannot be graded; " +
			"wait between retries, and use deadlines of a second or more")
	}
	verdict := r.session.Verdict()
	if printAttempt(r.errs, &verdict); !verdict.Passed {
		return console.ExitStatus(1)
	}
	return nil
}

// printAttempt omits the times and the command count that `grade` prints, which say nothing about a client.
func printAttempt(out io.Writer, v *grader.Verdict) {
	outcome := "not passed"
	if v.Passed {
		outcome = "passed"
	}
	fmt.Fprintf(out, "\n%s: %s, %d of %s\n", v.Exercise, outcome, v.Points, readable.Count(v.Of, "point"))
	for _, s := range v.Steps {
		state, detail := s.State, s.Seen
		if !s.Begun() {
			state, detail = "skipped", ""
		} else if s.State == grader.Passed {
			detail = s.Explain
		}
		fmt.Fprintf(out, "  %-8s %s (%d of %d)\n", state, s.Title, s.Points, s.Of)
		if detail != "" {
			fmt.Fprintf(out, "           %s\n", detail)
		}
	}
	for _, broken := range v.Violations {
		fmt.Fprintf(out, "  A rule was broken: %s\n", broken.Text)
	}
	fmt.Fprintln(out)
}
