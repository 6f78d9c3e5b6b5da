package upgradetest

import (
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
)

const sampleOf41589f08 = "testdata/41589f08/"

// The sample's workshop, and the pages of its corrections.
const (
	correctedID   = "nam4gybtldjqz6rd"
	correctedPath = "/class/w/" + correctedID

	undoneOmission = correctedPath + "/corrections/jzjjglg4poz33ex4"
	stepCredit     = correctedPath + "/corrections/dzql24qvgei6egp4"
	fixedCheck     = correctedPath + "/corrections/lgy4mlhn5lm5ucdg"
	uploadedTask   = correctedPath + "/corrections/s2z6tmkh5mhg2baw"
)

// onBothSamples runs a test with each database of the release. Corrections apply from a point in time, so the clock
// must be later than the sample's.
func onBothSamples(t *testing.T, test func(t *testing.T, s *store.Store, owner *browser)) {
	for name, open := range map[string]func(*testing.T, string) *store.Store{"backup": restoreSample, "dump": loadDump} {
		t.Run(name, func(t *testing.T) {
			s := open(t, sampleOf41589f08)
			offset := time.Until(time.Date(2027, 1, 9, 9, 0, 0, 0, time.UTC))
			s.SetClock(func() time.Time { return time.Now().Add(offset) })
			test(t, s, newBrowser(t, serveSample(t, s)).signIn("instructor", "fixture open password"))
		})
	}
}

func expectExportOf41589f08(t *testing.T, file, got string) {
	t.Helper()
	if err := compareExport(file, ReadFile(t, sampleOf41589f08, file), got); err != nil {
		t.Errorf("%s: %v", file, err)
	}
}

// submit posts a form that must succeed, and returns the page after redirects.
func (b *browser) submit(path, form string) string {
	b.t.Helper()
	status, page := b.post(path, form)
	if status != 200 {
		b.t.Fatalf("%s: status %d:\n%s", path, status, page)
	}
	return page
}

func TestWorkshopOf41589f08(t *testing.T) {
	onBothSamples(t, func(t *testing.T, _ *store.Store, owner *browser) {
		for _, file := range []string{"grades.csv", "grades.moodle.csv", "grades.canvas.csv", "grades.json"} {
			expectExportOf41589f08(t, file, owner.expect(correctedPath+"/"+file))
		}
		expectExportOf41589f08(t, "grades.subtotals.csv", owner.expect(correctedPath+"/grades.csv?subtotals=1"))
		ExpectNoText(t, owner.expect(correctedPath+"/grades", "Learner Alpha"), "missing", "for review")

		const undo = "Undo the correction"
		ExpectNoText(t, owner.expect(undoneOmission, "Left out the task", "Undone"), undo)
		owner.expect(stepCredit, "Full credit for a step", "Deleting keys was not covered", undo)
		owner.expect(fixedCheck, "Fixed check", "4 of 4 runs graded", undo)
		owner.expect(uploadedTask, "New version", "2 of 2 runs graded", undo)

		learner := newBrowser(t, owner.site)
		page := learner.expect("/join/beoqu6agwh2lsyqxga5we3kiaw", "You are Learner Beta", "Lowercase is accepted too")
		ExpectNoText(t, page, "assigned by mistake")
		learner.expect("/my/reports/kill-the-leader", "Originally, the run earned 2 of 4")
		learner.expect("/api/v1/class/exercises/kill-the-leader", ".lower()", `"lab":"31ea353372e1`)
	})
}

func TestCorrectionsOf41589f08CanBeUndone(t *testing.T) {
	onBothSamples(t, func(t *testing.T, _ *store.Store, owner *browser) {
		for _, correction := range []string{uploadedTask, fixedCheck, stepCredit} {
			owner.submit(correction+"/undo", "")
		}
		// Delta began after the fix, and a run of an undone version keeps its result.
		want := strings.Replace(ReadFile(t, sampleOf41589f08, "grades.uncorrected.csv"), "Delta,,,,0,", "Delta,,4,,4,", 1)
		NoError(t, compareExport("grades.csv", want, owner.expect(correctedPath+"/grades.csv")))
	})
}

