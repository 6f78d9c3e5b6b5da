package workstore

import (
	"context"
	"database/sql"
	"errors"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// SubmitSavedScripts queues the drafts of a runbook for grading in a lab, each as a [workshop.DraftRun] of the time when
// the server received it. A browser does not submit a script that a wrong check rejects.
func (s *Store) SubmitSavedScripts(ctx context.Context, tx *sql.Tx, workshopID, exercise, lab string) error {
	type draft struct {
		learner, script string
		saved, received int64
	}
	drafts, err := sqldb.SelectAll(ctx, tx, func(d *draft) []any { return []any{&d.learner, &d.script, &d.saved, &d.received} },
		"SELECT learner, body, saved, received FROM drafts WHERE item = ?2 AND learner IN "+sqldb.WorkshopEntries,
		workshopID, exercise)
	if err != nil {
		return err
	}
	for _, d := range drafts {
		if strings.TrimSpace(d.script) == "" {
			continue
		}
		run, err := workshop.NewRawUpload(d.learner, exercise, []byte(workshop.ScriptMark+d.script))
		if err != nil {
			return err
		}
		run.Unfinished = true
		run.DefaultLab(lab)
		if err := s.insertDraftRun(tx, run, max(d.saved, d.received)); err != nil { // earlier releases set only saved
			return err
		}
	}
	return nil
}

// insertDraftRun skips a learner who has reached a limit, so that one learner cannot block a correction.
func (s *Store) insertDraftRun(tx *sql.Tx, run *workshop.Upload, sent int64) error {
	if _, err := tx.Exec("SAVEPOINT draft_run"); err != nil {
		return err
	}
	one, err := s.InsertSubmission(tx, run, sent)
	if _, full := errors.AsType[sqldb.NoSpaceError](err); full || errors.Is(err, workshop.ErrTries) {
		_, err = tx.Exec("ROLLBACK TO draft_run")
	} else if err == nil {
		_, err = tx.Exec("UPDATE submissions SET role = ? WHERE id = ? AND unfinished = 1", string(workshop.DraftRun), one.ID)
	}
	if err != nil {
		return err
	}
	_, err = tx.Exec("RELEASE draft_run")
	return err
}
