package examstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// AppendSealed is [workstore.Store.AppendInputs] for a sealed task. It also decides whether the inputs join the main run.
func (s *Store) AppendSealed(
	ctx context.Context, by *workshop.Learner, task, device, attempt string, news *workshop.News,
) (have int, relation workshop.Relation, err error) {
	if err := news.Check(); err != nil {
		return 0, "", err
	}
	news.Take = true // the main run decides between devices
	added := 0
	err = s.changeOwnAttempts(ctx, by.ID,
		func(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, attempts workshop.ExamAttempts) error {
			arrival := workshop.Arrival{Now: s.db.Now(), KnownBreaks: news.Breaks}
			if work, err := sqldb.First(s.work.WorksWhere(ctx, tx, "id = ?", news.Run)); err == nil {
				if attempt = work.Attempt; work.Device == device {
					arrival.Since = work.Seen
				}
			} else if workshop.IgnoreNone(err) != nil {
				return err
			}
			err := tx.QueryRow("SELECT coalesce(max(seen), 0) FROM works WHERE learner IN "+sqldb.PersonEntries+
				" AND device = ?2 AND attempt = ?3", l.ID, device, attempt).Scan(sqldb.TimeColumn(&arrival.Contact))
			if err != nil {
				return err
			}
			before, err := s.work.LoadTaskRuns(ctx, tx, l, task, attempt)
			if err != nil {
				return err
			}
			if have, err = s.work.AppendInputsIn(ctx, tx, by.EntryID(), task, device, attempt, news, &added); err != nil {
				return err
			}
			if arrival.Recording, _, err = workstore.LoadRecording(ctx, tx, news.Run); err != nil {
				return err
			}
			if err := workshop.CheckSealedInputs(arrival.Inputs); err != nil {
				return err
			} else if added > 0 && len(arrival.Inputs) > workshop.MaxSealedInputs {
				return workshop.ErrRunTooLong
			}
			i := slices.IndexFunc(attempts, func(a workshop.ExamAttempt) bool { return a.ID == attempt })
			if relation = workshop.IsHeld; i < 0 { // a restore has lost the attempt
				return nil
			}
			arrival.Attempt = w.AttemptAt(arrival.Now, time.Time{}, l, attempts[i])
			admission := before.Admit(arrival)
			if relation = admission.Relation; !arrival.Attempt.InProgress() {
				err = s.records.GradeNow(tx, sqldb.PersonEntries, l.ID)
			}
			if err != nil {
				return err
			}
			return recordAdmission(tx, []any{l.ID, task, attempt}, news.Run, admission)
		})
	return have, relation, workstore.CountInputs(added, err)
}

// recordAdmission stores what became of an upload of a run. task has the arguments of ofTask.
func recordAdmission(tx *sql.Tx, task []any, run string, a workshop.Admission) error {
	err := sqldb.CheckCount(tx, workshop.MaxTaskRuns, workshop.ErrTooManyRuns, "SELECT count(*) FROM works WHERE "+workstore.OfTask, task...)
	if err != nil || !a.Grows {
		return err
	}
	// Declined inputs leave the main run for good once it has continued without them.
	_, err = tx.Exec("UPDATE works SET joined = CASE WHEN id = ?4 THEN inputs ELSE ?5 END WHERE "+workstore.OfTask+
		" AND (id = ?4 OR joined > ?5)", append(task, run, a.Kept)...)
	if err == nil {
		_, err = tx.Exec("UPDATE submissions SET role = ?4 WHERE "+workstore.OfTask+" AND role = ?5 AND decision = ?6",
			append(task, string(workshop.DroppedRun), string(workshop.FlaggedRun), int(scoring.Declined))...)
	}
	if err == nil && a.Doubted {
		_, err = tx.Exec(`UPDATE inputs SET doubted_from = ?2
			WHERE work = ?1 AND place = (SELECT max(place) FROM inputs WHERE work = ?1)`, run, max(1, a.Kept))
	}
	return err
}

// SaveSealedRun stores a whole run of a sealed task like any other upload, unless the server has its inputs. It returns
// the ID of a saved run that has them.
func (s *Store) SaveSealedRun(
	ctx context.Context, l *workshop.Learner, device, attempt string, rec recording.Recording,
) (string, error) {
	stored, err := s.work.TaskRuns(ctx, l, rec.Exercise.ID, attempt)
	if err != nil {
		return "", err
	} else if known := stored.Containing(rec.Inputs); known != nil {
		return known.ID, nil
	}
	news := &workshop.News{Run: workshop.NewID(), Ticks: rec.Ticks}
	for _, input := range rec.Inputs {
		text, err := json.Marshal(input)
		if err != nil {
			return "", err
		}
		news.Inputs = append(news.Inputs, text)
	}
	rec.Inputs = nil
	if news.Begun, err = json.Marshal(rec); err != nil {
		return "", err
	}
	_, _, err = s.AppendSealed(ctx, l, rec.Exercise.ID, device, attempt, news)
	return news.Run, err
}
