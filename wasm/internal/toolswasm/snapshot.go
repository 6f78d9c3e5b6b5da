//go:build wasip1

package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"quorumlab/internal/backup"
	"quorumlab/internal/readable"
)

type snapshotRequest struct {
	Name  string `json:"name"`
	Size  int64  `json:"size"`
	Entry string `json:"entry"`
	Limit int64  `json:"limit"`
}

// outcome is Outcome of static/src/core/snapshot.ts, whose inputs the host adds if Readable is set.
type outcome struct {
	Report   []backup.Section `json:"report,omitempty"`
	Entries  []entry          `json:"entries,omitempty"`
	Readable bool             `json:"readable"`
	Damaged  bool             `json:"damaged,omitempty"`
	Etcd     string           `json:"etcd,omitempty"` // the setting of the world that can run the snapshot
	Failure  string           `json:"failure,omitempty"`
}

type entry struct {
	Name    string `json:"name"`
	Details string `json:"details"`
}

// snapshotStore receives the snapshot, and reads it back.
type snapshotStore interface {
	io.Writer
	io.ReaderAt
}

// progressFunc hears how far the file has been read, and then how far the snapshot has been checked.
type progressFunc func(checking bool, done, total int64)

// checkSnapshot handles a request of the snapshot tool, as `quorumlab snapshot check` would.
func checkSnapshot(request []byte, file io.ReaderAt, store snapshotStore, progress progressFunc) []byte {
	var r snapshotRequest
	var result outcome
	err := json.Unmarshal(request, &r)
	if err == nil {
		result, err = r.check(file, store, progress)
	}
	if refusal, ok := errors.AsType[*backup.ExtractError](err); ok {
		result = r.refused(refusal)
	} else if err != nil {
		result = outcome{Failure: err.Error()}
	}
	text, _ := json.Marshal(result) // it has only strings and booleans
	return text
}

func (r snapshotRequest) check(file io.ReaderAt, store snapshotStore, progress progressFunc) (outcome, error) {
	file = io.NewSectionReader(file, 0, r.Size)
	ctx := context.Background() // the page cancels by terminating the Worker
	var others backup.Others
	found, err := backup.Extract(ctx, store, file, r.Size, backup.ExtractOptions{
		Limit: r.Limit, Entry: r.Entry, Inspect: others.Inspect,
		Progress: func(done, total int64) { progress(false, done, total) },
	})
	if err == nil && found.Format == "" {
		// The lab must get the bytes that were checked, even if the file changes.
		_, err = io.Copy(store, io.NewSectionReader(file, 0, r.Size))
	}
	if err != nil {
		return outcome{}, err
	}
	report, err := backup.Check(ctx, io.NewSectionReader(store, 0, found.Bytes), found.Bytes,
		func(done, total int64) { progress(true, done, total) })
	if err != nil {
		return outcome{}, err
	}
	report.AddArchive(found, &others)
	sections := report.Sections()
	name := readable.Text(r.Name)
	if found.Entry != "" {
		name = found.Entry + " in " + name
	}
	sections[0].Title += ": " + name
	damaged := !report.Intact || len(report.Damage()) > 0
	return outcome{Report: sections, Readable: report.Readable(), Damaged: damaged, Etcd: report.NeedsEtcd().Setting()}, nil
}

func (r snapshotRequest) refused(why *backup.ExtractError) (result outcome) {
	for _, e := range why.Entries {
		details := strings.TrimSuffix(readable.Bytes(e.Bytes)+", "+e.Modified, ", ")
		result.Entries = append(result.Entries, entry{e.Name, details})
	}
	slices.SortFunc(result.Entries, func(a, b entry) int { return strings.Compare(a.Name, b.Name) })
	lines := []string{sentence(why.Message)}
	if why.Kind == backup.TooLarge {
		lines = append(lines,
			"`quorumlab snapshot check FILE` checks larger snapshots.",
			"To get a smaller snapshot, compact the cluster, defragment the member, and save again.")
	}
	result.Report = []backup.Section{{Title: readable.Text(r.Name), Level: "error", Lines: lines}}
	return result
}

// sentence takes a message of backup.Extract, which starts with an ASCII letter.
func sentence(message string) string { return strings.ToUpper(message[:1]) + message[1:] + "." }
