package store_test

import (
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
)

// TestSessions: somebody has so many at the most, and the oldest end.
func TestSessions(t *testing.T) {
	s := OpenStore(t, t.TempDir())

	var cookies []string
	for range signinstore.MaxSessions + 1 {
		cookie, _, err := s.SignIn.RenewSession(t.Context(), signinstore.Session{}, workshop.Person{Instructor: "ada"})
		if err != nil {
			t.Fatal(err)
		}
		cookies = append(cookies, cookie)
	}
	for i, there := range map[int]bool{0: false, 1: true, signinstore.MaxSessions: true} {
		if who, err := SessionOwner(t.Context(), s, cookies[i]); err != nil || (who.Instructor == "ada") != there {
			t.Errorf("session %d: %+v, %v", i, who, err)
		}
	}
}
