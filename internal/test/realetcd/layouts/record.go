package layouts

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"quorumlab/internal/layout"
	"quorumlab/internal/readable"
	"quorumlab/internal/test/realetcd"
)

// Record has the measurements of a layout's trials. It also stores the lab's, so that the stated error does not change
// with every build.
type Record struct {
	Layout Layout `json:"-"`
	Etcd   string `json:"etcd"` // the version
	Link   string `json:"link"`
	Runs   []Run  `json:"runs"` // one for each trial
}

// Run is one trial on both sides. The measurements of a side are nil until it has run there.
type Run struct {
	Trial layout.Trial         `json:"-"`
	Seed  uint64               `json:"seed"`
	Lines []string             `json:"lines"`
	Etcd  []layout.Measurement `json:"etcd"`
	Lab   []layout.Measurement `json:"lab"`
}

func (l Layout) file(repo realetcd.Repository) string {
	return filepath.Join(string(repo), "internal/test/realetcd/testdata", l.Name+".json")
}

// Load returns a run for each of the present trials, with the measurements that were saved for it.
func (l Layout) Load(repo realetcd.Repository) (*Record, error) {
	var saved Record
	data, err := os.ReadFile(l.file(repo))
	if err == nil {
		err = json.Unmarshal(data, &saved)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", l.file(repo), err)
	}
	r := &Record{Layout: l, Etcd: saved.Etcd, Link: l.Link()}
	trials, err := l.Trials()
	for _, trial := range trials {
		run := Run{Trial: trial, Seed: trial.Seed, Lines: trial.Lines}
		i := slices.IndexFunc(saved.Runs, func(s Run) bool { return s.Seed == run.Seed && slices.Equal(s.Lines, run.Lines) })
		if i >= 0 && saved.Link == r.Link {
			run.Etcd, run.Lab = saved.Runs[i].Etcd, saved.Runs[i].Lab
		}
		r.Runs = append(r.Runs, run)
	}
	return r, err
}

// Check returns [realetcd.ErrOutdated], with the command to run, unless every trial has run on both sides.
func (r *Record) Check() error {
	if slices.ContainsFunc(r.Runs, func(run Run) bool { return run.Etcd == nil || run.Lab == nil }) {
		return fmt.Errorf("%s has new trials and %w: run `make real-etcd ONLY=%[1]s`", r.Layout.Name, realetcd.ErrOutdated)
	}
	return nil
}

// Save replaces the record's file atomically, with one run per line.
func (r *Record) Save(repo realetcd.Repository) error {
	var text bytes.Buffer
	file := r.Layout.file(repo)
	if err := cmp.Or(readable.WriteJSON(&text, r), os.MkdirAll(filepath.Dir(file), 0o755)); err != nil {
		return err
	}
	lines := bytes.ReplaceAll(text.Bytes(), []byte(`{"seed":`), []byte("\n"+`{"seed":`))
	if err := os.WriteFile(file+".new", lines, 0o644); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}
