package engine

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// Machine code cannot be preempted: a loop that never calls the host would run on
// after its deadline, and Go's collector would wait for it. So in interruptible
// code each loop counts its rounds down and calls sched_yield, which does nothing
// to a world, once in roundsBetween. wazero's own way (WithCloseOnContextDone)
// leaves the machine code in each round, which takes as long as the world itself.

// roundsBetween is how many rounds of loops pass between two looks at the
// deadline: less than a millisecond. Its LEB128 is the same with a sign and without.
const roundsBetween = 1 << 16

const yieldName = "sched_yield"

// countRounds rewrites a module so that no loop runs for long without a call of
// sched_yield, which the module has to import. Nothing else is changed.
func countRounds(wasm []byte) (out []byte, err error) {
	defer func() {
		if recover() != nil { // an index beyond the end
			err = errors.New("the module ends too early")
		}
	}()
	all, err := Sections(wasm)
	if err != nil {
		return nil, err
	}
	c := counter{yield: -1}
	for i, s := range all {
		section := &reader{bytes: s.Content}
		switch s.ID {
		case Import:
			c.imports(section)
		case Global:
			all[i].Content = c.declare(section)
		case Code:
			if c.yield < 0 || c.round == nil {
				return nil, errors.New("the module has no globals, or does not import " + yieldName)
			}
			if all[i].Content, err = c.code(section); err != nil {
				return nil, err
			}
		}
	}
	return JoinSections(all...), nil
}

// counter is the global in which all loops count, and the import they call.
type counter struct {
	global uint64 // its index
	yield  int    // the index of sched_yield; -1: there is none
	round  []byte // what each round begins with
}

func (c *counter) imports(in *reader) {
	functions := 0
	for range in.uint() {
		module, name := string(in.next(in.uint())), string(in.next(in.uint()))
		switch in.byte() {
		case 0: // a function, and its type
			in.uint()
			if module == wasiModule && name == yieldName {
				c.yield = functions
			}
			functions++
		case 1: // a table: of what
			in.byte()
			in.limits()
		case 2: // a memory
			in.limits()
		case 3: // a global: its type, and whether it changes
			in.next(2)
			c.global++
		}
	}
}

// declare adds the counter after the globals that there are.
func (c *counter) declare(in *reader) []byte {
	count := in.uint()
	c.global += count
	out := binary.AppendUvarint(nil, count+1)
	out = append(out, in.rest()...)
	full := binary.AppendUvarint([]byte{opI32Const}, roundsBetween)
	c.begin(full)
	return slices.Concat(out, []byte{typeI32, mutable}, full, []byte{opEnd})
}

// begin writes: count = count - 1; if count == 0 { count = full; sched_yield() }.
func (c *counter) begin(full []byte) {
	get := binary.AppendUvarint([]byte{opGlobalGet}, c.global)
	set := binary.AppendUvarint([]byte{opGlobalSet}, c.global)
	yield := binary.AppendUvarint([]byte{opCall}, uint64(c.yield))
	c.round = slices.Concat(get, []byte{opI32Const, 1, opI32Sub}, set,
		get, []byte{opI32Eqz, opIf, typeNone}, full, set, yield, []byte{opDrop, opEnd})
}

func (c *counter) code(in *reader) ([]byte, error) {
	count := in.uint()
	out := binary.AppendUvarint(make([]byte, 0, len(in.bytes)+len(in.bytes)/8), count)
	var body []byte
	for i := range count {
		var err error
		if body, err = c.function(body[:0], &reader{bytes: in.next(in.uint())}); err != nil {
			return nil, fmt.Errorf("function %d: %w", i, err)
		}
		out = binary.AppendUvarint(out, uint64(len(body)))
		out = append(out, body...)
	}
	return out, nil
}

// function copies a function's locals and code, and adds to each loop.
func (c *counter) function(out []byte, in *reader) ([]byte, error) {
	for range in.uint() {
		in.uint()
		in.byte()
	}
	copied := 0
	for in.at < len(in.bytes) {
		op := in.byte()
		if err := in.operands(op); err != nil {
			return nil, err
		}
		if op == opLoop {
			out = append(out, in.bytes[copied:in.at]...)
			out = append(out, c.round...)
			copied = in.at
		}
	}
	return append(out, in.bytes[copied:]...), nil
}
