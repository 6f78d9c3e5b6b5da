package main

import (
	"bytes"
	"encoding/binary"
	"errors"
)

// How Go's linker lays out what the runtime knows of functions (runtime/symtab.go and runtime2.go
// of Go 1.26, internal/abi/symtab.go): a header whose fields are 8 bytes each, tables, and for each
// function words of 4 bytes.
const (
	magic = "\xf1\xff\xff\xff\x00\x00\x01\x08"

	functions     = 8  // their number
	names         = 32 // where the tables begin: of their names,
	compilation   = 40 // of units,
	files         = 48 // of names of files,
	counters      = 56 // of what changes along a function,
	functionTable = 64 // and of functions

	stack     = 16 // of a function: where the changes of its stack stand,
	fileAt    = 20 // of its file
	lineAt    = 24 // and of its line;
	countAt   = 28 // how many more of these it has,
	unitAt    = 32
	firstLine = 36
	factsAt   = 43 // how many facts (one byte),
	moreAt    = 44 // and where all of these are: first what changes, then the facts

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
func forgetSymbols(mem []byte, factsBase int) error {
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
		told:    map[int]int{},
		asked:   map[int]bool{},
	}
	s.needed = make([]bool, len(s.changes)) // functions share what is the same
	all := table[place(functionTable):]
	for i := range place(functions) {
		s.forget(all[word(all, 8*i+4):])
	}
	for i, is := range s.needed {
		if !is {
			s.changes[i] = 0
		}
	}
	for from, length := range s.told {
		if !s.asked[from] {
			clear(s.facts[from : from+length])
		}
	}
	clear(table[place(compilation):place(counters)])
	for _, name := range bytes.Split(table[place(names):place(compilation)], []byte{0}) {
		if !bytes.HasPrefix(name, []byte(ours)) {
			clear(name)
		}
	}
	return nil
}

// symbols are the tables that functions point into.
type symbols struct {
	changes, facts []byte

	needed []bool       // of changes
	told   map[int]int  // facts for tracebacks alone, and their length
	asked  map[int]bool // other facts: equal ones of both kinds may be one
}

func (s *symbols) forget(f []byte) {
	s.keep(word(f, stack))
	clear(f[fileAt:countAt])
	clear(f[unitAt : firstLine+4])
	changes, calls := word(f, countAt), 0
	for i := range changes {
		at := moreAt + 4*i
		if i == inlinedCall && word(f, at) != 0 {
			calls = 1 + each(s.changes[word(f, at):], nil)
		}
		if changesOfTracebacks[i] {
			clear(f[at : at+4])
		} else {
			s.keep(word(f, at))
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

// keep marks a list of changes as needed.
func (s *symbols) keep(from int) {
	if from != 0 {
		each(s.changes[from:], s.needed[from:])
	}
}

// each reads a list of changes, marks its bytes, and gives the highest value on the way. The list is
// pairs of numbers, until the first of a pair is 0; only that of the first pair may be 0, too.
func each(changes []byte, needed []bool) int {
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
	for i := range needed[:min(len(needed), len(changes)-len(r.rest))] {
		needed[i] = true
	}
	return highest
}

func word(b []byte, at int) int { return int(binary.LittleEndian.Uint32(b[at:])) }
