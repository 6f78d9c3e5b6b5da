package store_test

import (
	"database/sql"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store/sqldb"
)

func TestQuotas(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Store.SetQuotas(1<<20, 3<<19)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	route, body, response := ana.Fill()
	ExpectText(t, response, "Your storage quota", `"definite":false`)
	ExpectText(t, c.Page(""), "of their 1 MB quota")
	_, _, response = ben.Fill()
	ExpectText(t, response, "workshop's storage quota")
	c.Staff("/people/"+ana.Learner+"/free-space", "")
	ana.Do(200, route, body)
	c.ExpectTotal(6)
}

func TestUploadsLeaveSpaceForStaff(t *testing.T) {
	SQLiteOnly(t)
	c := NewCourse(t, "task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	dbOf(c.Store).Storage.Free = func() int64 {
		used, unused, err := dbOf(c.Store).FileUsage(t.Context())
		NoError(t, err)
		return sqldb.MinFree + 2<<20 - used - unused
	}
	_, _, response := ana.Fill()
	ExpectText(t, response, "disk is full")
	if err := c.Store.Ready(t.Context()); err != sqldb.ErrDiskFull {
		t.Errorf("readiness: %v", err)
	}
	c.Instructor = c.NewClient()
	c.Instructor.Do(303, "POST /class/sign-in", "name=Instructor&password=correct horse")
	ExpectText(t, c.Page("/storage"), "disk is full", "Ana")
	c.Staff("/people/"+ana.Learner+"/delete", "")
	c.Staff("/people/"+ana.Learner+"/erase", "")
	NoError(t, c.Store.Ready(t.Context()))
	c.NewClient().Join("Ben")
}

func TestOnlyStaffUseTheReserve(t *testing.T) {
	SQLiteOnly(t)
	c := NewCourse(t, "task="+ExerciseA)
	ana, reserve := c.NewClient().Join("Ana"), string(dbOf(c.Store).Storage.Reserve)
	NoError(t, c.Store.HoldReserve())
	_, err := dbOf(c.Store).Writer.DB.Exec("PRAGMA max_page_count = 1") // SQLite now fails as it does on a full disk
	NoError(t, err)
	ana.Fill()
	if !sqldb.Exists(reserve) || c.Store.Ready(t.Context()) == nil {
		t.Error("after a failed upload, the reserve must exist and the store must not be ready")
	}
	NoError(t, dbOf(c.Store).TransactUsingReserve(t.Context(), sqldb.NoLock, func(tx *sql.Tx) (err error) {
		if sqldb.Exists(reserve) {
			_, err = tx.Exec("UPDATE workshops SET plan = ?", strings.Repeat("x", 1<<20))
		}
		return err
	}))
	if sqldb.Exists(reserve) {
		t.Error("the reserve was not released")
	}
}
