package workstore

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// ErasedRunsOf starts the history entry of erasurestore.Store.FreeSpace. The entry is how [Store.Fates] tells erased runs from lost
// ones, so the text must not change.
const ErasedRunsOf = "Erased the unfinished and rejected runs of "

// holding is a row that a receipt can refer to.
type holding struct {
	count int       // inputs of a run; 1 for a lesson that was read
	at    time.Time // of the last input or edit
}

// holdings is what the database has of one person, by the kind and ID of a receipt.
type holdings map[[2]string]holding

// loadHoldings takes one query, however many receipts there are, because every open page asks regularly.
func (s *Store) loadHoldings(ctx context.Context, l *workshop.Learner) (holdings, error) {
	all := holdings{}
	err := s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var key [2]string
		var row holding
		err := scan(&key[0], &key[1], &row.count, sqldb.TimeColumn(&row.at))
		if known, merged := all[key]; merged { // each entry of a person can have a draft
			row.count = max(row.count, known.count)
			if known.at.After(row.at) {
				row.at = known.at
			}
		}
		all[key] = row
		return err
	}, `SELECT 'inputs', id, inputs, typed FROM works WHERE learner IN `+sqldb.PersonEntries+`
		UNION ALL SELECT 'submission', id, 0, 0 FROM submissions WHERE learner IN `+sqldb.PersonEntries+`
		UNION ALL SELECT CASE WHEN item LIKE 'lesson:%' THEN 'lesson' ELSE 'draft' END, item,
			CASE WHEN body = ?2 THEN 1 ELSE 0 END, saved FROM drafts WHERE learner IN `+sqldb.PersonEntries, l.ID, workshop.LessonRead)
	return all, err
}

// Fates reports what has become of a person's confirmed uploads. It looks only at the data, so it works whichever tool
// restored the database. A receipt of an unknown kind counts as stored.
func (s *Store) Fates(ctx context.Context, l *workshop.Learner, receipts []workshop.Receipt) ([]workshop.Fate, error) {
	held, err := s.loadHoldings(ctx, l)
	if err != nil {
		return nil, err
	}
	fates := make([]workshop.Fate, len(receipts))
	for i, r := range receipts {
		if fates[i], err = s.fateOf(ctx, l, held, r); err != nil {
			return nil, err
		}
	}
	return fates, s.excludeErased(ctx, l, receipts, fates)
}

func (s *Store) fateOf(
	ctx context.Context, l *workshop.Learner, held holdings, r workshop.Receipt,
) (fate workshop.Fate, err error) {
	row, found := held[[2]string{r.Kind, r.ID}]
	stored := true
	switch r.Kind {
	case workshop.ReceiptSubmission:
		stored = found
	case workshop.ReceiptLesson:
		stored = found && row.count >= r.Count
	case workshop.ReceiptDraft:
		stored = found && row.at.UnixMicro() >= r.Mark
	case workshop.ReceiptInputs:
		// After a restore, another device may have continued the run from an earlier input.
		if stored = found && row.count >= r.Count; stored && row.at.After(r.Issued) {
			stored, err = s.hasInput(ctx, r)
		}
	case workshop.ReceiptExamEnd:
		attempts, err := s.records.ExamAttempts(ctx, l)
		i := slices.IndexFunc(attempts, func(a workshop.ExamAttempt) bool { return a.ID == r.ID })
		if err != nil || i < 0 || attempts[i].Reopenings() > r.Count {
			return workshop.FateObsolete, err
		}
		stored = !attempts[i].Cutoff.IsZero() && attempts[i].Reason != workshop.Paused
	}
	if !stored {
		fate = workshop.FateLost
	}
	return fate, err
}

// hasInput reports whether a run's input at the receipt's position has the receipt's tick.
func (s *Store) hasInput(ctx context.Context, r workshop.Receipt) (has bool, err error) {
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var place int
		var text []byte
		var batch []recording.Input
		if err := scan(&place, &text); err != nil {
			return err
		}
		err := json.Unmarshal(text, &batch)
		i := r.Count - 1 - place
		has = i < len(batch) && int64(batch[i].Tick) == r.Mark
		return err
	}, "SELECT place, texts FROM inputs WHERE work = ? AND place < ? ORDER BY place DESC LIMIT 1", r.ID, r.Count)
	return has, err
}

// excludeErased makes the lost runs obsolete that were confirmed before staff erased the person's runs.
func (s *Store) excludeErased(
	ctx context.Context, l *workshop.Learner, receipts []workshop.Receipt, fates []workshop.Fate,
) error {
	if !slices.Contains(fates, workshop.FateLost) {
		return nil
	}
	// The entry may be about a person from whom this one has since been separated.
	var erased time.Time
	err := s.db.Read.QueryRowContext(ctx, `SELECT coalesce(max(made), 0) FROM changes WHERE workshop = ?2 AND what LIKE ?3
		AND learner IN (SELECT id FROM learners WHERE id = ?1 OR merged = ?1
			UNION SELECT learner FROM changes WHERE workshop = ?2 AND other IN `+sqldb.PersonEntries+")",
		l.ID, l.Workshop, ErasedRunsOf+"%").Scan(sqldb.TimeColumn(&erased))
	for i, r := range receipts {
		erasable := r.Kind == workshop.ReceiptInputs || r.Kind == workshop.ReceiptSubmission
		if fates[i] == workshop.FateLost && erasable && !r.Issued.After(erased) {
			fates[i] = workshop.FateObsolete
		}
	}
	return err
}
