package workshop

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"sync"
)

// compressors are reused because each allocates about 1 MB.
var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// Compress returns a text in gzip format.
func Compress(text []byte) ([]byte, error) {
	var packed bytes.Buffer
	zip := compressors.Get().(*gzip.Writer)
	defer compressors.Put(zip)
	zip.Reset(&packed)
	_, err := zip.Write(text)
	err = errors.Join(err, zip.Close())
	return packed.Bytes(), err
}

// Decompress reverses [Compress]. It has no size limit, so the data must come from the database.
func Decompress(packed []byte) ([]byte, error) {
	zip, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(zip) // it was as long when it was packed
}
