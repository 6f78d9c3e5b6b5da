package store_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

// expectOnDisk checks the raw bytes of the database file and its log while the store is open.
func expectOnDisk(t *testing.T, dir string, want bool, texts ...string) {
	t.Helper()
	var raw string
	if OnPostgres { // only the rows are under our control
		raw = Dump(t, OpenStore(t, dir))
	} else {
		raw = ReadFile(t, dir, DatabaseFile) + ReadFile(t, dir, DatabaseFile+"-wal")
	}
	for _, text := range texts {
		if strings.Contains(raw, text) != want {
			t.Errorf("%q on disk: %v, want %v", text, !want, want)
		}
	}
}

func TestDeletedPeopleAreErased(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	r := NewRoomIn(t, dir, PassAll)
	ada, bob := r.NewInstructor("Ada"), r.NewVisitor()
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	r.NewVisitor().SendForm("/join", "code", code, "name", "Alias Name")
	bob.SendForm("/join", "code", code, "name", "Bob Private")
	r.NewVisitor().SendForm("/join", "code", code, "name", "Cid Remains")
	bob.SendNews(NewsOf(0, "a private command"))
	people, err := r.Store.Records.Learners(ctx, id)
	NoError(t, err)
	for _, l := range people {
		ada.SendForm("/class/w/"+id+"/people/"+l.ID+"/until", "until", "2040-01-01T12:00")
	}
	ada.SendForm("/class/w/"+id+"/people/"+people[0].ID+"/merge", "into", people[1].ID)
	ada.SendForm("/class/w/"+id+"/mark",
		"learner", people[1].ID, "exercise", "kill-the-leader", "points", "1", "reason", "was in hospital")
	private := []string{"Alias Name", "Bob Private", "a private command", "was in hospital", people[1].ID}
	expectOnDisk(t, dir, true, private...)
	Execute(t, r.Store, "UPDATE workshops SET approve_erasure = 0")
	bob.SendForm("/my/delete")
	if _, err := AddSubmission(ctx, r.Store, people[1].ID, "kill-the-leader", []byte("{}")); !errors.Is(err, workshop.ErrNone) {
		t.Errorf("an upload that finished after the deletion: %v", err)
	}
	expectOnDisk(t, dir, false, private...)
	expectOnDisk(t, dir, true, "Cid Remains has until")
}

func TestPostponedErasureOfReleasedDataSurvivesARestart(t *testing.T) {
	SQLiteOnly(t)
	ctx, dir := t.Context(), ReleasedData(t)
	s, err := store.Open(ctx, dir)
	NoError(t, err)
	NoError(t, s.Erase(ctx))
	dbOf(s).Eraser.Next = time.Now().Add(time.Hour)
	NoError(t, s.Erasure.ErasePerson(ctx, &workshop.Workshop{ID: ReleasedWorkshop}, "pjbvbumidzgc5u5h", "Erased a person"))
	private := []string{"Learner Two", "L. Two", "two@example.org"}
	expectOnDisk(t, dir, true, private...)
	NoError(t, s.Close())
	NoError(t, NewRoomIn(t, dir, PassAll).Store.Erase(ctx))
	expectOnDisk(t, dir, false, private...)
	expectOnDisk(t, dir, true, "Learner One has until")
}

func TestExtensionsDelayRetentionAndSolutions(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	r := NewRoomIn(t, dir, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	w, err := r.Store.Workshops.ByCode(ctx, code)
	NoError(t, err)
	bob, _, err := AddLearner(ctx, r.Store, w, "Bob Private")
	NoError(t, err)
	until := time.Now().AddDate(0, 1, 0)
	NoError(t, r.Store.Workshops.ExtendSection(ctx, w, bob.ID, "", until))
	ada.SendForm("/class/w/" + id + "/closing")
	if closed, err := r.Store.Workshops.ClosedSolutions(ctx); err != nil || !closed["kill-the-leader"] {
		t.Errorf("solutions are open during an extension: %v, %v", closed, err)
	}
	for want, cutoff := range []time.Time{until.Add(-time.Hour), until.Add(time.Hour)} {
		if gone, err := r.Store.Erasure.Expire(ctx, cutoff); err != nil || gone != want {
			t.Errorf("cutoff %v: deleted %d (%v), want %d", cutoff, gone, err, want)
		}
		expectOnDisk(t, dir, want == 0, "Bob Private")
	}
}

// TestExpire lets old workshops go, with everybody in them, and no others.
func TestExpire(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	old, code := ada.NewWorkshop("Old", "kill-the-leader")
	ada.NewWorkshop("New", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	bob.SendNews(NewsOf(0, "a"))
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 1))
	ada.SendForm("/class/w/" + old + "/archive")
	for _, c := range []struct{ after, gone int }{{-1, 0}, {1, 1}, {1, 0}} {
		if gone, err := r.Store.Erasure.Expire(t.Context(), time.Now().Add(time.Duration(c.after)*time.Hour)); err != nil || gone != c.gone {
			t.Errorf("%d workshops are gone (%v), expected %d", gone, err, c.gone)
		}
	}
	for _, table := range []string{"learners", "works", "inputs", "submissions"} {
		if n := len(Column(t, r.Store, "SELECT 1 FROM "+table)); n != 0 {
			t.Errorf("%s: %d rows are left", table, n)
		}
	}
	if _, body := ada.Visit("/class/"); strings.Contains(body, "Old") || !strings.Contains(body, "New") {
		t.Errorf("the workshops: %s", body)
	}
}