// The sample has no lab of its own, so these replays also show that the server finds it among the released ones.
func TestRunsOf41589f08AreReplayed_slow(t *testing.T) {
	source := &course.LabSource{File: built.Path(t, "lab.wasm")}
	options := grading.VerifierOptions{Replays: 1, Timeout: grading.DefaultGradingTimeout}
	grader := grading.StartVerifier(t.Context(), source, nil, nil, options, Discard)
	NoError(t, grader.Wait(t.Context()))

	onBothSamples(t, func(t *testing.T, s *store.Store, owner *browser) {
		if runs := replayStoredRuns(t, s, grader); runs != 8 {
			t.Errorf("replayed %d runs, want 8", runs)
		}

		// The same fix, made and regraded by this release, gives the grades that 41589f08 gave.
		owner.submit(fixedCheck+"/undo", "")
		owner.expect(correctedPath+"/grades.csv", "Learner Beta,4,2,2,8,")
		fix := url.Values{
			"task": {"kill-the-leader.0"}, "form": {"check"}, "step": {"write"}, "reason": {"Lowercase is accepted too"},
			"find": {`.strip() == "Jane"`}, "replace": {`.strip().lower() == "jane"`},
		}
		preview := owner.submit(correctedPath+"/corrections", fix.Encode())
		draft := regexp.MustCompile(`(/class/w/\w+/corrections/\w+)/discard`).FindStringSubmatch(preview)
		if draft == nil {
			t.Fatalf("this is not the page of a draft:\n%s", preview)
		}
		// The preview also waits for the saved runs, which a server collects and grades in the background.
		for handled, err := 1, error(nil); handled > 0; NoError(t, err) {
			handled, err = s.Work.SubmitUnfinished(t.Context())
		}
		judging := grader.Judging(s, Discard)
		NoError(t, judging.Drain(t.Context()))
		NoError(t, judging.DrainRegrades(t.Context()))
		owner.submit(draft[1]+"/apply", "")
		expectExportOf41589f08(t, "grades.csv", owner.expect(correctedPath+"/grades.csv"))
	})
}

// replayStoredRuns grades every submission again, compares the results with the stored ones, and returns their number.
func replayStoredRuns(t *testing.T, s *store.Store, grader *grading.Verifier) (runs int) {
	type outcome struct {
		Passed       bool
		Points, Of   int
		EventsSHA256 string
	}
	ctx := t.Context()
	learners, err := s.Records.Learners(ctx, correctedID)
	NoError(t, err)
	for _, exercise := range []string{"put-and-get", "kill-the-leader", "exam-fhymvvio"} {
		versions, err := s.Records.CorrectedEdition(ctx, correctedID, exercise)
		NoError(t, err)
		for _, learner := range learners {
			submissions, err := s.Work.Submissions(ctx, learner.ID, exercise)
			NoError(t, err)
			for _, submission := range submissions {
				stored, err := s.Work.Result(ctx, submission)
				NoError(t, err)
				text, err := s.Queue.SubmissionText(ctx, submission.ID)
				NoError(t, err)
				decode := func() (*recording.Recording, error) { return recording.Parse(text) }
				replayed, err := grader.JudgeClass(ctx, grading.ClientPrefix+learner.ID, versions, decode)
				NoError(t, err)

				var want, got outcome
				NoError(t, json.Unmarshal(stored, &want))
				NoError(t, json.Unmarshal([]byte(JSONText(replayed)), &got))
				if got != want || want.EventsSHA256 == "" {
					t.Errorf("%s, %s: the replay gives %+v, and the release stored %+v", learner.Name, exercise, got, want)
				}
				runs++
			}
		}
	}
	return runs
}
