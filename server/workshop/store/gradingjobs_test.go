package store_test

import (
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

func TestASubmissionAndItsJobCommitTogether(t *testing.T) {
	PostgresOnly(t)
	c := NewCourse(t, "task="+QueuedTask)
	run, err := workshop.NewRawUpload(c.NewClient().Join("Ana").Learner, QueuedTask, []byte(workshop.ScriptMark+"good"))
	NoError(t, err)
	db := dbOf(c.Store)
	for rows, outcome := range []error{errors.New("roll back"), nil} {
		_ = db.TransactIfReady(t.Context(), sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error {
			_, err := c.Store.Work.InsertSubmission(tx, run, db.Micros())
			return errors.Join(err, outcome)
		})
		got, err := db.SelectStrings(t.Context(), "SELECT count(*) FROM submissions UNION SELECT count(*) FROM river_job")
		if !slices.Equal(got, []string{fmt.Sprint(rows)}) {
			t.Errorf("%v submissions and jobs (%v), want %d of each", got, err, rows)
		}
	}
	Execute(t, c.Store, "DELETE FROM river_job") // as after `class move`
	c.GradeUntil(workshop.StateJudged, c.Judging)
}
