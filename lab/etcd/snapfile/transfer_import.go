package snapfile

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/debug"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// The code in transfer*.go moves snapshot files between the simulation and the learner's computer.

// maxPackedBytes bounds the compressed copy without values, so that a run with it fits in a browser's storage.
const maxPackedBytes = 1 << 20

// Import assembles a file from `import` inputs.
type Import struct {
	Size     int
	KeysOnly bool
	file     []byte
}

type piece struct {
	Data     []byte `json:"data"`
	Size     int    `json:"size"`
	KeysOnly bool   `json:"keysOnly"` // the file is the compressed copy from an `import` event
}

const dataFirst = `{"data":"`

// IsPiece recognizes an `import` input in canonical form without parsing it.
func IsPiece(raw []byte) bool {
	return bytes.HasPrefix(raw, []byte(dataFirst)) && bytes.HasSuffix(raw, []byte(`"type":"import"}`))
}

// parse decodes the data itself where it can, because encoding/json would scan it several times.
func parse(raw []byte) (p piece, err error) {
	if !IsPiece(raw) {
		err = json.Unmarshal(raw, &p)
		return p, err
	}
	data, rest, _ := bytes.Cut(raw[len(dataFirst):], []byte(`"`))
	if err := json.Unmarshal(append([]byte(`{"data":""`), rest...), &p); err != nil {
		return p, err
	}
	p.Data, err = base64.StdEncoding.AppendDecode(nil, data)
	return p, err
}

// Add takes the next input, and returns the file after the last one.
func (im *Import) Add(raw []byte) ([]byte, error) {
	p, err := parse(raw)
	switch {
	case err != nil:
		return nil, err
	case p.Size <= 0 || p.Size > recording.MaxSnapshotBytes:
		return nil, fmt.Errorf("the size must be between 1 and %d bytes, not %d", recording.MaxSnapshotBytes, p.Size)
	case im.file == nil:
		debug.SetMemoryLimit(softMemoryBytes)
		im.Size, im.KeysOnly, im.file = p.Size, p.KeysOnly, make([]byte, 0, p.Size)
	}
	if p.Size != im.Size || p.KeysOnly != im.KeysOnly || len(p.Data) == 0 || len(im.file)+len(p.Data) > im.Size {
		return nil, errors.New("a run takes one file, and this is not its next piece")
	}
	if im.file = append(im.file, p.Data...); len(im.file) < im.Size {
		return nil, nil
	}
	file := im.file
	im.file, im.Size = []byte{}, 0 // refuses further pieces
	if !im.KeysOnly {
		return file, nil
	}
	packed, err := gzip.NewReader(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	file, err = io.ReadAll(io.LimitReader(packed, recording.MaxSnapshotBytes+1))
	if len(file) > recording.MaxSnapshotBytes {
		return nil, fmt.Errorf("the unpacked file exceeds the limit of %d bytes", recording.MaxSnapshotBytes)
	}
	return file, err
}

// Describe returns the `import` event of a file.
func (im *Import) Describe(file []byte, cache *ImportCache) event.Event {
	e := event.ImportEvent{Bytes: int64(len(file)), State: "verified"}
	f, err := cache.Read(file)
	if err != nil {
		e.State, e.Error = "unreadable", err.Error()
		return e.Flat()
	}
	if err := cache.Verify(file); errors.Is(err, ErrMissingHash) {
		e.State, e.Error = "unchecked", err.Error()
	} else if err != nil {
		e.State, e.Error = "altered", err.Error()
	}
	e.Rev, e.Keys, e.Revisions, e.Users = f.Latest(), f.Keys, f.Entries, len(f.Auth.Users)
	e.TooManyMembers = tooMany(f, len(file))
	if !im.KeysOnly {
		var packed limitedBuffer
		out, _ := gzip.NewWriterLevel(&packed, 4) // the level is valid
		if f.WriteKeysOnly(out) == nil && out.Close() == nil {
			e.KeysOnlyCopy = base64.StdEncoding.EncodeToString(packed)
		}
	}
	return e.Flat()
}

// limitedBuffer fails beyond maxPackedBytes, which stops the compression of a copy that would be discarded.
type limitedBuffer []byte

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if *b = append(*b, p...); len(*b) > maxPackedBytes {
		return 0, io.ErrShortWrite
	}
	return len(p), nil
}
