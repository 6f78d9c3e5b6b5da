package workshoptest

import (
	"context"
	"testing"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

// The functions in this file use the store as the handlers do, for tests that need data which no request can create.

// AddWorkshop stores a workshop with some exercises, which the server need not offer.
func AddWorkshop(
	ctx context.Context, s *store.Store, owner string, rules workshop.Rules, lab string, tasks []*workshop.Edition,
) (*workshop.Workshop, error) {
	w := &workshop.Workshop{Rules: rules, Instructor: owner, Lab: lab}
	for _, e := range tasks {
		w.Items = append(w.Items, workshop.ItemOf(e, lab))
	}
	return s.Workshops.CreateWorkshop(ctx, w)
}

// AddLearner joins a workshop without the question about similar names, and returns the secret of the personal link.
func AddLearner(ctx context.Context, s *store.Store, w *workshop.Workshop, name string) (*workshop.Learner, string, error) {
	return s.People.JoinWith(ctx, w, workshop.JoinRequest{Name: name, SomeoneElse: true})
}

// AddSubmission queues any text for grading, even one that the upload API would refuse.
func AddSubmission(ctx context.Context, s *store.Store, learner, exercise string, text []byte) (*workshop.Submission, error) {
	upload, err := workshop.NewRawUpload(learner, exercise, text)
	if err != nil {
		return nil, err
	}
	return s.Work.SubmitUpload(ctx, upload)
}

// StoreResult stores the result of a waiting submission, in place of a grader.
func StoreResult(ctx context.Context, s *store.Store, graded *workshop.Submission) error {
	_, err := s.Queue.RecordResult(ctx, graded)
	return err
}

// SessionOwner returns whom a request with a cookie would be served as.
func SessionOwner(ctx context.Context, s *store.Store, cookie string) (workshop.Person, error) {
	session, err := s.SignIn.AdmitRequest(ctx, cookie)
	if err != nil {
		return workshop.Person{}, err
	}
	return s.SignIn.Identify(ctx, session, "")
}

// AllGraded reports whether no submission is waiting, not even a postponed one.
func AllGraded(t *testing.T, s *store.Store) bool {
	t.Helper()
	state, err := s.Metrics(t.Context())
	NoError(t, err)
	return state.Waiting == 0
}
