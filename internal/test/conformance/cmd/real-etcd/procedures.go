package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"

	"quorumlab/internal/test/realetcd/procedures"
)

// matrix runs the cases of the production procedures. Each runs once, and no run is discarded: a procedure must be safe
// on a busy machine too.
type matrix struct {
	etcd   etcdSide
	only   string // a regular expression for PROCEDURE/CONDITION/VERSION
	again  bool
	dryRun bool // the records are neither used nor changed
}

type trial struct {
	*procedures.Case
	version string
}

func (t trial) String() string { return t.Name() + "/" + t.version }

func proceduresCommand(flags *flag.FlagSet) action {
	etcd := newEtcdSide(flags)
	var m matrix
	flags.StringVar(&m.only, "only", "", "a `pattern` for PROCEDURE/CONDITION/VERSION, such as back-up/full-disk")
	flags.BoolVar(&m.again, "again", false, "also run the cases that have a current record")
	flags.BoolVar(&m.dryRun, "no-record", false, "run every selected case, and leave the records as they are")
	return func(ctx context.Context, _ string) error {
		m.etcd = *etcd
		return m.run(ctx)
	}
}

func (m matrix) run(ctx context.Context) error {
	all, err := procedures.Load(os.DirFS("content"))
	if err != nil {
		return err
	}
	cases := procedures.Cases(all)
	selected, err := selectTrials(cases, m.only)
	if err != nil {
		return err
	}
	records, err := procedures.ReadRecords(procedures.RecordsFile)
	if err != nil {
		return err
	}
	var due []trial
	for _, t := range selected {
		if m.again || m.dryRun || records[t.Key(t.version)] == "" {
			due = append(due, t)
		}
	}
	fmt.Fprintf(os.Stderr, "Running %d of %d cases. Their output goes to %s\n", len(due), len(selected), logDir())
	var saving sync.Mutex
	done := 0
	begin := time.Now()
	_, err = concurrently(ctx, len(due), cap(m.etcd.slots()), func(ctx context.Context, i int) (any, error) {
		t := due[i]
		outcome, err := m.runTrial(ctx, t)
		if err != nil {
			return nil, err
		}
		saving.Lock()
		defer saving.Unlock()
		done++
		records[t.Key(t.version)] = outcome
		fmt.Fprintf(os.Stderr, "[%d/%d] %v %s: %s\n", done, len(due), time.Since(begin).Round(time.Second), t, outcome)
		return nil, nil
	})
	if !m.dryRun { // also after an interruption, so that the next command continues from here
		err = errors.Join(err,
			os.WriteFile(procedures.RecordsFile, []byte(records.Format(cases)), 0o644),
			os.WriteFile(procedures.VerifiedFile, []byte(records.Verified(cases)), 0o644))
	}
	if err != nil {
		return err
	}
	return summarize(selected, records)
}

func selectTrials(cases []*procedures.Case, only string) (selected []trial, err error) {
	pattern, err := regexp.Compile(only)
	if err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	for _, c := range cases {
		for _, version := range c.Versions() {
			if t := (trial{c, version}); pattern.MatchString(t.String()) {
				selected = append(selected, t)
			}
		}
	}
	if len(selected) == 0 {
		return nil, fmt.Errorf("no case matches %q; %s has their names", only, procedures.RecordsFile)
	}
	return selected, nil
}

func logDir() string { return besideProgram("procedures") }

func (m matrix) runTrial(ctx context.Context, t trial) (procedures.Outcome, error) {
	name := filepath.Join(logDir(), t.String()+".log")
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return "", err
	}
	log, err := os.Create(name)
	if err != nil {
		return "", err
	}
	defer log.Close()
	side := m.etcd
	side.options.Output = log
	side.options.NoHealWait = true
	side.options.Version = t.version
	script := t.Script(t.version)
	result, err := side.run(ctx, script)
	if err == nil && t.Condition != "missing-tool" {
		err = script.CheckSupported(result.Transcript)
	}
	if err != nil {
		return "", fmt.Errorf("%w; see %s", err, name)
	}
	return procedures.OutcomeOf(result.Transcript), nil
}

func summarize(trials []trial, records procedures.Records) error {
	var finished, stopped, unacceptable int
	for _, t := range trials {
		outcome := records[t.Key(t.version)]
		switch problem := t.Problem(outcome); {
		case problem != "":
			fmt.Printf("FAIL %s: %s: %s\n", t, problem, outcome)
			unacceptable++
		case outcome.Finished():
			finished++
		default:
			stopped++
		}
	}
	fmt.Printf("%d runs: %d finished, %d stopped safely, %d failed\n", len(trials), finished, stopped, unacceptable)
	if unacceptable > 0 {
		return errors.New("a procedure did not end as it must")
	}
	return nil
}
