package livestore

import (
	"context"
	"database/sql"
	"encoding/json"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// storeCue adds an update's scene to the cues of the current run, if it shows something new. Cues over the limit are
// dropped, because they must not stop a presentation.
func (s *Store) storeCue(ctx context.Context, tx *sql.Tx, p *Presentation, u *workshop.PresenterUpdate) error {
	cues, size, err := loadCues(ctx, tx, p.ID, p.run)
	cue := u.Cue(s.db.Now().Sub(p.Began))
	if err != nil || size >= workshop.MaxCueBytes || len(cues) > 0 && cue.Repeats(cues[len(cues)-1]) {
		return err
	}
	text, err := json.Marshal(append(cues, cue))
	if err != nil {
		return err
	}
	growth := int64(len(text) - size)
	if p.bytes+growth > workshop.MaxPresentationBytes {
		return nil
	}
	p.bytes += growth
	_, err = tx.Exec("UPDATE presented_runs SET cues = ? WHERE presentation = ? AND id = ?", string(text), p.ID, p.run)
	return err
}

// loadCues also returns the size of the stored cues in bytes.
func loadCues(ctx context.Context, db sqldb.Querier, id, run string) (cues []workshop.Cue, size int, err error) {
	text, err := sqldb.First(sqldb.SelectAll(ctx, db, func(text *string) []any { return []any{text} },
		"SELECT cues FROM presented_runs WHERE presentation = ? AND id = ?", id, run))
	if err != nil {
		return nil, 0, err
	}
	err = json.Unmarshal([]byte(*text), &cues)
	return cues, len(*text), err
}

// PresentedCues returns the cues of a run in order. A run that an earlier release stored has none.
func (s *Store) PresentedCues(ctx context.Context, id, run string) ([]workshop.Cue, error) {
	cues, _, err := loadCues(ctx, s.db.Read, id, run)
	return cues, err
}
