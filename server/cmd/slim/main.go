// Command slim makes a module that Go has linked smaller to download. What runs stays as it is;
// a traceback tells the names of this project's functions and nothing else, for the rest is a seventh
// of the module after compression, and so are the borders of the 100,000 segments that its memory begins with.
package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"

	"quorumlab/server/engine"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: slim FILE.wasm, which is changed in place")
		os.Exit(2)
	}
	if err := file(os.Args[1], os.Stderr); err != nil {
		fmt.Fprintf(os.Stderr, "slim: %s: %v\n", os.Args[1], err)
		os.Exit(1)
	}
}

// file rewrites a module in place. The step is optional: an unrecognized module is left unchanged, with a warning.
func file(name string, warnings io.Writer) error {
	module, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	less, err := slim(module)
	if err != nil {
		fmt.Fprintf(warnings, "slim: warning: %s is left unchanged, so its download is larger: %v\n", name, err)
		return nil
	}
	return os.WriteFile(name, less, 0o644)
}

var errModule = errors.New("not a WebAssembly module produced by the Go linker")

func slim(module []byte) (out []byte, err error) {
	defer func() { // every length is the module's own word
		if recover() != nil {
			out, err = nil, errModule
		}
	}()
	sections, err := engine.Sections(module)
	if err != nil {
		return nil, err
	}
	if err := checkLinker(sections); err != nil {
		return nil, err
	}
	for i, s := range sections {
		if s.ID == engine.Data {
			if sections[i].Content, err = data(s.Content); err != nil {
				return nil, err
			}
		}
	}
	return engine.JoinSections(sections...), nil
}

// reader takes a section apart. It panics behind the end.
type reader struct{ rest []byte }

func (r *reader) take(n int) []byte {
	taken := r.rest[:n]
	r.rest = r.rest[n:]
	return taken
}

func (r *reader) unsigned() uint64 {
	v, n := binary.Uvarint(r.rest)
	r.take(n)
	return v
}

func (r *reader) signed() int64 {
	v, n := engine.ReadSigned(r.rest)
	r.take(n)
	return v
}

// A segment is written as its memory, an address (a constant and the end of the expression) and
// its bytes.
const (
	memory   = 0
	constant = 0x41
	end      = 0x0b
)

// gap is how many zeros in a row are not written down: fewer cost less than another segment.
const gap = 4096

// data writes what memory holds at first anew.
func data(section []byte) ([]byte, error) {
	r := reader{section}
	var mem []byte
	for range r.unsigned() {
		if r.take(1)[0] != memory || r.take(1)[0] != constant {
			return nil, errModule
		}
		at := int(r.signed())
		r.take(1)
		bytes := r.take(int(r.unsigned()))
		if more := at + len(bytes) - len(mem); more > 0 {
			mem = append(mem, make([]byte, more)...)
		}
		copy(mem[at:], bytes)
	}
	if err := forgetSymbols(mem); err != nil {
		return nil, err
	}
	var segments []byte
	n := 0
	for from := zeros(mem, 0); from < len(mem); n++ {
		to, next := from, from
		for next < len(mem) && next-to < gap {
			to = next
			for to < len(mem) && mem[to] != 0 {
				to++
			}
			next = zeros(mem, to)
		}
		segments = append(engine.AppendSigned(append(segments, memory, constant), int64(from)), end)
		segments = append(binary.AppendUvarint(segments, uint64(to-from)), mem[from:to]...)
		from = next
	}
	return append(binary.AppendUvarint(nil, uint64(n)), segments...), nil
}

// zeros gives the first place from here on that holds no zero.
func zeros(mem []byte, from int) int {
	for from < len(mem) && mem[from] == 0 {
		from++
	}
	return from
}
