package build

import (
	"html/template"

	"quorumlab/internal/course/content"
)

// Procedure is what a production procedure's two pages have in addition to their text.
type Procedure struct {
	URL, RehearsalURL string
	EtcdVersions      string // of the real etcd on which its present commands ran, if they did
}

// procedureOf returns nil for a page that is not a procedure.
func procedureOf(r *content.Reference) *Procedure {
	if r.Rehearsal == nil {
		return nil
	}
	return &Procedure{
		URL:          r.Address(),
		RehearsalURL: r.Address() + "rehearse/",
		EtcdVersions: content.VerifiedProcedureVersions(r),
	}
}

// addRehearsal puts a procedure next to a lab. Its configuration names no lesson, so the page records no progress, and
// runs each block on the cluster as it is: a learner must be able to break a step, and then roll back.
func (b *builder) addRehearsal(r *content.Reference) error {
	procedure := procedureOf(r)
	if procedure == nil {
		return nil
	}
	config := b.config(nil)
	config.Rehearsal = r.ID
	config.World = content.WorldOf(r.Rehearsal)
	config.Preludes = b.Kit.preludesOf(config.World)
	config.keepOnlyLessonIDs()
	return b.addPage(procedure.RehearsalURL+"index.html", Page{
		Kind:        "lesson",
		Address:     procedure.RehearsalURL,
		Title:       b.messages.must("procedure.rehearsal") + ": " + r.Title,
		Description: r.Summary,
		Config:      config,
		Procedure:   procedure,
		Lesson: &Lesson{
			Card:     Card{Title: r.Title, Summary: r.Summary},
			Members:  r.Rehearsal.Members,
			HTML:     template.HTML(r.Rehearsal.HTML),
			Contents: r.Rehearsal.Contents,

			HiddenControls: hiddenInLesson(r.Rehearsal),
		},
	})
}
