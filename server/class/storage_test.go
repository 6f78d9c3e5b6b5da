package class

import (
	"database/sql"
	"strings"
	"testing"
)

// fill uploads large runs until the server refuses one, and returns that request and the response.
func (b *client) fill() (route, body, response string) {
	for range 100 {
		route, body = b.start(exerciseA).enter(`{"type":"line","text":"` + strings.Repeat("x", 50_000) + `"}`).update()
		if status, _ := b.send(route, body); status != 200 {
			break
		}
	}
	return route, body, b.do(507, route, body)
}

func TestQuotas(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	c.store.SetQuotas(1<<20, 3<<19)
	ana, ben := c.client().join("Ana"), c.client().join("Ben")
	ana.submit(ana.start(exerciseA).commands(6))
	route, body, response := ana.fill()
	expectText(t, response, "Your storage quota", `"definite":false`)
	expectText(t, c.page(""), "of their 1 MB quota")
	_, _, response = ben.fill()
	expectText(t, response, "workshop's storage quota")
	c.staff("/people/"+ana.learner+"/free-space", "")
	ana.do(200, route, body)
	c.expectTotal(6)
}

func TestUploadsLeaveSpaceForStaff(t *testing.T) {
	sqliteOnly(t)
	c := newCourse(t, "task="+exerciseA)
	ana := c.client().join("Ana")
	c.store.setFreeSpace(func() int64 {
		used, unused, err := c.store.fileUsage(t.Context())
		noError(t, err)
		return minFree + 2<<20 - used - unused
	})
	_, _, response := ana.fill()
	expectText(t, response, "disk is full")
	if err := c.store.Ready(t.Context()); err != errDiskFull {
		t.Errorf("readiness: %v", err)
	}
	c.instructor = c.client()
	c.instructor.do(303, "POST /class/sign-in", "name=Instructor&password=correct horse")
	expectText(t, c.page("/storage"), "disk is full", "Ana")
	c.staff("/people/"+ana.learner+"/delete", "")
	c.staff("/people/"+ana.learner+"/erase", "")
	noError(t, c.store.Ready(t.Context()))
	c.client().join("Ben")
}

func TestOnlyStaffUseTheReserve(t *testing.T) {
	sqliteOnly(t)
	c := newCourse(t, "task="+exerciseA)
	ana, reserve := c.client().join("Ana"), c.store.reservePath()
	noError(t, c.store.HoldReserve())
	_, err := c.store.writePool().Exec("PRAGMA max_page_count = 1") // SQLite now fails as it does on a full disk
	noError(t, err)
	ana.fill()
	if !exists(reserve) || c.store.Ready(t.Context()) == nil {
		t.Error("after a failed upload, the reserve must exist and the store must not be ready")
	}
	noError(t, c.store.change(t.Context(), noLock, func(tx *sql.Tx) (err error) {
		if exists(reserve) {
			_, err = tx.Exec("UPDATE workshops SET plan = ?", strings.Repeat("x", 1<<20))
		}
		return err
	}))
	if exists(reserve) {
		t.Error("the reserve was not released")
	}
}
