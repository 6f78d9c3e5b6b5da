package author

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
)

// Results are trials that are done, in a file that grows by one line of
// JSON for each. A nil one has none and keeps none.
type Results struct {
	file *os.File
	lab  string // hex SHA-256 of the lab.wasm at hand
	done map[trialKey]string
	// Native marks the results of a native player. Another run can end differently, so they only resume a check with
	// such a player.
	Native bool
}

// trialKey is all that a trial's result follows from.
type trialKey struct {
	Lab            string `json:"lab"`      // hex SHA-256, as are the others
	Exercise       string `json:"exercise"` // its id
	ExerciseSHA256 string `json:"exerciseSha256"`
	Attempt        string `json:"attempt"`
	ScriptSHA256   string `json:"scriptSha256"`
	Seed           uint64 `json:"seed"`
	FullMarks      bool   `json:"fullMarks,omitempty"`
	Native         bool   `json:"native,omitempty"`
}

// keptTrial is a line of the file.
type keptTrial struct {
	trialKey
	Problem string `json:"problem,omitempty"`
}

const (
	linePrefix   = `{"lab":"` // of every keptTrial
	maxLineBytes = 4 << 20    // above the longest problem, which can quote a line of a script
)

// OpenResults reads what is kept in a file, which need not be there yet. A last
// line without its end is of a run that was ended while it wrote, and goes.
func OpenResults(name, lab string) (*Results, error) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o666)
	if err != nil {
		return nil, fmt.Errorf("cannot open %s: %w", name, errors.Unwrap(err))
	}
	k := &Results{file: file, lab: lab, done: map[trialKey]string{}}
	if err := k.read(); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return k, nil
}

func (k *Results) read() error {
	whole := int64(0) // bytes of whole lines
	lines := bufio.NewReaderSize(k.file, maxLineBytes)
	for n := 1; ; n++ {
		invalid := fmt.Errorf("%s:%d: invalid saved result; name a new file, or one that --keep has written", k.file.Name(), n)
		line, err := lines.ReadSlice('\n')
		if err == io.EOF && bytes.HasPrefix([]byte(linePrefix), line[:min(len(line), len(linePrefix))]) {
			break
		}
		if err != nil { // it is another file, whose last line must not be removed
			return invalid
		}
		whole += int64(len(line))
		var t keptTrial
		dec := json.NewDecoder(bytes.NewReader(line))
		dec.DisallowUnknownFields()
		if dec.Decode(&t) != nil {
			return invalid
		}
		k.done[t.trialKey] = t.Problem
	}
	if err := k.file.Truncate(whole); err != nil {
		return err
	}
	_, err := k.file.Seek(whole, io.SeekStart)
	return err
}

func (k *Results) key(a *Attempt, seed uint64) trialKey {
	script := sha256.Sum256([]byte(a.Script))
	return trialKey{
		Lab: k.lab, Exercise: a.Exercise.ID, ExerciseSHA256: a.Exercise.SHA256, Attempt: a.name,
		ScriptSHA256: hex.EncodeToString(script[:]), Seed: seed, FullMarks: a.fullMarks, Native: k.Native,
	}
}

// has says whether a trial is kept, and notes what came of it.
func (k *Results) has(a *Attempt, t *Trial) bool {
	if k == nil {
		return false
	}
	key := k.key(a, t.Seed)
	problem, found := k.done[key]
	if !found {
		key.Native = false // a result of lab.wasm holds for every player
		problem, found = k.done[key]
	}
	t.Problem = problem
	return found
}

func (k *Results) add(a *Attempt, t *Trial) error {
	if k == nil {
		return nil
	}
	text, err := json.Marshal(keptTrial{k.key(a, t.Seed), t.Problem})
	if err != nil {
		return err
	}
	_, err = k.file.Write(append(text, '\n'))
	return err
}

func (k *Results) Close() { k.file.Close() }
