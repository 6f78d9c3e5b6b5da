package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
)

// How Go's linker lays out what the runtime knows of functions (runtime/symtab.go and runtime2.go
// of Go 1.27, internal/abi/symtab.go): a header whose fields are 8 bytes each, tables, and for each
// function words of 4 bytes.
const (
	magic = "\xf1\xff\xff\xff\x00\x00\x01\x08"

	functions     = 8  // their number
	names         = 32 // where the tables begin: of their names,
	compilation   = 40 // of units,
	files         = 48 // of names of files,
	counters      = 56 // of what changes along a function,
	functionTable = 64 // and of functions

	nameAt    = 4  // of a function: where its name begins,
	stack     = 16 // where the changes of its stack stand,
	fileAt    = 20 // of its file
	lineAt    = 24 // and of its line;
	countAt   = 28 // how many more of these it has,
	unitAt    = 32
	firstLine = 36
	factsAt   = 43 // how many facts (one byte),
	moreAt    = 44 // and where all of these are: first what changes, then the facts

	factsBase = 8 + 6*24 + 24*8 // the field gofunc of runtime.moduledata

	noFact = 0xffffffff
)

// Of what changes along a function, tracebacks and preemption by signals alone ask for these;
// WebAssembly has no signals.
var changesOfTracebacks = map[int]bool{0: true /* unsafe points */, inlinedCall: true, 3: true /* arguments alive */}

const inlinedCall = 2

// Of its facts, tracebacks alone ask for these: by what length they have.
var factsOfTracebacks = map[int]func(fact []byte, calls int) int{
	3: func(_ []byte, calls int) int { return 16 * calls },                     // inlined calls
	5: func(fact []byte, _ int) int { return bytes.IndexByte(fact, 0xff) + 1 }, // arguments
	6: func([]byte, int) int { return 0 },                                      // where they are alive
}

// ours begins the names that a traceback still tells: functions without a name are no line of it.
const ours = "quorumlab/"

var errTable = errors.New("the function table has an unknown layout")

// forgetSymbols blanks what only tracebacks tell: files, lines, arguments, inlined calls, and the
// names of other people's functions. What is asked for it then has the runtime's own value for "none".
func forgetSymbols(mem []byte) error {
	at := bytes.Index(mem, []byte(magic))
	if at < 0 {
		return errTable
	}
	table := mem[at:]
	place := func(field int) int { return int(binary.LittleEndian.Uint64(table[field:])) }
	record := binary.LittleEndian.AppendUint64(nil, uint64(at))
	record = binary.LittleEndian.AppendUint64(record, uint64(at+place(names)))
	module := bytes.Index(mem, record)
	if module < 0 {
		return errTable
	}
	// Facts follow the function table, and the next field is where they end. Any other address would corrupt the module.
	facts, factsEnd := word(mem, module+factsBase), word(mem, module+factsBase+8)
	if facts < at+place(functionTable) || factsEnd <= facts || factsEnd > len(mem) {
		return errTable
	}
	s := symbols{
		changes: table[place(counters):place(functionTable)],
		facts:   mem[facts:factsEnd:factsEnd],
		names:   table[place(names):place(compilation)],
		told:    map[int]int{},
		asked:   map[int]bool{},
	}
	all := table[place(functionTable):]
	for i := range place(functions) {
		s.forget(all[word(all, 8*i+4):])
	}
	s.keptChanges.overwrite(s.changes)
	s.keptNames.overwrite(s.names)
	for from, length := range s.told {
		if !s.asked[from] {
			clear(s.facts[from : from+length])
		}
	}
	clear(table[place(compilation):place(counters)])
	return nil
}

// symbols are the tables that functions point into.
type symbols struct {
	changes, facts, names  []byte
	keptChanges, keptNames packed

	told  map[int]int  // facts for tracebacks alone, and their length
	asked map[int]bool // other facts: equal ones of both kinds may be one
}

func (s *symbols) forget(f []byte) {
	s.keepName(f[nameAt:])
	s.keep(f[stack:])
	clear(f[fileAt:countAt])
	clear(f[unitAt : firstLine+4])
	changes, calls := word(f, countAt), 0
	for i := range changes {
		at := moreAt + 4*i
		if i == inlinedCall && word(f, at) != 0 {
			highest, _ := each(s.changes[word(f, at):])
			calls = 1 + highest
		}
		if changesOfTracebacks[i] {
			clear(f[at : at+4])
		} else {
			s.keep(f[at:])
		}
	}
	for i := range int(f[factsAt]) {
		at := moreAt + 4*(changes+i)
		from := word(f, at)
		if from == noFact {
			continue
		}
		length, tracebacks := factsOfTracebacks[i]
		if !tracebacks {
			s.asked[from] = true
			continue
		}
		s.told[from] = length(s.facts[from:], calls)
		binary.LittleEndian.PutUint32(f[at:], noFact)
	}
}

// keep moves the list of changes that a field refers to.
func (s *symbols) keep(field []byte) {
	if from := word(field, 0); from != 0 {
		_, length := each(s.changes[from:])
		s.keptChanges.add(field, s.changes[from:from+length])
	}
}

// keepName moves the name that a field refers to, if it is ours. It omits type arguments, as a traceback does.
func (s *symbols) keepName(field []byte) {
	name, _, _ := bytes.Cut(s.names[word(field, 0):], []byte{0})
	if !bytes.HasPrefix(name, []byte(ours)) {
		clear(field[:4])
		return
	}
	if from, to := bytes.IndexByte(name, '['), bytes.LastIndexByte(name, ']'); from >= 0 && to-from > len("[...") {
		name = slices.Concat(name[:from], []byte("[..."), name[to:])
	}
	s.keptNames.add(field, slices.Concat(name, []byte{0}))
}

// packed is a table without gaps or duplicates, which compresses better than one with blanks. Offset 0 means "none".
type packed struct {
	entries []byte
	offsets map[string]uint32
}

// add stores an entry, and writes its new offset to a field.
func (p *packed) add(field, entry []byte) {
	if p.offsets == nil {
		p.offsets = map[string]uint32{}
	}
	if p.offsets[string(entry)] == 0 {
		p.offsets[string(entry)] = uint32(1 + len(p.entries))
		p.entries = append(p.entries, entry...)
	}
	binary.LittleEndian.PutUint32(field, p.offsets[string(entry)])
}

// overwrite replaces the table that the entries came from.
func (p *packed) overwrite(table []byte) {
	clear(table)
	copy(table[1:1+len(p.entries):len(table)], p.entries)
}

// each reads a list of changes, and gives the highest value on the way and the list's length. The list is
// pairs of numbers, until the first of a pair is 0; only that of the first pair may be 0, too.
func each(changes []byte) (highest, length int) {
	r := reader{changes}
	value, highest := -1, -1
	for first := true; ; first = false {
		change := r.unsigned()
		if change == 0 && !first {
			break
		}
		value += int(change>>1) ^ -int(change&1)
		highest = max(highest, value)
		r.unsigned()
	}
	return highest, len(changes) - len(r.rest)
}

func word(b []byte, at int) int { return int(binary.LittleEndian.Uint32(b[at:])) }
