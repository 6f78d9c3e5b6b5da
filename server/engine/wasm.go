package engine

import (
	"encoding/binary"
	"fmt"
)

// The parts of WebAssembly's binary format that interruptible code is written
// with.
const (
	typeI32  = 0x7f
	typeNone = 0x40
	mutable  = 1

	opLoop      = 0x03
	opIf        = 0x04
	opEnd       = 0x0b
	opCall      = 0x10
	opDrop      = 0x1a
	opGlobalGet = 0x23
	opGlobalSet = 0x24
	opI32Const  = 0x41
	opI32Eqz    = 0x45
	opI32Sub    = 0x6b
)

// reader reads a module; it panics at its end.
type reader struct {
	bytes []byte
	at    int
}

func (r *reader) byte() byte {
	r.at++
	return r.bytes[r.at-1]
}

func (r *reader) next(n uint64) []byte {
	part := r.bytes[r.at:][:n:n]
	r.at += int(n)
	return part
}

func (r *reader) rest() []byte { return r.bytes[r.at:] }

func (r *reader) uint() uint64 {
	v, n := binary.Uvarint(r.bytes[r.at:])
	if n <= 0 {
		panic("half a number")
	}
	r.at += n
	return v
}

// number skips one that may have a sign.
func (r *reader) number() {
	for r.byte() >= 0x80 {
	}
}

func (r *reader) limits() {
	if flags := r.byte(); flags&1 != 0 {
		r.uint()
	}
	r.uint()
}

// operands skips what follows an opcode. Those that Go's compiler does not write
// (vectors, references, exceptions) are not known.
func (r *reader) operands(op byte) error {
	switch {
	case op == 0x0e: // br_table
		for range r.uint() + 1 {
			r.uint()
		}
	case op == 0x11, op >= 0x28 && op <= 0x3e: // call_indirect, loads and stores
		r.uint()
		r.uint()
	case op >= 0x02 && op <= 0x04, // block, loop, if
		op == 0x0c, op == 0x0d, op == opCall, // br, br_if
		op >= 0x20 && op <= 0x24, // locals and globals
		op == 0x3f, op == 0x40,   // memory.size, memory.grow
		op == opI32Const, op == 0x42: // i64.const
		r.number()
	case op == 0x43: // f32.const
		r.next(4)
	case op == 0x44: // f64.const
		r.next(8)
	case op == 0xfc:
		return r.prefixed()
	case op <= 0x01, op == 0x05, op == opEnd, op == 0x0f, op == opDrop, op == 0x1b, op >= 0x45 && op <= 0xc4:
	default:
		return fmt.Errorf("the opcode %#x is not known", op)
	}
	return nil
}

// prefixed skips what follows 0xfc.
func (r *reader) prefixed() error {
	switch op := r.uint(); {
	case op <= 7: // trunc_sat
	case op == 10: // memory.copy
		r.next(2)
	case op == 11: // memory.fill
		r.next(1)
	default:
		return fmt.Errorf("the opcode 0xfc %d is not known", op)
	}
	return nil
}
