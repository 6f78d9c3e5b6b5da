package class

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestRestore goes back to a backup and keeps what was there; not below a running server.
func TestRestore(t *testing.T) {
	ctx, folder := t.Context(), t.TempDir()
	make := func(title string) {
		t.Helper()
		s, err := Open(ctx, folder)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if _, err := s.NewWorkshop(ctx, "ada", Rules{Title: title}, "lab", nil, []*Edition{{ID: "a"}}); err != nil {
			t.Fatal(err)
		}
		if title == "first" {
			if err := s.Backup(ctx, folder+"/backup"); err != nil {
				t.Fatal(err)
			}
		}
	}
	titles := func() string {
		t.Helper()
		s, err := Open(ctx, folder)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		all, err := s.words(ctx, "SELECT title FROM workshops ORDER BY title")
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(all, " ")
	}
	make("first")
	make("second")
	release, err := Lock(ctx, folder)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Restore(ctx, folder, folder+"/backup"); !errors.Is(err, ErrInUse) {
		t.Errorf("below a running server: %v", err)
	}
	release()
	if err := os.WriteFile(folder+"/letter", []byte("Dear Ada"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Restore(ctx, folder, folder+"/letter"); err == nil || titles() != "first second" {
		t.Errorf("a letter as a backup: %v, and there is %s", err, titles())
	}
	before, err := Restore(ctx, folder, folder+"/backup")
	if err != nil || titles() != "first" {
		t.Errorf("%v; there is %s, expected first", err, titles())
	}
	if _, err := Restore(ctx, folder, before); err != nil || titles() != "first second" {
		t.Errorf("and back: %v; there is %s", err, titles())
	}
	if left, _ := filepath.Glob(folder + "/restore-*"); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

// TestExpire lets old workshops go, with everybody in them, and no others.
func TestExpire(t *testing.T) {
	r := newRoom(t, pass)
	ada := r.instructor("Ada")
	old, code := ada.workshop("Old", "kill-the-leader")
	ada.workshop("New", "kill-the-leader")
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	bob.tell(news(0, "a"))
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 1))
	ada.post("/class/w/" + old + "/archive")
	for _, c := range []struct{ after, gone int }{{-1, 0}, {1, 1}, {1, 0}} {
		if gone, err := r.store.Expire(t.Context(), time.Now().Add(time.Duration(c.after)*time.Hour)); err != nil || gone != c.gone {
			t.Errorf("%d workshops are gone (%v), expected %d", gone, err, c.gone)
		}
	}
	for _, table := range []string{"learners", "works", "inputs", "submissions"} {
		if n := len(column(t, r.store, "SELECT 1 FROM "+table)); n != 0 {
			t.Errorf("%s: %d rows are left", table, n)
		}
	}
	if _, body := ada.get("/class/"); strings.Contains(body, "Old") || !strings.Contains(body, "New") {
		t.Errorf("the workshops: %s", body)
	}
}
