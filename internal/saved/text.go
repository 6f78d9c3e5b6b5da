package saved

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// This file turns the bytes of a user's file into text. It reads UTF-8, and UTF-16 with a byte order mark.
// Any other encoding could only be guessed, so it is refused.

// Text returns a file's text in UTF-8, without a byte order mark and with "\n" at the end of lines.
// Its error is an [*Error].
func Text(data []byte) ([]byte, error) {
	text, err := io.ReadAll(NewTextReader(bytes.NewReader(data)))
	if err != nil {
		return nil, err
	}
	return text, nil
}

// NewTextReader is [Text] for a stream. It returns no part of a line that fails, so that nobody runs half of a command.
func NewTextReader(r io.Reader) io.Reader {
	// The validator comes second, because BOMOverride does not validate what follows UTF-8's mark.
	decoder := transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator)
	return &lineReader{decoded: bufio.NewReader(transform.NewReader(r, decoder))}
}

type lineReader struct {
	decoded *bufio.Reader
	number  int
	unread  []byte
	err     error
}

func (r *lineReader) Read(p []byte) (int, error) {
	if len(r.unread) == 0 && r.err == nil {
		r.unread, r.err = r.nextLine()
	}
	if len(r.unread) == 0 {
		return 0, r.err
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

func (r *lineReader) nextLine() ([]byte, error) {
	line, err := r.decoded.ReadBytes('\n')
	r.number++
	switch {
	case errors.Is(err, encoding.ErrInvalidUTF8) || bytes.Contains(line, []byte{0}): // only binary files and UTF-16 have NUL
		return nil, &TextError{Line: r.number, Cause: "the file is not UTF-8 text; save it as UTF-8"}
	case err != nil && err != io.EOF:
		return nil, err
	case err == io.EOF && r.number == 1:
		return bytes.ReplaceAll(line, []byte("\r"), []byte("\n")), err // as old Macs ended lines
	}
	if text, ok := bytes.CutSuffix(line, []byte("\r\n")); ok {
		line = append(text, '\n')
	}
	return line, err
}

// TextError is text that cannot be read, at a line.
type TextError struct {
	Line  int
	Cause string
}

func (e *TextError) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Cause) }
