package checkpoint

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/klauspost/compress/s2"

	"quorumlab/lab/recording"
)

// maxEventBytes limits the compressed events that a run holds in memory. A run with more gets no further checkpoints.
const maxEventBytes = 16 << 20

// Log records the inputs and events of one run, so that the run can be saved. It is for one goroutine at a time.
// A nil Log records nothing.
type Log struct {
	cache *Cache
	// prefix is a hash of the lab, the world, the seed and the inputs so far. With a tick, it identifies a checkpoint.
	prefix     string
	events     *bytes.Buffer // compressed; nil once the run cannot be saved
	compressor *s2.Writer
	// obsolete names the checkpoints that the next one replaces.
	obsolete []string
}

// NewLog returns the log of a run that starts at tick 0 of a recording, or nil if c is nil.
func (c *Cache) NewLog(rec *recording.Recording) *Log {
	if c == nil {
		return nil
	}
	world, _ := json.Marshal(rec.World) // it has only plain fields
	l := &Log{cache: c, prefix: extend(rec.Lab, int64(rec.Seed), world), events: new(bytes.Buffer)}
	l.compressor = compressor(l.events)
	return l
}

func extend(prefix string, number int64, text []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%s %d %s", prefix, number, text)))
}

// Input records an input in canonical form, whether or not the lab accepts it.
func (l *Log) Input(tick int, canonical []byte) {
	if l != nil {
		l.prefix = extend(l.prefix, int64(tick), canonical)
	}
}

var newline = []byte("\n")

// Event records an event's line.
func (l *Log) Event(line []byte) {
	if l == nil || l.events == nil {
		return
	}
	_, _ = l.compressor.Write(line) // a bytes.Buffer does not fail
	_, _ = l.compressor.Write(newline)
	if l.events.Len() > maxEventBytes {
		l.events, l.compressor = nil, nil
	}
}

// Save stores the run as it is at a tick. If that fails, it warns and ignores later calls.
func (l *Log) Save(ticks int, writeState func(io.Writer) error) {
	if l == nil || l.events == nil {
		return
	}
	_ = l.compressor.Flush()
	dir, name := l.cache.dir, l.cache.name(l.prefix, ticks)
	err := dir.write(name, func(file io.Writer) error { return writeFile(file, name, l.events.Bytes(), writeState) })
	if err != nil {
		dir.warn(fmt.Errorf("cannot save a checkpoint: %w", err))
		l.events, l.compressor = nil, nil
		return
	}
	for _, old := range l.obsolete {
		dir.remove(old)
	}
	l.obsolete = nil
}

// candidate is a checkpoint of a recording after some of its inputs.
type candidate struct {
	entry
	inputs int
}

// Resume moves a new log to the latest intact checkpoint of its recording, and returns how many inputs that contains.
//
// restore loads a state into a new instance. If it fails, Resume tries an earlier checkpoint, and ok is false if there
// is none. Otherwise, emit then gets the events so far. After an error, only some of them have been emitted.
func (l *Log) Resume(
	rec *recording.Recording, restore func(state io.Reader) error, emit func(line []byte),
) (inputs int, ok bool, err error) {
	if l == nil {
		return 0, false, nil
	}
	usable := l.candidates(rec)
	for i, c := range usable {
		events, err := l.load(c.Name(), restore)
		if err != nil {
			l.cache.dir.warn(fmt.Errorf("cannot restore %s: %w", c.Name(), err))
			continue
		}
		for _, earlier := range usable[i+1:] {
			l.obsolete = append(l.obsolete, earlier.Name())
		}
		l.prefix, l.events = c.prefix, bytes.NewBuffer(events)
		l.compressor.Reset(l.events) // concatenated streams are one valid stream
		return c.inputs, true, eachLine(events, emit)
	}
	return 0, false, nil
}

// candidates returns the checkpoints that a replay of a recording passes, the latest first. It marks as obsolete those
// that have run past an input which arrived later.
func (l *Log) candidates(rec *recording.Recording) (usable []candidate) {
	prefix := l.prefix
	inputsOf := map[string]int{prefix: 0}
	for i, input := range rec.Inputs {
		text, err := recording.Canonical(input.Data)
		if err != nil {
			break // the replay reports it
		}
		prefix = extend(prefix, int64(input.Tick), text)
		inputsOf[prefix] = i + 1
	}
	for _, e := range l.cache.dir.list() {
		inputs, related := inputsOf[e.prefix]
		switch {
		case !related || e.temporary || e.owner != l.cache.owner:
		case inputs < len(rec.Inputs) && rec.Inputs[inputs].Tick < e.ticks:
			l.obsolete = append(l.obsolete, e.Name())
		case e.ticks <= rec.Ticks:
			usable = append(usable, candidate{e, inputs})
		}
	}
	slices.SortFunc(usable, func(a, b candidate) int { return cmp.Or(b.ticks-a.ticks, b.inputs-a.inputs) })
	return usable
}

// load restores a checkpoint's state, and returns its compressed events. It removes a damaged file.
func (l *Log) load(name string, restore func(io.Reader) error) (events []byte, err error) {
	path := filepath.Join(l.cache.dir.Path, name)
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	events, state, err := readFile(file, name)
	if err != nil {
		_ = file.Close() // Windows cannot remove an open file
		l.cache.dir.remove(name)
		return nil, err
	}
	defer file.Close()
	_ = os.Chtimes(path, time.Time{}, time.Now()) // only affects the order of eviction
	return events, restore(state)
}
