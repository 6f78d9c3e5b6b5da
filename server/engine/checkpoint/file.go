package checkpoint

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"os"

	"github.com/klauspost/compress/s2"
)

// A file holds the events and the state as two S2 streams, followed by the length of the first stream and a checksum,
// both as 32-bit little-endian numbers. The checksum also covers the file's name, which is the checkpoint's identity.
const trailerBytes = 8

var (
	errDamaged = errors.New("the checkpoint is damaged")
	castagnoli = crc32.MakeTable(crc32.Castagnoli)
)

// compressor uses no goroutines, so a run keeps to its share of the CPUs, and an abandoned writer needs no Close.
func compressor(w io.Writer) *s2.Writer {
	return s2.NewWriter(w, s2.WriterConcurrency(1), s2.WriterBlockSize(256<<10))
}

// writeFile takes the events in compressed form.
func writeFile(file io.Writer, name string, events []byte, writeState func(io.Writer) error) error {
	sum := crc32.New(castagnoli)
	_, _ = io.WriteString(sum, name)
	out := io.MultiWriter(file, sum)
	if _, err := out.Write(events); err != nil {
		return err
	}
	state := compressor(out)
	if err := errors.Join(writeState(state), state.Close()); err != nil {
		return err
	}
	if err := binary.Write(out, binary.LittleEndian, uint32(len(events))); err != nil {
		return err
	}
	return binary.Write(file, binary.LittleEndian, sum.Sum32())
}

// readFile verifies the whole file first, because a run cannot take back events that it has emitted. It returns the
// events in compressed form. The state can be read while the file is open.
func readFile(file *os.File, name string) (events []byte, state io.Reader, err error) {
	info, err := file.Stat()
	if err != nil {
		return nil, nil, err
	}
	end := info.Size() - trailerBytes
	var trailer struct{ EventBytes, Sum uint32 }
	if end < 0 || binary.Read(io.NewSectionReader(file, end, trailerBytes), binary.LittleEndian, &trailer) != nil {
		return nil, nil, errDamaged
	}
	sum := crc32.New(castagnoli)
	_, _ = io.WriteString(sum, name)
	if _, err := io.CopyN(sum, file, info.Size()-crc32.Size); err != nil {
		return nil, nil, err
	}
	split := int64(trailer.EventBytes)
	if sum.Sum32() != trailer.Sum || split > end {
		return nil, nil, errDamaged
	}
	events = make([]byte, split)
	_, err = file.ReadAt(events, 0)
	return events, s2.NewReader(io.NewSectionReader(file, split, end-split)), err
}

// eachLine passes on compressed events one by one, without their newlines.
func eachLine(events []byte, emit func(line []byte)) error {
	lines := bufio.NewScanner(s2.NewReader(bytes.NewReader(events)))
	lines.Buffer(make([]byte, 64<<10), 1<<30)
	for lines.Scan() {
		emit(lines.Bytes())
	}
	return lines.Err()
}
