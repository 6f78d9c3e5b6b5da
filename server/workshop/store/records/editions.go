package records

import (
	"context"
	"encoding/json"
	"sync"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// Edition reads an exercise of a workshop as it was added; see [Store.CorrectedEdition].
// Others have the same one: it is not to be changed.
func (s *Store) Edition(ctx context.Context, workshopID, exercise string) (*workshop.Edition, error) {
	if e := s.editions.get(workshopID, exercise); e != nil {
		return e, nil
	}
	var packed []byte
	if err := s.db.Read.QueryRowContext(ctx, "SELECT edition FROM tasks WHERE workshop = ? AND exercise = ?", workshopID, exercise).Scan(&packed); err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	text, err := workshop.Decompress(packed)
	if err != nil {
		return nil, err
	}
	e := &workshop.Edition{}
	if err := json.Unmarshal(text, e); err != nil {
		return nil, err
	}
	s.editions.put(workshopID, exercise, e)
	return e, nil
}

// Editions are the exercises of a workshop, in their order, without their words. One that is left out has no points.
func (s *Store) Editions(ctx context.Context, w *workshop.Workshop) (all []*workshop.Edition, err error) {
	for _, task := range w.Tasks {
		whole, err := s.Edition(ctx, w.ID, task)
		if err != nil {
			return nil, err
		}
		e := *whole
		e.Variants = nil
		if w.Corrections.LeftOut(task) {
			e.Points = 0
		}
		all = append(all, &e)
	}
	return all, nil
}

// Pack makes JSON small.
func Pack(what any) ([]byte, error) {
	text, err := json.Marshal(what)
	if err != nil {
		return nil, err
	}
	return workshop.Compress(text)
}

// maxCachedEditions is how many exercises are kept in memory, a few kB each.
const maxCachedEditions = 1000

// editionCache has exercises of workshops as they were read. They never change, and each
// input of everybody and each look at a board asks for them.
type editionCache struct {
	mu  sync.Mutex
	all map[string]*workshop.Edition // by workshop and exercise
}

func (s *editionCache) get(workshopID, exercise string) *workshop.Edition {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all[workshopID+" "+exercise]
}

func (s *editionCache) put(workshopID, exercise string, e *workshop.Edition) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil || len(s.all) >= maxCachedEditions {
		s.all = map[string]*workshop.Edition{}
	}
	s.all[workshopID+" "+exercise] = e
}
