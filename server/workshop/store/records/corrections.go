package records

import (
	"context"
	"database/sql"
	"encoding/json"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// LoadCorrections returns all corrections of a workshop.
func LoadCorrections(ctx context.Context, db sqldb.Querier, workshopID string) (workshop.Corrections, error) {
	return correctionsWhere(ctx, db, "workshop = ?", workshopID)
}

func correctionsWhere(ctx context.Context, db sqldb.Querier, where string, args ...any) (all workshop.Corrections, err error) {
	err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		c := &workshop.Correction{}
		var proposal []byte
		err := scan(&c.ID, &c.By, sqldb.TimeColumn(&c.Made), sqldb.TimeColumn(&c.Applied), sqldb.TimeColumn(&c.Undone),
			&c.MayLower, &proposal)
		if err != nil {
			return err
		}
		all = append(all, c)
		return json.Unmarshal(proposal, &c.Proposal)
	}, `SELECT id, coalesce((SELECT name FROM instructors WHERE id = instructor), ''), made, applied, undone, may_lower,
		proposal FROM corrections WHERE `+where+" ORDER BY applied = 0, applied, made, id", args...)
	return all, err
}

// CorrectedEdition reads an exercise of a workshop with its corrections. Use it wherever the variants matter.
func (s *Store) CorrectedEdition(ctx context.Context, workshopID, exercise string) (*workshop.Edition, error) {
	corrections, err := LoadCorrections(ctx, s.db.Read, workshopID)
	if err != nil {
		return nil, err
	}
	return s.EditionIn(ctx, &workshop.Workshop{ID: workshopID, Corrections: corrections}, exercise)
}

// EditionIn is [Store.CorrectedEdition] with the corrections of a workshop that is already loaded.
func (s *Store) EditionIn(ctx context.Context, w *workshop.Workshop, exercise string) (*workshop.Edition, error) {
	e, err := s.Edition(ctx, w.ID, exercise)
	if err != nil {
		return nil, err
	}
	corrections, variants := w.Corrections.EverApplied(exercise), map[string][]workshop.Variant{}
	for _, c := range corrections {
		if c.Kind == workshop.NewVersion {
			if variants[c.ID], err = s.VariantsOf(ctx, c, exercise); err != nil {
				return nil, err
			}
		}
	}
	return e.Corrected(corrections, variants), nil
}

// CorrectableTasks returns the tasks of a workshop with their corrections, in order.
func (s *Store) CorrectableTasks(ctx context.Context, w *workshop.Workshop) ([]*workshop.CorrectableTask, error) {
	var editions []*workshop.Edition
	for _, id := range w.Tasks {
		e, err := s.EditionIn(ctx, w, id)
		if err != nil {
			return nil, err
		}
		editions = append(editions, e)
	}
	return workshop.CorrectableTasks(editions), nil
}

// VariantsOf returns the variants that a new version gives one of its items. They must not be changed.
func (s *Store) VariantsOf(ctx context.Context, c *workshop.Correction, item string) ([]workshop.Variant, error) {
	if cached := s.editions.get(c.ID, item); cached != nil {
		return cached.Variants, nil
	}
	var packed []byte
	if err := s.db.Read.QueryRowContext(ctx, "SELECT variants FROM corrections WHERE id = ?", c.ID).Scan(&packed); err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	text, err := workshop.Decompress(packed)
	if err != nil {
		return nil, err
	}
	var byItem map[string][]workshop.Variant
	if err := json.Unmarshal(text, &byItem); err != nil {
		return nil, err
	}
	s.editions.put(c.ID, item, &workshop.Edition{Variants: byItem[item]})
	return byItem[item], nil
}

// QueueRegrade adds a run to the regrade of a new version.
func QueueRegrade(tx *sql.Tx, submission, correction string) error {
	_, err := tx.Exec("INSERT INTO regrades (submission, correction) VALUES (?, ?)", submission, correction)
	return err
}

// QueueRegradesOf adds a new submission to the regrade of every new version of its task, including drafts. The
// learner's lock excludes a new correction, so each run is queued either here or there.
func QueueRegradesOf(tx *sql.Tx, submission string, run *workshop.Upload) error {
	corrections, err := correctionsWhere(context.Background(), tx,
		"undone = 0 AND workshop = (SELECT workshop FROM learners WHERE id = ?)", run.Learner)
	for _, c := range corrections {
		if err == nil && c.Kind == workshop.NewVersion && c.Covers(run.Exercise, run.Attempt) {
			err = QueueRegrade(tx, submission, c.ID)
		}
	}
	return err
}

// loadRegrades adds what the workshop's corrections need to some people's policies. Verdicts are large, so it reads only
// those of the items whose steps are corrected.
func loadRegrades(
	ctx context.Context, db sqldb.Querier, w *workshop.Workshop, p *workshop.Policies, people []*workshop.Learner,
) error {
	regraded, stepItems := false, []string{"''"}
	for _, c := range w.Corrections {
		regraded = regraded || c.InEffect() && c.Kind == workshop.NewVersion
		for _, item := range c.Items {
			if c.InEffect() && c.Step != "" { // quoted here, because the entries are the query's only arguments
				stepItems = append(stepItems, "'"+strings.ReplaceAll(item, "'", "''")+"'")
			}
		}
	}
	needsSteps := "exercise IN (" + strings.Join(stepItems, ", ") + ")"
	var r workshop.Regrade
	if regraded {
		err := sqldb.EntriesOf(people).Each(ctx, db, `SELECT learner, submission, correction, r.state, r.passed, r.points, r.most,
			CASE WHEN `+needsSteps+` THEN r.verdict ELSE '' END
			FROM submissions JOIN regrades AS r ON submission = id WHERE learner IN {entries}`,
			[]any{&r.Submission, &r.Correction, &r.State, &r.Passed, &r.Points, &r.Most, &r.Verdict},
			func(*workshop.Learner) { p.AddRegrade(r) })
		if err != nil {
			return err
		}
	}
	if len(stepItems) == 1 {
		return nil
	}
	return sqldb.EntriesOf(people).Each(ctx, db,
		"SELECT learner, id, verdict FROM submissions WHERE state = 'judged' AND "+needsSteps+" AND learner IN {entries}",
		[]any{&r.Submission, &r.Verdict}, func(*workshop.Learner) { p.AddVerdict(r.Submission, r.Verdict) })
}
