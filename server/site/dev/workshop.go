// Package dev serves a site while it is written: it
// makes anew what a change is about, and open pages reload by themselves. A
// mistake takes the place of the pages until it is mended.
//
// It is behind `make dev` and `quorumlab serve --watch`. Nothing of it is in the
// site; the pages it serves differ by one script in their head.
package dev

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"html"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// Workshop has the site as it is now. Change is for one goroutine, all else is
// safe for concurrent use.
type Workshop struct {
	Kit    func() (*build.Kit, error)                 // makes the kit anew
	Course func(kit *build.Kit) (*build.Built, error) // makes the site of a kit
	Static string                                     // the folder that the kit is made of; empty if it never changes
	Log    func(format string, args ...any)

	Subpath string // of the public URL, such as /etcd; empty at the root of a host

	kit *build.Kit // nil: it has to be made
	now atomic.Pointer[state]
}

// state is what there is to show.
type state struct {
	version string     // told from what it is made of: what changes nothing gives the same again
	site    *site.Site // as it last was without a mistake; nil: it never was
	mistake string     // in the way of a newer one; empty: there is none
	root    string     // Workshop.Subpath, as HTML

	next chan struct{} // closed when there is another state
}

// Change makes anew what the change of some files is about; that of none, all
// that was not made yet.
func (w *Workshop) Change(files ...string) {
	begin := time.Now()
	for _, file := range files {
		if below, err := filepath.Rel(w.Static, file); err == nil && w.Static != "" && filepath.IsLocal(below) {
			w.kit = nil
		}
	}
	changed := w.set(w.make())
	took := time.Since(begin).Round(time.Millisecond)
	switch s := w.now.Load(); {
	case s.mistake != "":
		w.Log("%s", s.mistake)
	case changed:
		w.Log("built in %s%s", took, after(files))
	}
}

// after names a few of the files that changed.
func after(files []string) string {
	switch more := len(files) - 3; {
	case len(files) == 0:
		return ""
	case more > 0:
		return fmt.Sprintf(", after changes to %s and %d more", strings.Join(files[:3], ", "), more)
	}
	return ", after changes to " + strings.Join(files, ", ")
}

func (w *Workshop) make() (*build.Built, error) {
	if w.kit == nil {
		kit, err := w.Kit()
		if err != nil {
			return nil, err
		}
		w.kit = kit
	}
	built, err := w.Course(w.kit)
	if err != nil {
		return nil, err
	}
	for _, advice := range built.Advice() {
		w.Log("advice: %s", advice)
	}
	return built, nil
}

// set shows what was made, or why nothing was, and says whether that is new.
func (w *Workshop) set(built *build.Built, err error) bool {
	before := w.now.Load()
	s := &state{root: html.EscapeString(w.Subpath), next: make(chan struct{})}
	if err != nil {
		s.mistake = strings.Join(once(strings.Split(err.Error(), "\n")), "\n")
		s.version = version([]byte(s.mistake))
		if before != nil {
			s.site = before.site
		}
	} else {
		s.site = built.Site()
		s.version = versionOf(s.site)
	}
	if before != nil && before.version == s.version {
		return false
	}
	w.now.Store(s)
	if before != nil {
		close(before.next)
	}
	return true
}

// once leaves out lines that were there before: a mistake in a template is one
// of every page.
func once(lines []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(lines, func(line string) bool {
		again := seen[line]
		seen[line] = true
		return again
	})
}

func versionOf(s *site.Site) string {
	var all strings.Builder
	for _, f := range s.List.Files {
		fmt.Fprintln(&all, f.Path, f.SHA256)
	}
	return version([]byte(all.String()))
}

func version(of []byte) string {
	sum := sha256.Sum256(of)
	return hex.EncodeToString(sum[:8])
}
