package upgradetest

import (
	"slices"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// Before database 16, an exam was open once it was added, and anyone who had joined could start it.
func TestAnOpenExamStaysOpenToThoseWhoHadJoined(t *testing.T) {
	for _, sample := range []string{"77b16443", "13b49b9a", "e017a490", "41589f08"} {
		t.Run(sample, func(t *testing.T) {
			s := restoreSample(t, "testdata/"+sample+"/")
			defer s.Close()
			all, err := s.Records.WorkshopsWhere(t.Context(), "")
			NoError(t, err)
			all = slices.DeleteFunc(all, func(w *workshop.Workshop) bool { return !w.HasExam() })
			joined := 0
			for _, w := range all {
				if w.ExamDraft || !w.ExamClosed.IsZero() {
					t.Errorf("the exam of %s is a draft, or was closed", w.Title)
				}
				people, err := s.Records.Learners(t.Context(), w.ID)
				NoError(t, err)
				for _, l := range people {
					if l.AwaitsAdmission() {
						t.Errorf("%s must now be admitted", l.Name)
					} else if !l.Seen.IsZero() {
						joined++
					}
				}
			}
			if joined == 0 {
				t.Error("no one has joined a workshop with an exam, so the sample tests nothing")
			}
		})
	}
}
