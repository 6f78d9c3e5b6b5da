package store_test

import (
	"errors"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
)

func TestLearnersCannotHideBehindInvisibleCharacters(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	s := OpenStore(t, dir)
	w, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "a"}})
	NoError(t, err)
	add := func(name string) string {
		l, _, err := AddLearner(ctx, s, w, name)
		NoError(t, err)
		return l.ID
	}
	add("李明")
	// Earlier releases stored such names.
	Execute(t, s, "UPDATE learners SET name = ?, name_key = ? WHERE id = ?", "Bob Sample\u3164", "bob sample\u3164", add("Bob"))
	blank := add("Blank")
	Execute(t, s, "UPDATE learners SET name = ?1, name_key = ?1, key = 's1' WHERE id = ?2", "\u3164", blank)
	s = OpenStore(t, dir)
	for _, name := range []string{"\u3164", "\u2800\ufe0f", "李明\ufe00", "李\u200d明", "Bob Sample", "Bob\u2800Sample"} {
		if _, _, err := s.People.JoinWith(ctx, w, workshop.JoinRequest{Name: name, SomeoneElse: true}); !workshop.IsInvalid(err) {
			t.Errorf("joining as %+q: %v", name, err)
		}
	}
	if err := s.People.Rename(ctx, w, blank, "李明\u200c"); !workshop.IsInvalid(err) {
		t.Errorf("renaming to a look-alike: %v", err)
	}
	NoError(t, s.Erasure.EraseLearnersData(ctx, &workshop.Workshop{ID: w.ID}, blank))
}

func TestAccountsCannotHideBehindInvisibleCharacters(t *testing.T) {
	ctx, r := t.Context(), NewRoom(t, PassAll)
	s := r.Store.SignIn
	id, _ := r.NewInstructor("李明").NewWorkshop("W", "put-and-get")
	w, err := r.Store.Records.WorkshopByID(ctx, id)
	NoError(t, err)
	word, err := s.InviteStaff(ctx, w, "Guest", "assistant")
	NoError(t, err)
	invitation, err := s.Invitation(ctx, word)
	NoError(t, err)
	twin, err := s.AccountFor(ctx, "李明\ufe00", "another password")
	NoError(t, err)
	if err := s.AcceptInvitation(ctx, invitation, twin); !errors.Is(err, signinstore.ErrAccountExists) {
		t.Errorf("a look-alike account: %v", err)
	}

	// Earlier releases stored such names.
	r.NewInstructor("Twin")
	Execute(t, r.Store, "UPDATE instructors SET name = ? WHERE name = 'Twin'", "李明\u3164")
	for _, name := range []string{"李明", "李明\u3164"} {
		want := Column(t, r.Store, "SELECT id FROM instructors WHERE name = ?", name)[0]
		if got, err := s.SignIn(ctx, name, "correct horse"); got != want {
			t.Errorf("%+q signs in to %q (%v), want %q", name, got, err, want)
		}
		word, err := s.SetupLink(ctx, name)
		NoError(t, err)
		if got, err := s.LinkFor(ctx, word); got != name {
			t.Errorf("the link for %+q is for %+q (%v)", name, got, err)
		}
	}
}
