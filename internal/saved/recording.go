// Package saved reads text files and recordings as people have saved them. If it cannot, it names the cause.
//
// May import: lab/recording.
package saved

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"quorumlab/lab/recording"
)

// ErrLarge says that a recording has more bytes than one may have.
var ErrLarge = fmt.Errorf("a recording must not exceed %d bytes", recording.MaxBytes)

// eventStart is how the lines after a recording begin in a file that holds all
// that happened, too.
var eventStart = []byte(`{"t":`)

// Recording reads a recording as people have it: as text of any kind that
// [Text] knows, after gzip, or with its events behind it, as the page saves a run.
func Recording(r io.Reader) (*recording.Recording, error) {
	data, err := io.ReadAll(io.LimitReader(r, recording.MaxBytes+1))
	if err != nil {
		return nil, err
	}
	if bytes.HasPrefix(data, []byte("\x1f\x8b")) {
		if data, err = unpack(io.MultiReader(bytes.NewReader(data), r)); err != nil {
			return nil, err
		}
	}
	if line, rest, _ := bytes.Cut(data, []byte("\n")); bytes.HasPrefix(rest, eventStart) {
		data = line
	}
	if len(data) > recording.MaxBytes {
		return nil, ErrLarge
	}
	if len(bytes.TrimSpace(data)) == 0 {
		return nil, errors.New("not a recording: the file is empty")
	}
	text, err := Text(data)
	if err != nil {
		return nil, fmt.Errorf("not a recording: %w", err)
	}
	rec, err := recording.Parse(text)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, fmt.Errorf("not a recording: the file is truncated after %d bytes", len(data))
	}
	return rec, err
}

// unpack gives so much of what is packed as a recording may have, and a little
// more to see what follows.
func unpack(r io.Reader) ([]byte, error) {
	packed, err := gzip.NewReader(bufio.NewReader(r))
	if err != nil {
		return nil, fmt.Errorf("not a recording: invalid gzip data: %w", err)
	}
	data, err := io.ReadAll(io.LimitReader(packed, recording.MaxBytes+int64(1+len(eventStart))))
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, errors.New("not a recording: the gzip file is truncated")
	}
	return data, err
}
