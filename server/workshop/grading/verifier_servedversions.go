package grading

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/labstore"
)

// ServedVersions lists what a site with these exercises serves. As in [course.Known.By], built-in exercises belong to their lab.
func ServedVersions(k *course.Known, lab string) (all []labstore.ServedVersion) {
	for _, e := range course.Beside(k.Course, k.Own) {
		version := labstore.ServedVersion{SHA256: e.SHA256}
		if !HasExercise(k.Own, e.Spec.ID) {
			version.Lab = lab
		}
		all = append(all, version)
	}
	return all
}

func HasExercise(all []engine.Exercise, id string) bool {
	return slices.ContainsFunc(all, func(e engine.Exercise) bool { return e.Spec.ID == id })
}

// withEarlier adds the recording's version of its exercise to current, if the database knows that it was served. An
// exercise that has left the course has no gradable versions, so an instructor can withdraw it.
func withEarlier(
	ctx context.Context, db *store.Store, current []engine.Exercise, rec *recording.Recording,
) ([]engine.Exercise, error) {
	named := rec.Exercise
	if db == nil || named == nil || !HasExercise(current, named.ID) ||
		slices.ContainsFunc(current, func(e engine.Exercise) bool { return e.SHA256 == named.SHA256 }) {
		return current, nil
	}
	served, err := db.Labs.WasServed(ctx, labstore.ServedVersion{SHA256: named.SHA256, Lab: rec.Lab})
	if err != nil || !served {
		return current, err
	}
	for _, in := range rec.Inputs {
		var input struct{ Spec json.RawMessage }
		if json.Unmarshal(in.Data, &input) != nil || input.Spec == nil {
			continue
		}
		// The definition comes from the client. Only its hash proves that it is the one that was served.
		text, err := recording.Canonical(input.Spec)
		if err != nil || fmt.Sprintf("%x", sha256.Sum256(text)) != named.SHA256 {
			break
		}
		spec, err := grader.Parse(text)
		if err != nil { // a later release served it
			break
		}
		return append(slices.Clip(current), engine.Exercise{SHA256: named.SHA256, JSON: text, Spec: spec}), nil
	}
	return current, nil
}
