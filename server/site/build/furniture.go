package build

import (
	"errors"
	"fmt"
	"html"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/recovery"
	"quorumlab/server/site/headers"
)

// hostingOnly are files that speak to a static host, not to a browser.
var hostingOnly = map[string]bool{"/_headers": true, "/.assetsignore": true}

// addFurniture adds what machines ask a site for.
func (b *builder) addFurniture() error {
	b.files.add("/_headers", []byte(headers.FileFor(slices.Collect(maps.Keys(b.files)))))
	// Cloudflare compresses text automatically, but pages request compressed WebAssembly files by name.
	b.files.add("/.assetsignore", []byte("*.br\n*.gz\n!*.wasm.br\n!*.wasm.gz\n"))
	robots := "User-agent: *\nAllow: /\n"
	if b.URL != "" { // the addresses of a sitemap are whole
		robots += "Sitemap: " + b.URL + "/sitemap.xml\n"
		b.files.add("/sitemap.xml", []byte(b.sitemap()))
	}
	b.files.add("/robots.txt", []byte(robots))
	b.files.add("/exercise.schema.json", exercises.Schema()) // for authors elsewhere: their editors read it
	b.files.add("/"+recovery.FileName, []byte(recovery.Script()))
	b.files.add("/"+recovery.ChecksumFileName, []byte(recovery.Checksum()))
	return nil
}

func (b *builder) sitemap() string {
	var out strings.Builder
	out.WriteString(`<?xml version="1.0" encoding="UTF-8"?><urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">`)
	for _, f := range b.files.sorted() {
		if address, found := strings.CutSuffix(f.Path, "index.html"); found && !strings.HasPrefix(f.Path, headers.EmbedPrefix) {
			fmt.Fprintf(&out, "<url><loc>%s</loc></url>", html.EscapeString(b.URL+address))
		}
	}
	out.WriteString("</urlset>\n")
	return out.String()
}

// checkLinks holds every link of lessons and tasks to a page or file that
// exists; links to other sites are the reader's. Beside an instructor's own
// texts, those of the course are not asked: they were when it was built, and a
// part that they point to may be gone from a lesson that took the place of
// another.
func (b *builder) checkLinks() error {
	var mistakes []error
	beside := slices.ContainsFunc(b.texts, func(t text) bool { return t.own })
	for _, text := range b.texts {
		if beside && !text.own {
			continue
		}
		for _, link := range text.page.Links {
			err := b.checkLink(text.file, text.address, link.URL, link.Line)
			if why := text.page.ImageProblem(link); err != nil && why != "" {
				err = content.Problem{File: text.file, Line: link.Line, Text: why}
			}
			mistakes = append(mistakes, err)
		}
	}
	return errors.Join(mistakes...)
}

func (b *builder) checkLink(source, address, url string, line int) error {
	url, fragment, _ := strings.Cut(url, "#")
	if strings.Contains(url, ":") {
		return nil // https:, mailto:
	}
	url, _, _ = strings.Cut(url, "?")
	target := address
	if url != "" {
		target = path.Join(path.Dir(address+"x"), url)
		if strings.HasPrefix(url, "/") {
			target = url
		}
	}
	f := b.files[target]
	for _, candidate := range []string{"index.html", "/index.html"} {
		if f == nil {
			f = b.files[target+candidate]
		}
	}
	if f == nil {
		return fmt.Errorf("%s:%d: broken link to %s", source, line, url)
	}
	if fragment != "" && !strings.Contains(string(f.data), `id="`+fragment+`"`) {
		return fmt.Errorf("%s:%d: %s has no anchor #%s", source, line, f.Path, fragment)
	}
	return nil
}
