package records

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// LoadAttempts returns attempts as they are stored. [workshop.Workshop.AttemptAt] adds the ends that are not recorded.
func LoadAttempts(ctx context.Context, db sqldb.Querier, people ...*workshop.Learner) (map[string]workshop.ExamAttempts, error) {
	all := map[string]workshop.ExamAttempts{}
	var a workshop.ExamAttempt
	var shift int64
	var breaks []byte
	var damaged error
	err := sqldb.EntriesOf(people).Each(ctx, db, `SELECT learner, id, began, minutes, shift, breaks, stopped, finished, reason
		FROM exam_attempts WHERE learner IN {entries} ORDER BY began, id`,
		[]any{&a.ID, sqldb.TimeColumn(&a.Began), &a.Minutes, &shift, &breaks, sqldb.TimeColumn(&a.Stopped), sqldb.TimeColumn(&a.Cutoff), &a.Reason},
		func(l *workshop.Learner) {
			if a.Shift, a.Breaks = time.Duration(shift)*time.Microsecond, nil; len(breaks) > 0 {
				damaged = cmp.Or(damaged, json.Unmarshal(breaks, &a.Breaks))
			}
			all[l.ID] = append(all[l.ID], a)
		})
	return all, cmp.Or(err, damaged)
}

// SaveAttempt also has the person's saved work graded if the attempt has ended.
func (s *Store) SaveAttempt(tx *sql.Tx, l *workshop.Learner, a workshop.ExamAttempt) error {
	breaks, err := json.Marshal(a.Breaks)
	if err != nil {
		return err
	}
	_, err = tx.Exec("UPDATE exam_attempts SET minutes = ?, shift = ?, breaks = ?, stopped = ?, finished = ?, reason = ? WHERE id = ?",
		a.Minutes, a.Shift.Microseconds(), string(breaks), sqldb.MicrosOf(a.Stopped), sqldb.MicrosOf(a.Cutoff), string(a.Reason), a.ID)
	if err != nil || a.InProgress() {
		return err
	}
	return s.GradeNow(tx, sqldb.PersonEntries, l.ID)
}

// ExamAttempts returns the stored attempts of all of a person's entries.
func (s *Store) ExamAttempts(ctx context.Context, l *workshop.Learner) (workshop.ExamAttempts, error) {
	all, err := LoadAttempts(ctx, s.db.Read, l)
	return all[l.ID], err
}
