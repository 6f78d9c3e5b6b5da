package sitecheck

import (
	"bytes"
	"compress/gzip"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/zstd"

	"quorumlab/server/site"
	"quorumlab/server/site/headers"
)

const embeddedPage = headers.EmbedPrefix + "lab/"

const (
	script    = "/assets/theme-ABCDEFGH.js"
	worker    = "/assets/lab.worker-ABCDEFGH.js"
	style     = "/assets/site-ABCDEFGH.css"
	lab       = "/assets/lab-0123456789.wasm"
	tools     = "/assets/tools-fd266d455d.wasm"
	solution  = "/assets/solution-one-0123456789.txt"
	pack      = "/assets/course-0123456789.bin"
	solutions = "/solutions-0123456789.bin"
	lesson    = "/lessons/one/"
	framed    = "/embed/exercises/two/"
)

var labModule = []byte("\x00asm of the lab")

// host is a static host with a small site. Unless a test changes it, it does everything right.
type host struct {
	subpath string
	files   map[string][]byte
	// edit changes the reply for a path from the site's root, before it is compressed.
	edit func(path string, r *reply)
}

type reply struct {
	status       int
	header       http.Header
	body         []byte
	uncompressed bool
}

func page(root, text string) []byte {
	return []byte(`<!doctype html><html data-root=` + root + `><meta charset=utf-8><script src=` + root + script[1:] +
		`></script><p data-tools=` + tools + `>` + text)
}

// newHost deploys a site under a subpath, which may be empty. Without packs, it is like that of release e017a490.
func newHost(t *testing.T, subpath string, packs bool) *host {
	t.Helper()
	h := &host{subpath: subpath, files: map[string][]byte{
		"/":          page("./", "Home"),
		"/404.html":  page(subpath+"/", "Not found"),
		"/lab/":      page("../", "Lab"),
		lesson:       page("../../", "Write to ada@example.org"),
		script:       bytes.Repeat([]byte("theme();"), 2000),
		worker:       []byte("work();"),
		style:        []byte("p{}"),
		solution:     []byte("etcdctl put a b"),
		embeddedPage: page("../../", "Embedded"),
		framed:       page("../../../", "Embedded exercise"),
		lab + ".gz":  gzipped(labModule),
		lab + ".br":  withBrotli(labModule),

		tools + ".gz": gzipped([]byte("\x00asm of the tools")),
	}}
	m := site.OfflineManifest{Files: []site.OfflineFile{
		{URL: lab, Integrity: site.Integrity(labModule), Lab: true, Compressed: true},
	}}
	if packs {
		m.Embedded = []string{embeddedPage, framed}
	}
	var err error
	groups := [][]string{{"/", "/404.html", "/lab/", lesson, script, worker, style}, {solution}}
	for i, name := range []string{pack, solutions} {
		var contents []byte
		for _, url := range groups[i] {
			file := site.OfflineFile{URL: url, Integrity: site.Integrity(h.files[url]), Solutions: url == solution}
			if packs {
				file.Pack = i + 1
				file.Bytes = int64(len(h.files[url]))
			}
			m.Files = append(m.Files, file)
			contents = append(contents, h.files[url]...)
		}
		if packs {
			if h.files[name], err = site.CompressPack(contents, zstd.SpeedFastest); err != nil {
				t.Fatal(err)
			}
			m.Packs = append(m.Packs, site.Pack{URL: name, Integrity: site.Integrity(h.files[name]), Solutions: i == 1})
		}
	}
	if h.files[site.WorkerPath], err = m.Worker("install();"); err != nil {
		t.Fatal(err)
	}
	return h
}

// start returns the URL of the site's root, without a slash at the end.
func (h *host) start(t *testing.T) string {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return server.URL + h.subpath
}

func (h *host) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	name, inside := strings.CutPrefix(request.URL.Path, h.subpath)
	if !inside {
		http.NotFound(w, request)
		return
	}
	r := h.reply(name)
	if h.edit != nil {
		h.edit(name, r)
	}
	media := r.header.Get("Content-Type")
	if (strings.HasPrefix(media, "text/") || strings.Contains(media, "javascript")) && !r.uncompressed {
		r.header.Set("Content-Encoding", "gzip")
		r.body = gzipped(r.body)
	}
	for key, values := range r.header {
		w.Header()[key] = values
	}
	w.WriteHeader(r.status)
	_, _ = w.Write(r.body)
}

func (h *host) reply(name string) *reply {
	r := &reply{status: http.StatusOK, header: http.Header{}, body: h.files[name]}
	for _, header := range headers.Security(name) {
		r.header.Set(header.Name, header.Value)
	}
	r.header.Set("Cache-Control", headers.CacheControl(name))
	r.header.Set("Content-Type", "application/octet-stream")
	switch types := mediaTypes[path.Ext(name)]; {
	case h.files[name+"/"] != nil:
		r.status = http.StatusMovedPermanently
		r.header.Set("Location", h.subpath+name+"/")
	case r.body == nil:
		r.status = http.StatusNotFound
		r.body = h.files["/404.html"]
		r.header.Set("Content-Type", "text/html")
	case isPage(name):
		r.header.Set("Content-Type", "text/html; charset=utf-8")
	case types != nil:
		r.header.Set("Content-Type", types[0])
	case path.Ext(name) == ".br":
		r.header.Set("Content-Encoding", "br")
	}
	return r
}

func gzipped(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.HuffmanOnly) // the level is valid, and a buffer takes every write
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

func withBrotli(data []byte) []byte {
	var out bytes.Buffer
	w := brotli.NewWriterLevel(&out, 1)
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}
