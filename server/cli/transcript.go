package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/lab/observe/scenario"
	"quorumlab/server/author/transcript"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// transcribing is one run of `quorumlab transcript`.
type transcribing struct {
	module  *engine.Module
	rules   *scenario.Rules
	seed    uint64
	dir     string // for the lab's own recordings
	record  string // for what the worlds were given
	quiet   bool
	asJSON  bool
	jobs    int
	classes []string
	out     io.Writer
	errs    io.Writer
}

func TranscriptCommand(source *course.LabSource) *cobra.Command {
	t := &transcribing{}
	cmd := &cobra.Command{
		Use:   "transcript [flags] FILE.jsonl...",
		Short: "Compare the lab with recordings of real etcd or Kubernetes clusters",
		Long: `transcript replays each recorded scenario in a new simulation, with the same
addresses, commands and faults. It reports how many commands match the recorded
output and exit status, ignoring values that vary between runs. In the diff, "-"
marks the expected output and "+" marks the output of the lab. Commands marked as
unstable are not counted. The exit status is 0 if everything matches.

For the file formats, see lab/testdata/etcd/README.md and
lab/testdata/kubernetes/README.md.`,
		Example: `  quorumlab transcript lab/testdata/etcd/kv-basic.jsonl
  quorumlab transcript --quiet lab/testdata/etcd/*.jsonl
  quorumlab transcript --out recorded --json lab/testdata/etcd/*.jsonl`,
		Args: func(_ *cobra.Command, files []string) error {
			if len(files) == 0 {
				return errors.New("expected recorded scenarios: FILE.jsonl…")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, files []string) error {
			t.out, t.errs = cmd.OutOrStdout(), cmd.ErrOrStderr()
			if err := t.check(); err != nil {
				return err
			}
			scenarios, err := readScenarios(files)
			if err != nil {
				return err
			}
			if err := t.checkOutputs(files); err != nil {
				return err
			}
			if t.rules, err = scenario.LoadRules(t.classes...); err != nil {
				return err
			}
			if t.module, err = source.Module(cmd.Context()); err != nil {
				return err
			}
			return t.run(cmd.Context(), scenarios)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&t.dir, "out", "", "write the lab's transcripts to `DIR`, with the same file names")
	flags.StringVar(&t.record, "record", "", "write a recording of each simulation to `DIR`, for quorumlab replay")
	flags.BoolVar(&t.quiet, "quiet", false, "print only the counts, without the differences")
	flags.BoolVar(&t.asJSON, "json", false, "print one JSON object per file")
	flags.Uint64Var(&t.seed, "seed", 1, "first random seed to try")
	flags.IntVar(&t.jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	flags.StringSliceVar(&t.classes, "classes", []string{scenario.ClassRun, scenario.ClassImpl},
		"classes of normalization rules to apply, from normalize.json")
	return cmd
}

func (t *transcribing) check() error {
	if err := checkJobs(t.jobs); err != nil {
		return err
	}
	for _, class := range t.classes {
		if class != scenario.ClassRun && class != scenario.ClassImpl {
			return fmt.Errorf("--classes: expected %s, %s or both, not %q", scenario.ClassRun, scenario.ClassImpl, class)
		}
	}
	return nil
}

// checkOutputs creates the directories for --out and --record, and fails if a file there would replace a scenario or
// another result.
func (t *transcribing) checkOutputs(files []string) error {
	for _, dir := range []string{t.dir, t.record} {
		if dir == "" {
			continue
		}
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return err
		}
		named := map[string]string{}
		for _, file := range files {
			base := filepath.Base(file)
			if other, taken := named[base]; taken {
				return fmt.Errorf("%s and %s would have the same name in %s", other, file, dir)
			}
			named[base] = file
			if dir != t.dir {
				continue
			}
			if err := console.CheckWritable("--out", filepath.Join(dir, base), file); err != nil {
				return err
			}
		}
	}
	return nil
}

func readScenarios(files []string) ([]*scenario.Scenario, error) {
	all := make([]*scenario.Scenario, len(files))
	for i, file := range files {
		s, err := scenario.Read(file)
		if err != nil {
			return nil, err
		}
		all[i] = s
	}
	return all, nil
}

// transcribed is what came of one scenario.
type transcribed struct {
	result     *transcript.Result
	comparison *scenario.Comparison
	err        error
}

func (t *transcribing) run(ctx context.Context, scenarios []*scenario.Scenario) error {
	status := console.NewStatus()
	defer status.Erase()
	t.out, t.errs = status.Above(t.out), status.Above(t.errs)
	count := status.Count("Replayed %d of %d scenarios", len(scenarios))
	replay := func(ctx context.Context, s *scenario.Scenario) transcribed {
		defer count()
		return t.one(ctx, s)
	}
	matched, total, failed := 0, 0, false
	for s, one := range inParallel(ctx, t.jobs, scenarios, replay) {
		if one.err != nil { // the others go on
			fmt.Fprintln(t.errs, "quorumlab:", one.err)
			failed = true
			continue
		}
		c := one.comparison
		matched, total = matched+c.Matched, total+c.Total
		failed = failed || c.Matched < c.Total
		if err := t.report(s, &one); err != nil {
			return err
		}
	}
	if err := context.Cause(ctx); err != nil {
		return err
	}
	if !t.asJSON && len(scenarios) > 1 {
		fmt.Fprintf(t.out, "%d/%d commands match\n", matched, total)
	}
	if failed {
		return &console.Failure{Text: "some commands do not match"}
	}
	return nil
}

func (t *transcribing) one(ctx context.Context, s *scenario.Scenario) (one transcribed) {
	one.result, one.err = transcript.Replay(ctx, t.module, s, transcript.Options{Seed: t.seed})
	if one.err != nil {
		return one
	}
	one.comparison, one.err = t.rules.Compare(s, one.result.Recorded)
	return one
}

func (t *transcribing) report(s *scenario.Scenario, one *transcribed) error {
	c := one.comparison
	if t.asJSON {
		if err := t.reportJSON(s, one); err != nil {
			return err
		}
	} else {
		fmt.Fprintf(t.out, "%-32s %d/%d\n", s.Name, c.Matched, c.Total)
		for _, p := range one.result.Problems {
			fmt.Fprintf(t.out, "%s:%d: note: %s\n", s.File, p.Line, p.Text)
		}
		if !t.quiet {
			transcript.Print(t.out, s.File, c)
		}
	}
	base := filepath.Base(s.File)
	if t.dir != "" {
		if err := console.WritePrivate(filepath.Join(t.dir, base), transcript.Text(one.result.Recorded)); err != nil {
			return err
		}
	}
	if t.record == "" {
		return nil
	}
	return console.WriteRecording(filepath.Join(t.record, strings.TrimSuffix(base, ".jsonl")+".json"), one.result.Run)
}

// jsonDifference is one command that does not match.
type jsonDifference struct {
	Line   int                 `json:"line"`
	Cmd    string              `json:"cmd"`
	Fields map[string][]string `json:"fields"` // name: [want, got], after normalisation
}

func (t *transcribing) reportJSON(s *scenario.Scenario, one *transcribed) error {
	differences := []jsonDifference{}
	for _, d := range one.comparison.Differences {
		fields := map[string][]string{}
		for _, f := range d.Fields {
			fields[f.Name] = []string{f.Want, f.Got}
		}
		differences = append(differences, jsonDifference{d.Line, d.Cmd, fields})
	}
	if t.quiet {
		differences = nil
	}
	problems := []string{}
	for _, p := range one.result.Problems {
		problems = append(problems, fmt.Sprintf("%d: %s", p.Line, p.Text))
	}
	return readable.WriteJSON(t.out, struct {
		Scenario    string           `json:"scenario"`
		File        string           `json:"file"`
		Matched     int              `json:"matched"`
		Total       int              `json:"total"`
		Unstable    int              `json:"unstable"`
		Seed        uint64           `json:"seed"`
		Problems    []string         `json:"problems"`
		Differences []jsonDifference `json:"differences,omitempty"`
	}{s.Name, s.File, one.comparison.Matched, one.comparison.Total, one.comparison.Unstable, one.result.Run.Seed, problems, differences})
}
