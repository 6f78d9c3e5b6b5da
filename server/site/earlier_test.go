package site

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"testing"

	"github.com/andybalholm/brotli"

	"quorumlab/server/site/headers"
)

// TestEarlierReleasesAreServed_slow asks for every file of every release as browsers
// on https, in a classroom and without compression do.
func TestEarlierReleasesAreServed_slow(t *testing.T) {
	if len(EarlierLabs()) == 0 {
		t.Fatal("there is no release")
	}
	for _, f := range Earlier() {
		for accept, decode := range map[string]func(io.Reader) (io.Reader, error){
			"gzip, deflate, br": func(r io.Reader) (io.Reader, error) { return brotli.NewReader(r), nil },
			"gzip, deflate":     func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) },
			"":                  func(r io.Reader) (io.Reader, error) { return r, nil },
		} {
			w := ask(t, "GET", f.Path, "Accept-Encoding", accept)
			var body io.Reader = bytes.NewReader(w.Body.Bytes())
			if w.Header().Get("Content-Encoding") != "" {
				var err error
				if body, err = decode(body); err != nil {
					t.Fatal(err)
				}
			} else if f.Packed && accept != "" {
				t.Errorf("%s with Accept-Encoding %q: is not compressed", f.Path, accept)
			}
			hash := sha256.New()
			n, err := io.Copy(hash, body)
			if err != nil || n != f.Bytes || hex.EncodeToString(hash.Sum(nil)) != f.SHA256 {
				t.Errorf("%s with Accept-Encoding %q: %d, %d bytes, %v", f.Path, accept, w.Code, n, err)
			}
			if w.Header().Get("Cache-Control") != headers.Immutable || w.Header().Get("Content-Type") != f.Type {
				t.Errorf("%s: headers %v", f.Path, w.Header())
			}
		}
	}
}
