package course

import (
	"slices"

	"quorumlab/internal/course/exercises"
)

// playableCauses replaces each cause with its incidents: the cause alone, and each of its combinations.
func playableCauses(loaded []*exercises.Exercise) (all []*exercises.Exercise, err error) {
	if !slices.ContainsFunc(loaded, isCause) {
		return loaded, nil
	}
	_, causes, err := exercises.OnCall(loaded)
	for _, cause := range causes {
		if slices.ContainsFunc(loaded, func(e *exercises.Exercise) bool { return e.ID == cause.ID }) {
			all = append(append(all, cause), cause.Cause.Combinations...)
		}
	}
	return append(slices.DeleteFunc(loaded, isCause), all...), err
}

func isCause(e *exercises.Exercise) bool { return e.Cause != nil }

// findIncidents returns the level, cause or combination with an ID, or nil.
func findIncidents(id string, loaded []*exercises.Exercise) (*exercises.Exercise, error) {
	all, causes, err := exercises.OnCall(loaded)
	for _, cause := range causes {
		all = append(append(all, cause), cause.Cause.Combinations...)
	}
	if at := slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == id }); at >= 0 {
		return all[at], err
	}
	return nil, err
}
