package build

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// LaunchPage is the page of a packaged site that a learning management system opens. It shows the others in a frame.
const LaunchPage = "/launch.html"

const launchTemplate = "scorm.html"

// Packaging asks for a site that runs inside a learning management system, whose file server has no directory index
// and whose origin is not ours. Such a site has no service worker, no embedded pages and no memory images.
type Packaging struct {
	Track string // the ID of the track that learners must complete; empty for the whole course

	Module string // the ID of a module to complete instead of a track
}

// UnknownTrackError is the error of [Site] for a [Packaging] whose track the course does not have.
type UnknownTrackError struct {
	ID    string
	Valid []string
}

func (e *UnknownTrackError) Error() string {
	if len(e.Valid) == 0 {
		return fmt.Sprintf("unknown track %q; this course has no tracks", e.ID)
	}
	return fmt.Sprintf("unknown track %q; the tracks are %s", e.ID, strings.Join(e.Valid, ", "))
}

// Package returns what a learner must complete in a packaged site, and otherwise nil. The whole course has no ID.
func (b *Built) Package() *Track { return b.packaged }

// preparePackage chooses the steps of a packaged site, and removes from the kit what such a site does not use.
func (b *builder) preparePackage() error {
	if b.Packaging == nil {
		return nil
	}
	if b.Packaging.Module != "" {
		track, err := b.moduleAsTrack(b.Packaging.Module)
		if err != nil {
			return err
		}
		b.tracks = []Track{track}
		b.packaged = &b.tracks[0]
	} else if b.packaged = b.wholeCourse(); b.Packaging.Track != "" {
		i := slices.IndexFunc(b.tracks, func(t Track) bool { return t.ID == b.Packaging.Track })
		if i < 0 {
			unknown := &UnknownTrackError{ID: b.Packaging.Track}
			for _, track := range b.tracks {
				unknown.Valid = append(unknown.Valid, track.ID)
			}
			return unknown
		}
		b.packaged, b.tracks = &b.tracks[i], b.tracks[i:i+1]
	}
	kit := *b.Kit
	kit.Offline, kit.Preludes = "", slices.Clone(kit.Preludes)
	for i := range kit.Preludes {
		delete(b.files, kit.Preludes[i].Image) // together, they are half the size of the lab
		kit.Preludes[i].Image = ""
	}
	b.Kit = &kit
	return nil
}

// wholeCourse has every listed lesson and the exercises on its page. Programming exercises do not count: they
// need quorumlab and a compiler on the learner's machine, and a package passes only when every step is complete.
func (b *builder) wholeCourse() *Track {
	course := &Track{Title: cmp.Or(b.brand.Name, b.Kit.Messages["site.name"])}
	for _, l := range b.listed() {
		sources := []stepSource{{Lesson: l.ID}}
		for _, e := range b.ofLesson(l) {
			if b.listedUnder(e) == l.ID && !e.Program { // a lesson can also show another lesson's exercise
				sources = append(sources, stepSource{Exercise: e.ID})
			}
		}
		for _, source := range sources {
			step, _ := b.trackStep(source) // fails only for an unknown ID or an exam task
			course.Steps = append(course.Steps, step)
		}
	}
	return course
}

func (b *builder) addLaunch() error {
	if b.packaged == nil {
		return nil
	}
	return b.addPage(LaunchPage, Page{Kind: "scorm", Address: LaunchPage, Title: b.packaged.Title})
}

// localLink captures the path of a link without a scheme or host.
var localLink = regexp.MustCompile(`(<(?:a|link)\b[^>]*? href=")(/?[^/":?#][^":?#]*)(["?#])`)

// nameIndexes makes the links to directories name their index.html. static/src/page/site.ts does so for scripts.
func nameIndexes(page []byte) []byte {
	return localLink.ReplaceAllFunc(page, func(link []byte) []byte {
		parts := localLink.FindSubmatch(link)
		target := string(parts[2])
		if len(path.Ext(target)) > 1 {
			return link
		}
		return slices.Concat(parts[1], []byte(strings.TrimSuffix(target, "/")+"/index.html"), parts[3])
	})
}
