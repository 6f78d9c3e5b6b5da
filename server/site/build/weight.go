package build

import (
	"fmt"
	"path"
	"regexp"
	"strings"
)

// What a lesson's page may weigh: scripts and style sheets, after brotli. Fonts
// are not among them: no text waits for one.
const (
	maxBeforeLab = 70_000  // what the page loads by itself
	maxWithLab   = 400_000 // and all that it loads later, but lab.wasm
	maxEditor    = 200_000 // what vi and nano load at the first edit, beside all that
	maxLab       = 6_000_000
)

// editorScript begins the address of the script with the editor over the terminal.
const editorScript = "/assets/pane-"

// otherPageScript matches the scripts that only the on-call page, /live/ and an introduction load.
var otherPageScript = regexp.MustCompile(`^/assets/(oncall|page|intro)-`)

var assetIn = regexp.MustCompile(`(?:src|href)="[./]*(/assets/[^"]+\.(?:js|css))"`)

// CheckWeight adds up what lessons' pages load, says how much the heaviest one
// does, and holds it to its budget.
func (b *Built) CheckWeight(log func(format string, args ...any)) error {
	heaviest, before, with := "", int64(0), int64(0)
	for _, lesson := range b.lessons {
		first, all := b.weigh("/lessons/" + lesson.ID + "/index.html")
		if all > with {
			heaviest, before, with = lesson.ID, first, all
		}
	}
	if heaviest == "" {
		return nil
	}
	log("scripts and styles of a lesson, after brotli: %.1f kB before the lab (of %d), %.1f kB with it (of %d)",
		float64(before)/1000, maxBeforeLab/1000, float64(with)/1000, maxWithLab/1000)
	if before > maxBeforeLab || with > maxWithLab {
		return fmt.Errorf("the page of lesson %s is over its budget: %d of %d bytes before the lab, %d of %d with it",
			heaviest, before, maxBeforeLab, with, maxWithLab)
	}
	return b.checkEditor(log)
}

func (b *Built) checkEditor(log func(format string, args ...any)) error {
	for name := range b.files {
		if !strings.HasPrefix(name, editorScript) {
			continue
		}
		weight := b.packedBytes(name)
		log("the editor over the terminal, after brotli: %.1f kB (of %d)", float64(weight)/1000, maxEditor/1000)
		if weight > maxEditor {
			return fmt.Errorf("%s is over its budget: %d of %d bytes", name, weight, maxEditor)
		}
	}
	return nil
}

// quickToBest is how much larger Quick makes lab.wasm than Best, which takes minutes: two
// builds had 1.2071 and 1.2073.
const quickToBest = 1.207

// CheckLab holds lab.wasm to its budget, as Best has packed it, or would have: quick says
// that [Quick] has.
func (b *Built) CheckLab(quick bool, log func(format string, args ...any)) error {
	weight := b.packedBytes(b.kit.Lab.Path)
	if quick {
		weight = int64(float64(weight) / quickToBest)
	}
	return CheckPacked(weight, log)
}

// CheckPacked is CheckLab for who knows its bytes after brotli.
func CheckPacked(weight int64, log func(format string, args ...any)) error {
	log("lab.wasm after brotli: %.3f MB (of %.1f)", float64(weight)/1e6, maxLab/1e6)
	if weight > maxLab {
		return fmt.Errorf("lab.wasm is over its budget: %d of %d bytes after brotli; see docs/develop/building.md", weight, maxLab)
	}
	return nil
}

func isFont(name string) bool { return path.Ext(name) == ".woff2" }

// weigh gives the bytes of a page's scripts and styles: those that come with
// it, and with those that come later.
func (b *Built) weigh(page string) (first, all int64) {
	early := map[string]bool{}
	for _, m := range assetIn.FindAllStringSubmatch(string(b.files[page].data), -1) {
		b.follow(m[1], early, false)
	}
	late := map[string]bool{b.kit.Assets[WorkerAsset]: true}
	for name := range early {
		b.follow(name, late, true)
	}
	for name := range early {
		first += b.packedBytes(name)
		late[name] = true
	}
	for name := range late {
		all += b.packedBytes(name)
	}
	return first, all
}

// follow adds a script and all that it imports; dynamic says that imports which
// happen later count too.
func (b *Built) follow(name string, seen map[string]bool, dynamic bool) {
	if seen[name] || isFont(name) {
		return
	}
	seen[name] = true
	for _, of := range b.kit.Imports[name] {
		if strings.HasPrefix(of.Path, editorScript) && !strings.HasPrefix(name, editorScript) {
			continue
		}
		if !of.Later || dynamic && !otherPageScript.MatchString(of.Path) {
			b.follow(of.Path, seen, dynamic)
		}
	}
}

func (b *Built) packedBytes(name string) int64 {
	f := b.files[name]
	switch {
	case f == nil:
		return 0
	case f.br != nil:
		return int64(len(f.br))
	}
	return f.Bytes
}
