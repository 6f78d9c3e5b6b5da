package site

import (
	"net/http/httptest"
	"strings"
	"testing"
)

func TestCompressedWasmByName(t *testing.T) {
	hash := strings.Repeat("a", 64)
	s := New(List{Files: []File{
		{Path: "/lab.wasm", SHA256: hash, Packed: true},
		{Path: "/small.wasm", SHA256: hash},
		{Path: "/solution.txt", SHA256: hash, Packed: true},
	}}, map[string][]byte{
		"lab.wasm.gz":     []byte("gzip data"),
		"lab.wasm.br":     []byte("brotli data"),
		"solution.txt.gz": []byte("secret"),
	}, nil)
	for _, tc := range []struct {
		name, method, path, accept string
		status                     int
		encoding, body             string
	}{
		{"gzip is opaque", "GET", "/lab.wasm.gz", "gzip, br", 200, "", "gzip data"},
		{"brotli accepted", "GET", "/lab.wasm.br", "gzip, br", 200, "br", "brotli data"},
		{"brotli probe", "HEAD", "/lab.wasm.br", "gzip, br", 200, "br", ""},
		{"brotli not accepted", "GET", "/lab.wasm.br", "gzip", 200, "", "brotli data"},
		{"negotiated", "GET", "/lab.wasm", "gzip", 200, "gzip", "gzip data"},
		{"not compressed", "GET", "/small.wasm.gz", "gzip", 404, "", ""},
		{"not WebAssembly", "GET", "/solution.txt.gz", "gzip", 404, "", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r, w := httptest.NewRequest(tc.method, tc.path, nil), httptest.NewRecorder()
			r.Header.Set("Accept-Encoding", tc.accept)
			s.ServeHTTP(w, r)
			if got := w.Header().Get("Content-Encoding"); w.Code != tc.status || got != tc.encoding {
				t.Fatalf("got status %d and encoding %q, want %d and %q", w.Code, got, tc.status, tc.encoding)
			}
			if w.Code == 200 && w.Body.String() != tc.body {
				t.Errorf("got body %q, want %q", w.Body, tc.body)
			}
		})
	}
}
