package realetcd

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/readable"
)

// Record is what a script did on real etcd, in several runs.
type Record struct {
	Etcd    string `json:"etcd"`              // the version
	Hashes  string `json:"hashes"`            // one per block
	Results Tally  `json:"results,omitempty"` // of a scenario
	// Any other script keeps its output, so that normalization and a lesson's expected output can change without etcd.
	Runs  int            `json:"runs,omitempty"`
	Lines []recordedLine `json:"lines,omitempty"`
}

type recordedLine struct {
	Typed   string           `json:"typed"`
	Replies map[string]Reply `json:"replies"` // by the runs that had them, such as "0 2 3"
}

// logNoise matches the fields that make each of a client's log lines unique.
var logNoise = regexp.MustCompile(`("ts":"|etcd-endpoints://)[^"/]*`)

// NewRecord summarizes the runs of a script.
func NewRecord(s *Script, version string, runs []Transcript) *Record {
	r := &Record{Etcd: version, Hashes: strings.Join(s.hashes(), " ")}
	if s.Scenario {
		r.Results = Results(runs...)
		return r
	}
	r.Runs = len(runs)
	for i, typed := range s.Lines() {
		numbers := map[Reply][]string{}
		for number, run := range runs {
			reply := run[i]
			reply.Output = logNoise.ReplaceAllString(reply.Output, "$1…")
			numbers[reply] = append(numbers[reply], strconv.Itoa(number))
		}
		line := recordedLine{typed, map[string]Reply{}}
		for reply, list := range numbers {
			line.Replies[strings.Join(list, " ")] = reply
		}
		r.Lines = append(r.Lines, line)
	}
	return r
}

// transcripts returns the recorded runs of a script that is not a scenario.
func (r *Record) transcripts() []Transcript {
	runs := make([]Transcript, r.Runs)
	for number := range runs {
		runs[number] = make(Transcript, len(r.Lines))
		for i, line := range r.Lines {
			for numbers, reply := range line.Replies {
				if slices.Contains(strings.Fields(numbers), strconv.Itoa(number)) {
					runs[number][i] = reply
				}
			}
		}
	}
	return runs
}

// ErrOutdated means that a script has no record of its present text.
var ErrOutdated = errors.New("must be recorded on real etcd")

// Record returns the record of a script. If that is [ErrOutdated], the error has the command to run.
func (repo Repository) Record(s *Script) (*Record, error) {
	records, err := readRecords(repo.recordFile(s))
	if err != nil {
		return nil, err
	}
	outdated := func(what string) error {
		return fmt.Errorf("%s and %w: run `make real-etcd ONLY=%s`", what, ErrOutdated, s.Name)
	}
	r := records[s.Name]
	if r == nil {
		return nil, outdated(s.Name + " is new")
	}
	recorded := strings.Fields(r.Hashes)
	for i, hash := range s.hashes() {
		if i >= len(recorded) || recorded[i] != hash {
			return nil, outdated(fmt.Sprintf("%s:%d has changed", s.Blocks[i].File, s.Blocks[i].Line))
		}
	}
	if len(recorded) > len(s.Blocks) {
		return nil, outdated(s.Name + " has lost a block")
	}
	return r, nil
}

// Save replaces the record of a script atomically. It is not safe for concurrent use.
func (repo Repository) Save(s *Script, r *Record) error {
	records, err := readRecords(repo.recordFile(s))
	if err != nil {
		return err
	}
	records[s.Name] = r
	return writeRecords(repo.recordFile(s), records)
}

// recordFile is one file for each batch, and one for any other script.
func (repo Repository) recordFile(s *Script) string {
	if batchName.MatchString(s.Name) {
		return repo.testdata("records/" + path.Dir(s.Name) + ".json")
	}
	return repo.testdata("records/" + s.Name + ".json")
}

// Orphans returns the record files of scripts that no longer exist.
func (repo Repository) Orphans() ([]string, error) {
	scripts, err := repo.Scripts()
	files, globErr := filepath.Glob(repo.testdata("records/*/*.json"))
	return slices.DeleteFunc(files, func(file string) bool {
		return slices.ContainsFunc(scripts, func(s *Script) bool { return repo.recordFile(s) == file })
	}), cmp.Or(err, globErr)
}

func readRecords(file string) (map[string]*Record, error) {
	records := map[string]*Record{}
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return records, nil
	}
	if err = cmp.Or(err, json.Unmarshal(data, &records)); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return records, nil
}

// replyBreak matches the line breaks within a reply, which is the most deeply nested object.
var replyBreak = regexp.MustCompile(`\n {6}|\n {5}(\})`)

func writeRecords(file string, records map[string]*Record) error {
	var text bytes.Buffer
	if err := cmp.Or(readable.WriteJSON(&text, records, jsontext.WithIndent(" ")), os.MkdirAll(filepath.Dir(file), 0o755)); err != nil {
		return err
	}
	if err := os.WriteFile(file+".new", replyBreak.ReplaceAll(text.Bytes(), []byte("$1")), 0o644); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}
