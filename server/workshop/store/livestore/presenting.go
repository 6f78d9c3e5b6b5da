package livestore

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/sqldb"
)

// UpdatePresentation validates and stores a presenter's update, and only then announces it, so that followers never
// wait for inputs that the database lacks. It returns ErrGap if the update does not continue the stored run.
func (s *Store) UpdatePresentation(
	ctx context.Context, p *Presentation, presenter string, u *workshop.PresenterUpdate,
) error {
	err := u.Check()
	switch {
	case err != nil:
	case u.Scene == nil && u.Begun == nil && len(u.Inputs) == 0 && !u.End && !u.Take:
		_, err = p.continuedBy(ctx, s.db.Read, u)
	default:
		err = s.db.TransactIfReady(ctx, sqldb.LockPart(p.workshop, p.ID), func(tx *sql.Tx) (err error) {
			p.revision, err = s.storeUpdate(ctx, tx, p.ID, presenter, u)
			return err
		})
	}
	if err == nil {
		s.hub.Publish(live.Horizon{Topic: p.ID, Revision: p.revision, Sequence: u.Sequence, Tick: u.Tick, Look: u.Look})
	}
	return err
}

// continuedBy checks that an update continues the current run, and returns its inputs that are not stored yet.
func (p *Presentation) continuedBy(ctx context.Context, db sqldb.Querier, u *workshop.PresenterUpdate) ([]recording.Input, error) {
	switch {
	case !p.Ended.IsZero():
		return nil, workshop.ErrPresentationEnded
	case p.tab != u.Tab && !u.Take:
		return nil, workshop.ErrOtherPresenter
	case p.run != u.Run:
		return nil, workshop.ErrGap
	}
	type extent struct{ inputs, ticks int }
	stored, err := sqldb.First(sqldb.SelectAll(ctx, db, func(e *extent) []any { return []any{&e.inputs, &e.ticks} },
		"SELECT inputs, ticks FROM presented_runs WHERE presentation = ? AND id = ?", p.ID, p.run))
	if err != nil {
		return nil, err
	}
	if u.From > stored.inputs || u.From+len(u.Inputs) < stored.inputs || u.Tick < stored.ticks {
		return nil, workshop.ErrGap
	}
	fresh := u.Inputs[stored.inputs-u.From:]
	if len(fresh) > 0 && fresh[0].Tick < stored.ticks {
		return nil, workshop.ErrGap
	}
	return fresh, nil
}

// storeUpdate returns the presentation's new revision.
func (s *Store) storeUpdate(
	ctx context.Context, tx *sql.Tx, id, presenter string, u *workshop.PresenterUpdate,
) (int64, error) {
	// Updating the row first also locks it.
	if _, err := tx.Exec("UPDATE presentations SET revision = revision + 1 WHERE id = ?", id); err != nil {
		return 0, err
	}
	p, err := sqldb.First(loadPresentations(ctx, tx, "id = ?", id))
	if err != nil {
		return 0, err
	}
	if u.Begun != nil && u.Run != p.run {
		if err := s.beginPresentedRun(tx, p, u); err != nil {
			return 0, err
		}
	}
	fresh, err := p.continuedBy(ctx, tx, u)
	if err != nil {
		return 0, err
	}
	if err := p.appendInputs(tx, fresh, u); err != nil {
		return 0, err
	}
	if u.Scene != nil {
		text, err := json.Marshal(u.Scene)
		if err = errors.Join(err, s.storePoll(tx, p, u)); err != nil {
			return 0, err
		}
		if err := s.storeCue(ctx, tx, p, u); err != nil {
			return 0, err
		}
		p.sceneJSON = string(text)
	}
	if u.End {
		p.Ended = s.db.Now()
	} else if p.bytes > workshop.MaxPresentationBytes {
		return 0, workshop.ErrPresentationFull
	}
	_, err = tx.Exec("UPDATE presentations SET presenter = ?, tab = ?, run = ?, scene = ?, bytes = ?, seen = ?, ended = ? WHERE id = ?",
		presenter, u.Tab, p.run, p.sceneJSON, p.bytes, s.db.Micros(), sqldb.MicrosOf(p.Ended), id)
	return p.revision, err
}

func (s *Store) beginPresentedRun(tx *sql.Tx, p *Presentation, u *workshop.PresenterUpdate) error {
	u.Begun.Inputs = []recording.Input{}
	begun, err := json.Marshal(u.Begun)
	if err == nil {
		_, err = recording.Parse(begun)
	}
	if err != nil || len(begun) > workshop.MaxBegunBytes {
		return workshop.Invalid("%v", workshop.ErrInvalidUpdate)
	}
	p.run, p.bytes = u.Run, p.bytes+int64(len(begun)+sqldb.RowBytes)
	_, err = tx.Exec(`INSERT INTO presented_runs (presentation, id, title, begun, began, first_tick) VALUES (?, ?, ?, ?, ?, ?)
		ON CONFLICT DO NOTHING`, p.ID, u.Run, u.Title, string(begun), s.db.Micros(), u.Tick)
	if err != nil {
		return err
	}
	// The recording needs its lab after the server is updated.
	_, err = tx.Exec("INSERT INTO run_labs (workshop, lab) SELECT ?, sha256 FROM labs WHERE sha256 = ? ON CONFLICT DO NOTHING",
		p.workshop, u.Begun.Lab)
	if err != nil {
		return err
	}
	return sqldb.CheckCount(tx, workshop.MaxPresentedRuns, workshop.ErrPresentationFull,
		"SELECT count(*) FROM presented_runs WHERE presentation = ?", p.ID)
}

func (p *Presentation) appendInputs(tx *sql.Tx, fresh []recording.Input, u *workshop.PresenterUpdate) error {
	count := u.From + len(u.Inputs)
	_, err := tx.Exec("UPDATE presented_runs SET inputs = ?, ticks = ? WHERE presentation = ? AND id = ?", count, u.Tick,
		p.ID, p.run)
	if err != nil || len(fresh) == 0 {
		return err
	}
	text, err := json.Marshal(fresh)
	if err != nil {
		return err
	}
	p.bytes += int64(len(text) + sqldb.RowBytes)
	_, err = tx.Exec("INSERT INTO presented_inputs (presentation, run, place, texts) VALUES (?, ?, ?, ?)",
		p.ID, p.run, count-len(fresh), string(text))
	return err
}
