// Package savedtext reads text as people's editors, spreadsheets and shells save it:
// with a byte order mark, in UTF-16, with the line ends of Windows. What it
// cannot know the meaning of it refuses, and names the line and the cause.
package savedtext

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"unicode/utf16"
	"unicode/utf8"
)

// Text gives a file's text in UTF-8 with "\n" at the end of lines. Text that is
// so already is given back as it is.
func Text(data []byte) ([]byte, error) {
	text, err := decode(data)
	if err != nil {
		return nil, err
	}
	if at := invalid(text); at >= 0 {
		return nil, explain(text, at)
	}
	return newlines(text), nil
}

// boms are the marks that files begin with, and what they say.
var boms = []struct {
	mark  []byte
	units binary.ByteOrder // nil: UTF-8
}{
	{[]byte("\xef\xbb\xbf"), nil},
	{[]byte("\xff\xfe"), binary.LittleEndian},
	{[]byte("\xfe\xff"), binary.BigEndian},
}

func decode(data []byte) ([]byte, error) {
	for _, bom := range boms {
		if rest, ok := bytes.CutPrefix(data, bom.mark); ok && bom.units == nil {
			return rest, nil
		} else if ok {
			return fromUTF16(rest, bom.units)
		}
	}
	// Every text that this project reads begins with a letter, a mark or a space of ASCII.
	if len(data) >= 4 {
		switch {
		case data[0] != 0 && data[1] == 0 && data[2] != 0 && data[3] == 0:
			return fromUTF16(data, binary.LittleEndian)
		case data[0] == 0 && data[1] != 0 && data[2] == 0 && data[3] != 0:
			return fromUTF16(data, binary.BigEndian)
		}
	}
	return data, nil
}

func fromUTF16(data []byte, order binary.ByteOrder) ([]byte, error) {
	if len(data)%2 != 0 {
		return nil, errors.New("the file is truncated in the middle of a UTF-16 character")
	}
	units := make([]uint16, len(data)/2)
	for i := range units {
		units[i] = order.Uint16(data[2*i:])
	}
	return []byte(string(utf16.Decode(units))), nil
}

// invalid is where a text stops being UTF-8, or has a byte that no text has; -1
// if it does not.
func invalid(text []byte) int {
	if utf8.Valid(text) {
		return bytes.IndexByte(text, 0)
	}
	for at := 0; ; {
		r, size := utf8.DecodeRune(text[at:])
		if r == utf8.RuneError && size <= 1 || r == 0 {
			return at
		}
		at += size
	}
}

// Error is text that cannot be read, at a line.
type Error struct {
	Line  int
	Cause string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Cause) }

func explain(text []byte, at int) *Error {
	e := &Error{Line: 1 + bytes.Count(text[:at], []byte("\n"))}
	switch {
	case text[at] == 0:
		e.Cause = "this is not a text file: it contains a NUL byte"
	case len(text)-at < utf8.UTFMax && !utf8.FullRune(text[at:]):
		e.Cause = "the file is truncated in the middle of a character, or is not saved as UTF-8"
	case at == 0 || text[at-1] == '\n':
		e.Cause = "the first character is not valid UTF-8 (it may be Windows-1252); save the file as UTF-8"
	default:
		e.Cause = fmt.Sprintf("the character after %q is not valid UTF-8 (it may be Windows-1252); save the file as UTF-8",
			tail(text[:at]))
	}
	return e
}

// tail is the end of a text's last line, in whole letters.
func tail(text []byte) []byte {
	const most = 20
	text = text[bytes.LastIndexByte(text, '\n')+1:]
	for len(text) > most || len(text) > 0 && !utf8.RuneStart(text[0]) {
		text = text[1:]
	}
	return text
}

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
