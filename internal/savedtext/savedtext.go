// Package savedtext turns the bytes of a user's file into text. It reads UTF-8, and UTF-16 with a byte order mark.
// Any other encoding could only be guessed, so it is refused.
package savedtext

import (
	"bytes"
	"fmt"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Text returns a file's text in UTF-8, without a byte order mark and with "\n" at the end of lines.
// Its error is an [*Error].
func Text(data []byte) ([]byte, error) {
	// The validator comes second, because BOMOverride does not validate what follows UTF-8's mark.
	text, _, err := transform.Bytes(transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator), data)
	// NUL is valid UTF-8, but only binary files and UTF-16 without a mark have it.
	text, _, hasNUL := bytes.Cut(newlines(text), []byte{0})
	if err != nil || hasNUL {
		return nil, &Error{Line: 1 + bytes.Count(text, []byte("\n")), Cause: "the file is not UTF-8 text; save it as UTF-8"}
	}
	return text, nil
}

// Error is text that cannot be read, at a line.
type Error struct {
	Line  int
	Cause string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Cause) }

func newlines(text []byte) []byte {
	if !bytes.Contains(text, []byte("\r")) {
		return text
	}
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	if !bytes.Contains(text, []byte("\n")) {
		return bytes.ReplaceAll(text, []byte("\r"), []byte("\n")) // as old Macs ended lines
	}
	return text
}
