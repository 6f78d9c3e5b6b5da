package class

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// expectOnDisk checks the raw bytes of the database file and its log while the store is open.
func expectOnDisk(t *testing.T, dir string, want bool, texts ...string) {
	t.Helper()
	var raw string
	if onPostgres { // only the rows are under our control
		raw = dump(t, openStore(t, dir))
	} else {
		raw = readFile(t, dir, databaseFile) + readFile(t, dir, databaseFile+"-wal")
	}
	for _, text := range texts {
		if strings.Contains(raw, text) != want {
			t.Errorf("%q on disk: %v, want %v", text, !want, want)
		}
	}
}

func TestDeletedPeopleAreErased(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	r := newRoomIn(t, dir, pass)
	ada, bob := r.instructor("Ada"), r.visitor()
	id, code := ada.workshop("W", "kill-the-leader")
	r.visitor().post("/join", "code", code, "name", "Alias Name")
	bob.post("/join", "code", code, "name", "Bob Private")
	r.visitor().post("/join", "code", code, "name", "Cid Remains")
	bob.tell(news(0, "a private command"))
	people, err := r.store.Learners(ctx, id)
	noError(t, err)
	for _, l := range people {
		ada.post("/class/w/"+id+"/people/"+l.ID+"/until", "until", "2040-01-01T12:00")
	}
	ada.post("/class/w/"+id+"/people/"+people[0].ID+"/merge", "into", people[1].ID)
	ada.post("/class/w/"+id+"/mark",
		"learner", people[1].ID, "exercise", "kill-the-leader", "points", "1", "reason", "was in hospital")
	private := []string{"Alias Name", "Bob Private", "a private command", "was in hospital", people[1].ID}
	expectOnDisk(t, dir, true, private...)
	bob.post("/my/delete")
	if _, err := r.store.Submit(ctx, people[1].ID, "kill-the-leader", []byte("{}"), ""); !errors.Is(err, ErrNone) {
		t.Errorf("an upload that finished after the deletion: %v", err)
	}
	expectOnDisk(t, dir, false, private...)
	expectOnDisk(t, dir, true, "Cid Remains has until")
}

func TestPostponedErasureOfReleasedDataSurvivesARestart(t *testing.T) {
	sqliteOnly(t)
	ctx, dir := t.Context(), releasedData(t)
	s, err := Open(ctx, dir)
	noError(t, err)
	noError(t, s.Erase(ctx))
	s.postponeErasure(time.Now().Add(time.Hour))
	noError(t, s.Delete(ctx, releasedWorkshop, "pjbvbumidzgc5u5h"))
	private := []string{"Learner Two", "L. Two", "two@example.org"}
	expectOnDisk(t, dir, true, private...)
	noError(t, s.Close())
	noError(t, newRoomIn(t, dir, pass).store.Erase(ctx))
	expectOnDisk(t, dir, false, private...)
	expectOnDisk(t, dir, true, "Learner One has until")
}

func TestExtensionsDelayRetentionAndSolutions(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	r := newRoomIn(t, dir, pass)
	ada := r.instructor("Ada")
	id, code := ada.workshop("W", "kill-the-leader")
	w, err := r.store.ByCode(ctx, code)
	noError(t, err)
	bob, _, err := r.store.Join(ctx, w, "Bob Private")
	noError(t, err)
	until := time.Now().AddDate(0, 1, 0)
	noError(t, r.store.Extend(ctx, w, bob.ID, until))
	ada.post("/class/w/" + id + "/closing")
	if closed, err := r.store.closedSolutions(ctx); err != nil || !closed["kill-the-leader"] {
		t.Errorf("solutions are open during an extension: %v, %v", closed, err)
	}
	for want, cutoff := range []time.Time{until.Add(-time.Hour), until.Add(time.Hour)} {
		if gone, err := r.store.Expire(ctx, cutoff); err != nil || gone != want {
			t.Errorf("cutoff %v: deleted %d (%v), want %d", cutoff, gone, err, want)
		}
		expectOnDisk(t, dir, want == 0, "Bob Private")
	}
}
