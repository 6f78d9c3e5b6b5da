package build

import "errors"

const (
	introTemplate  = "intro.html"
	finishTemplate = "finish.html"
)

// pageAddress returns the address of one of the track's own pages. static/src/page/course/tracks.ts has the same rule.
func (t Track) pageAddress(name string) string { return "/tracks/" + t.ID + "/" + name + "/" }

// IntroMinutes returns how long the introduction takes.
func (Track) IntroMinutes() int { return 1 }

// StartURL returns where a learner begins the track.
func (t Track) StartURL() string {
	if t.Intro {
		return t.pageAddress("intro")
	}
	return t.Steps[0].URL
}

// addTrackPages adds each track's finish page, and its introduction if it has one.
func (b *builder) addTrackPages() error {
	t := b.messages.must
	introTitle, introText := t("intro.title"), t("intro.description") // checkMessages wants every message used
	finishText := t("finish.description")
	var errs []error
	add := func(page Page) {
		page.Address = page.Track.pageAddress(page.Kind)
		errs = append(errs, b.addPage(page.Address+"index.html", page))
	}
	for i := range b.tracks {
		track := &b.tracks[i]
		add(Page{Kind: "finish", Title: track.Title, Description: finishText, Track: track})
		if track.Intro {
			add(Page{Kind: "intro", Title: introTitle, Description: introText, Track: track, Config: b.introConfig()})
		}
	}
	return errors.Join(errs...)
}

// introConfig begins with one member, as the first scene does.
func (b *builder) introConfig() *Config {
	config := b.config(nil)
	config.Intro = true
	config.World.Members = 1
	config.Preludes = b.Kit.preludesOf(config.World)
	config.Checker = nil
	config.keepOnlyLessonIDs()
	return config
}
