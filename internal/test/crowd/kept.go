package crowd

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

// Lost reads the database and counts the inputs and runs that were acknowledged to these
// people and are not in it, or are in it twice.
func (r *Room) Lost(ctx context.Context, people []*Learner) (lost int, err error) {
	err = r.With(ctx, func(s *store.Store) error {
		inside, err := s.Records.Learners(ctx, r.Workshop.ID)
		if err != nil {
			return err
		}
		ids := map[string]string{}
		for _, l := range inside {
			ids[l.Name] = l.ID
		}
		for _, l := range people {
			inputs, err := l.lostInputs(ctx, s, ids[l.Name])
			if err != nil {
				return err
			}
			runs, err := l.lostRuns(ctx, s, r.Workshop.ID, ids[l.Name])
			if err != nil {
				return err
			}
			lost += inputs + runs
		}
		return nil
	})
	return lost, err
}

// lostInputs looks at the newest run of each exercise: that is what another device goes on
// with. The server may have one that is newer still, whose beginning it could not acknowledge.
func (l *Learner) lostInputs(ctx context.Context, s *store.Store, id string) (lost int, err error) {
	newest, unheard := map[string]*Typing{}, map[string]bool{}
	for _, t := range l.typed {
		if t.Have > 0 {
			newest[t.Run.Exercise.ID] = t
		} else {
			unheard[t.id] = true
		}
	}
	for exercise, t := range newest {
		work, kept, err := s.Work.LastWork(ctx, id, exercise, "")
		if errors.Is(err, workshop.ErrNone) {
			kept = &recording.Recording{}
		} else if err != nil {
			return 0, err
		} else if unheard[work.ID] {
			continue
		}
		lost += t.missingFrom(kept.Inputs)
	}
	return lost, nil
}

// missingFrom counts the acknowledged inputs that are not stored in their place.
func (t *Typing) missingFrom(stored []recording.Input) (missing int) {
	for i, input := range t.Run.Inputs[:t.Have] {
		if i >= len(stored) || text(stored[i]) != text(input) {
			missing++
		}
	}
	return missing
}

func (l *Learner) lostRuns(ctx context.Context, s *store.Store, workshopID, id string) (lost int, err error) {
	kept := map[string][]string{} // by exercise
	for _, run := range l.handed {
		exercise := run.Exercise.ID
		if kept[exercise] == nil {
			all, err := s.Work.Submissions(ctx, id, exercise)
			if err != nil {
				return 0, err
			}
			for _, one := range all {
				run, err := s.Work.Recording(ctx, workshopID, one.ID)
				if err != nil {
					return 0, err
				}
				kept[exercise] = append(kept[exercise], string(run))
			}
		}
		if same := slices.DeleteFunc(slices.Clone(kept[exercise]), func(one string) bool { return one != text(run) }); len(same) != 1 {
			lost++
		}
	}
	return lost, nil
}

// text is how the server writes something, too.
func text(what any) string {
	all, err := json.Marshal(what)
	if err != nil {
		panic(err) // it came from JSON
	}
	return string(all)
}
