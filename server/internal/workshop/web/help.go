package web

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"

	"quorumlab/lab/recording"
	"quorumlab/server/class/sheet"
)

// SolutionHelp names the solution among the help that a learner has opened.
const SolutionHelp = "solution"

// maxHelp bounds what one upload can add to the record. No exercise has as many hints.
const maxHelp = 200

// HelpIn names the hints and the solution that a run opens. A step's hints open in order, so the
// same hint has the same name in every run and is charged once.
func HelpIn(inputs []recording.Input) (opened []string) {
	hints, revealed := map[string]int{}, false
	for _, input := range inputs {
		var one struct{ Type, Step string }
		if json.Unmarshal(input.Data, &one) != nil {
			continue
		}
		revealed = revealed || one.Type == "reveal"
		if one.Type == "hint" && len(opened) < maxHelp {
			hints[one.Step]++
			opened = append(opened, fmt.Sprintf("hint %d %.80s", hints[one.Step], sheet.Clean(one.Step)))
		}
	}
	if revealed {
		opened = append(opened, SolutionHelp)
	}
	return opened
}

// recordHelp stores when help was first opened.
func (s *Store) recordHelp(tx *sql.Tx, learner, exercise string, now int64, opened ...string) error {
	added := 0
	for _, what := range opened {
		result, err := tx.Exec("INSERT INTO help (learner, exercise, what, opened) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
			learner, exercise, what, now)
		if err != nil {
			return err
		}
		rows, err := result.RowsAffected()
		if err != nil {
			return err
		}
		added += int(rows)
	}
	if added == 0 {
		return nil
	}
	if err := s.charge(tx, learner, added*rowBytes); err != nil {
		return err
	}
	return touch(tx, learner)
}

// RecordSolutionView stores when a learner first viewed a solution. It must succeed before they receive it.
func (s *Store) RecordSolutionView(ctx context.Context, l *Learner, exercise string) error {
	return s.transactIfReady(ctx, lockLearner(l.EntryID()), func(tx *sql.Tx) error {
		return s.recordHelp(tx, l.EntryID(), exercise, s.micros(), SolutionHelp)
	})
}
