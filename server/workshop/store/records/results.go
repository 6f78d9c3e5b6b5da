package records

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

func (s *Store) SaveDecision(tx *sql.Tx, run workshop.Submission) error {
	_, err := tx.Exec("UPDATE submissions SET decision = ?, decided = ?, missed_since = ? WHERE id = ?",
		int(run.Decision), s.db.Micros(), sqldb.MicrosOf(run.MissedSince), run.ID)
	return err
}

func LoadStandings(
	ctx context.Context, db sqldb.Querier, rules *workshop.Policies, people []*workshop.Learner,
) (workshop.Standings, error) {
	all, entries := rules.InitialStandings(), sqldb.EntriesOf(people)
	var run workshop.Submission
	var override workshop.Mark
	var key, progress string
	var hasNewInputs bool
	overrides := map[*workshop.Standing]workshop.Mark{}
	for _, source := range []struct {
		query string
		dest  []any
		add   func(*workshop.Learner)
	}{{
		"SELECT learner, " + submissionColumns + " FROM submissions WHERE learner IN {entries} ORDER BY sent, id",
		submissionFields(&run),
		func(l *workshop.Learner) {
			if rules.Score(l, &run) {
				all.Of(l.ID, run.Exercise).Add(run)
			}
		},
	}, {
		// A change by staff also schedules runs whose inputs all have a result.
		`SELECT learner, exercise, NOT EXISTS (SELECT 1 FROM submissions AS s
			WHERE s.learner = works.learner AND s.exercise = works.exercise AND s.sent >= works.typed)
		FROM works WHERE grade_at > 0 AND learner IN {entries}`,
		[]any{&key, &hasNewInputs},
		func(l *workshop.Learner) {
			if st := all.Of(l.ID, key); rules.GradesUnfinished(key) {
				st.Pending = true
				st.Unverified = st.Unverified || hasNewInputs
			}
		},
	}, {
		"SELECT learner, item, substr(body, 1, 10) FROM drafts WHERE learner IN {entries}",
		[]any{&key, &progress},
		func(l *workshop.Learner) {
			st := all.Of(l.ID, key)
			st.Draft, st.Read = true, st.Read || workshop.IsLesson(key) && progress == workshop.LessonRead
		},
	}, {
		"SELECT learner, exercise, points, hundredths, reason FROM marks WHERE learner IN {entries} ORDER BY made, id",
		[]any{&key, &override.Points, &override.Hundredths, &override.Reason},
		func(l *workshop.Learner) { overrides[all.Of(l.ID, key)] = override },
	}} {
		if err := entries.Each(ctx, db, source.query, source.dest, source.add); err != nil {
			return nil, err
		}
	}
	for st, override := range overrides {
		st.Override(override)
	}
	for _, l := range people {
		rules.ApplyCorrections(l, all)
	}
	return all, nil
}

// LoadPolicies loads the exam attempts, the help, the decisions, the debriefs and the regrades of some people in a workshop.
func (s *Store) LoadPolicies(
	ctx context.Context, w *workshop.Workshop, people ...*workshop.Learner,
) (*workshop.Policies, error) {
	return LoadPolicies(ctx, s.db.Read, w, people...)
}

func LoadPolicies(
	ctx context.Context, db sqldb.Querier, w *workshop.Workshop, people ...*workshop.Learner,
) (*workshop.Policies, error) {
	attempts, err := LoadAttempts(ctx, db, people...)
	if err != nil {
		return nil, err
	}
	p := workshop.NewPolicies(w, attempts)
	var run workshop.Submission
	err = sqldb.EntriesOf(people).Each(ctx, db,
		"SELECT learner, "+submissionColumns+" FROM submissions WHERE (decision > 2 OR debriefed = 1) AND learner IN {entries}",
		submissionFields(&run), func(l *workshop.Learner) { p.AddRun(l, run) })
	if err != nil {
		return nil, err
	}
	if err := loadRegrades(ctx, db, w, p, people); err != nil {
		return nil, err
	}
	var exercise, what string
	var opened time.Time
	return p, sqldb.EntriesOf(people).Each(ctx, db,
		"SELECT learner, exercise, what, opened FROM help WHERE learner IN {entries}",
		[]any{&exercise, &what, sqldb.TimeColumn(&opened)},
		func(l *workshop.Learner) { p.AddHelp(l, exercise, what, opened) })
}

const submissionColumns = `id, exercise, sent, state, passed, points, most, unfinished, decision, attempt,
	CASE WHEN state = 'refused' THEN verdict ELSE '' END, learner, decided, missed_since, role, trace,
	incident, debriefed`

func submissionFields(s *workshop.Submission) []any {
	return []any{
		&s.ID, &s.Exercise, sqldb.TimeColumn(&s.Sent), &s.State, &s.Passed, &s.Points, &s.Most, &s.Unfinished, &s.Decision,
		&s.Attempt, &s.Verdict, &s.Learner, sqldb.TimeColumn(&s.Decided), sqldb.TimeColumn(&s.MissedSince), &s.Role, &s.Trace,
		&s.Incident, &s.Debriefed,
	}
}

func (s *Store) SubmissionsWhere(ctx context.Context, db sqldb.Querier, where string, args ...any) ([]*workshop.Submission, error) {
	return sqldb.SelectAll(ctx, db, submissionFields, "SELECT "+submissionColumns+" FROM submissions WHERE "+where, args...)
}

// Regrade schedules the saved runs that match a condition, in which ?1 is id.
func (s *Store) Regrade(tx *sql.Tx, where, id string) error {
	_, err := tx.Exec("UPDATE works SET grade_at = ?2 WHERE inputs > 1 AND exercise NOT LIKE 'lesson:%' AND "+where,
		id, s.db.Micros())
	return err
}

// GradeNow stops waiting for a pause in the runs of some learner entries.
func (s *Store) GradeNow(tx *sql.Tx, entries, id string) error {
	return s.Regrade(tx, "grade_at > 0 AND learner IN "+entries, id)
}
