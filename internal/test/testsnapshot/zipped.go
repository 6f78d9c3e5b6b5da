package testsnapshot

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
)

// Zipped returns a zip file whose entries start like a database, and end with their names.
func Zipped(names ...string) []byte {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, name := range names {
		entry, _ := w.Create(name)
		_, _ = io.WriteString(entry, strings.Repeat("\x00", 16)+"\xed\xda\x0c\xed"+name)
	}
	_ = w.Close()
	return out.Bytes()
}
