package engine

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

const kindGlobal = 3

func globalName(index int) string { return fmt.Sprint("global", index) }

// exportGlobals returns a module that exports its globals, which checkpoints need and Go's linker does not export.
// The code stays the same. static/src/core/globals.ts does this for the other host.
func exportGlobals(wasm []byte) []byte {
	all, err := Sections(wasm)
	globals := slices.IndexFunc(all, func(s Section) bool { return s.ID == Global })
	exports := slices.IndexFunc(all, func(s Section) bool { return s.ID == Export })
	if err != nil || globals < 0 || exports < 0 || bytes.Contains(all[exports].Content, []byte(globalName(0))) {
		return wasm // the compiler reports a module that is invalid
	}
	count, _ := binary.Uvarint(all[globals].Content)
	before, n := binary.Uvarint(all[exports].Content)
	if n <= 0 || count > uint64(len(all[globals].Content)) {
		return wasm
	}
	content := append(binary.AppendUvarint(nil, before+count), all[exports].Content[n:]...)
	for i := range count {
		name := globalName(int(i))
		content = append(append(append(content, byte(len(name))), name...), kindGlobal)
		content = binary.AppendUvarint(content, i)
	}
	all[exports].Content = content
	return JoinSections(all...)
}
