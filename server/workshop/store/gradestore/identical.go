package gradestore

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// Same finds runs of different people that have the same commands with the same pauses.
func (s *Store) Same(ctx context.Context, book *workshop.Gradebook) (all []workshop.Same, err error) {
	var people []*workshop.Learner
	for _, row := range book.Rows {
		people = append(people, row.Learner)
	}
	var run timedRun
	var key [2]string // exercise and commands
	var order [][2]string
	groups := map[[2]string][]timedRun{}
	err = sqldb.EntriesOf(people).Each(ctx, s.db.Read, `SELECT learner, exercise, deeds, id, pauses FROM submissions
		WHERE deeds <> '' AND learner IN {entries} ORDER BY sent, id`, []any{&key[0], &key[1], &run.id, &run.stored},
		func(l *workshop.Learner) {
			if run.learner = l; groups[key] == nil {
				order = append(order, key)
			}
			groups[key] = append(groups[key], run)
		})
	if err != nil {
		return nil, err
	}
	for _, key := range order {
		column := slices.IndexFunc(book.Editions, func(e *workshop.Edition) bool { return e.ID == key[0] })
		if column < 0 || len(groups[key]) < 2 {
			continue
		}
		clusters, err := s.clusterByTiming(ctx, book.ID, groups[key])
		if err != nil {
			return nil, err
		}
		for _, cluster := range clusters {
			var names, ids []string
			for _, run := range cluster {
				names, ids = append(names, run.learner.Name), append(ids, run.id)
			}
			all = append(all, workshop.Same{
				Task: book.Editions[column].Title, Names: strings.Join(names, ", "), Runs: strings.Join(ids, ","),
			})
		}
	}
	return all, nil
}

type timedRun struct {
	learner    *workshop.Learner
	id, stored string
	pauses     []int
}

// clusterByTiming returns groups of runs by different people that have the same pauses.
func (s *Store) clusterByTiming(ctx context.Context, workshopID string, runs []timedRun) ([][]timedRun, error) {
	var clusters [][]timedRun
	for _, run := range runs {
		if json.Unmarshal([]byte(run.stored), &run.pauses) != nil { // submitted before schema 3
			rec, err := s.ParsedRecording(ctx, workshopID, run.id)
			if err != nil {
				return nil, err
			}
			run.pauses = workshop.PausesIn(rec)
		}
		i := slices.IndexFunc(clusters, func(cluster []timedRun) bool {
			return slices.ContainsFunc(cluster, func(other timedRun) bool { return workshop.SamePauses(run.pauses, other.pauses) })
		})
		if i < 0 {
			clusters = append(clusters, []timedRun{run})
		} else if !slices.ContainsFunc(clusters[i], func(other timedRun) bool { return other.learner == run.learner }) {
			clusters[i] = append(clusters[i], run)
		}
	}
	return slices.DeleteFunc(clusters, func(cluster []timedRun) bool { return len(cluster) < 2 }), nil
}

// ParsedRecording returns a submitted run of a workshop, or [workshop.ErrNone] if it is a script.
func (s *Store) ParsedRecording(ctx context.Context, workshopID, id string) (*recording.Recording, error) {
	text, err := s.work.Recording(ctx, workshopID, id)
	if err != nil {
		return nil, err
	}
	rec := &recording.Recording{}
	if json.Unmarshal(text, rec) != nil {
		return nil, workshop.ErrNone // a script
	}
	return rec, nil
}
