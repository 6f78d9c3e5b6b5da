package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"sync"
	"testing"

	"github.com/labstack/echo/v4"

	"quorumlab/grader"
	"quorumlab/internal/test/crowd"
	"quorumlab/internal/test/simtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/web/handler"
)

// tamperers is how many learners share the mutations, so that each stays below the limit on submissions.
const tamperers = 25

const thatSpec = `{"id":"kill-the-leader","title":"Kill","world":{"members":3},"steps":[{"id":"down","title":"Down","until":"True","points":1}]}`

// credulous is a lab in which every run passes that it is given.
type credulous struct{}

func (credulous) Ready(context.Context, string) error { return nil }

func (credulous) Replay(_ context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	for _, line := range []string{
		`{"t":0,"type":"exercise","id":0,"title":"Kill","steps":[{"id":"down","title":"Down","points":1}]}`,
		`{"t":1,"type":"step","step":"down","state":"passed","at":1}`,
		`{"t":1,"type":"verdict","passed":true,"points":1,"of":1}`,
	} {
		opts.OnEvent([]byte(line))
	}
	return &engine.Result{Lab: rec.Lab, Ticks: rec.Ticks}, nil
}

func TestTamperedRecordings(t *testing.T) {
	if simtest.Round() > 0 {
		submitMutations(t, 10_000)
	} else {
		submitMutations(t, 1000)
	}
}

// submitMutations submits changed recordings to a lab that passes everything. A run that passes must have the learner's
// own cluster and the unchanged exercise: only its inputs may differ, which a real replay would grade.
func submitMutations(t *testing.T, mutations int) {
	SQLiteOnly(t)
	ctx := t.Context()
	spec, err := grader.Parse([]byte(thatSpec))
	if err != nil {
		t.Fatal(err)
	}
	sha := strings.Repeat("a", 64)
	known := func(lab string) ([]engine.Exercise, error) {
		if lab != strings.Repeat("b", 64) {
			return nil, errors.New("another lab")
		}
		return []engine.Exercise{{SHA256: sha, JSON: []byte(thatSpec), Spec: spec}}, nil
	}
	replays := verify.New(credulous{}, known, verify.Limits{})
	server := tamperedRoom(t, func(ctx context.Context, _ string, _ *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		rec, err := decode()
		if err != nil {
			return nil, err
		}
		return replays.Judge(ctx, rec)
	})
	exercise, err := EditionFunc("kill-the-leader", "Kill")()
	if err != nil {
		t.Fatal(err)
	}
	w, err := AddWorkshop(ctx, server.Store, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{exercise})
	if err != nil {
		t.Fatal(err)
	}
	own := map[string]*recording.Recording{} // by learner
	var all sync.WaitGroup
	var mu sync.Mutex
	answers := map[int]int{}
	for n := range tamperers {
		l, _, err := AddLearner(ctx, server.Store, w, "Learner "+string(rune('A'+n)))
		if err != nil {
			t.Fatal(err)
		}
		_, seed := exercise.Own(l.ID)
		honest := honestRun(seed)
		if own[l.ID], err = recording.Parse(honest); err != nil {
			t.Fatal(err)
		}
		all.Go(func() {
			for i := n; i < mutations; i += tamperers {
				chance := rand.New(rand.NewPCG(uint64(7+simtest.Round()), uint64(i)))
				text := crowd.Tamper(chance, honest)
				status, err := handedIn(ctx, server, l, text)
				if status != http.StatusAccepted && (status < 400 || status >= 500) {
					t.Errorf("mutation %d: %d (%v)\n%.500s", i, status, err, text)
				}
				mu.Lock()
				answers[status]++
				mu.Unlock()
			}
			if status, err := handedIn(ctx, server, l, honest); status != http.StatusAccepted {
				t.Errorf("an honest run: %d (%v)", status, err)
			}
		})
	}
	all.Wait()
	WaitFor(t, "all runs are graded", func() bool { return AllGraded(t, server.Store) })
	passed, refusals := 0, 0
	for id, mine := range own {
		runs, err := server.Store.Work.Submissions(ctx, id, "kill-the-leader")
		if err != nil {
			t.Fatal(err)
		}
		honest := false
		for _, one := range runs {
			if !one.Passed {
				refusals++
				continue
			}
			passed++
			text, err := server.Store.Work.Recording(ctx, w.ID, one.ID)
			if err != nil {
				t.Fatal(err)
			}
			rec, err := recording.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			honest = honest || reflect.DeepEqual(rec, mine)
			if !sameFrame(rec, mine) {
				t.Errorf("this run passes:\n%.1000s", text)
			}
		}
		if !honest {
			t.Error("an honest run has not passed among those that were tampered with")
		}
	}
	if passed <= tamperers || refusals == 0 || answers[http.StatusUnprocessableEntity] == 0 {
		t.Errorf("answers %v, then %d passed and %d did not: the mutations do not reach everything", answers, passed, refusals)
	}
}

func tamperedRoom(t *testing.T, judge grading.Judge) *handler.Server {
	s, err := store.Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	judging := grading.NewJudging(s, judge, nil, log)
	server, err := web.New(handler.Config{Store: s, Judging: judging, Frame: []byte(Frame), Log: log})
	if err != nil {
		t.Fatal(err)
	}
	ctx, end := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { CollectAndGrade(ctx, judging); close(ended) }()
	t.Cleanup(func() { end(); <-ended; _ = s.Close() })
	return server
}

// handedIn gives the status with which a run is answered.
func handedIn(ctx context.Context, server *handler.Server, l *workshop.Learner, text []byte) (int, error) {
	request := httptest.NewRequestWithContext(ctx, http.MethodPost, "/", bytes.NewReader(text))
	answer := httptest.NewRecorder()
	c := echo.New().NewContext(request, answer)
	c.SetParamNames("exercise")
	c.SetParamValues("kill-the-leader")
	err := web.SubmitRunAs(server, c, l)
	var said *echo.HTTPError
	if errors.As(err, &said) {
		return said.Code, err
	} else if err != nil {
		return http.StatusInternalServerError, err
	}
	return answer.Code, nil
}

func honestRun(seed uint64) []byte {
	rec, err := recording.Parse([]byte(RecordingText("kill-the-leader", seed, 0)))
	if err != nil {
		panic(err)
	}
	for i, input := range []string{
		`{"type":"exercise","id":"kill-the-leader","sha256":"` + strings.Repeat("a", 64) + `","spec":` + thatSpec + `}`,
		`{"type":"line","session":1,"text":"lab kill leader"}`,
		`{"type":"line","session":1,"text":"lab until leader"}`,
		`{"type":"line","session":1,"text":"etcdctl put name Jane"}`,
	} {
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: 10 * i, Data: json.RawMessage(input)})
	}
	text, err := json.Marshal(rec)
	if err != nil {
		panic(err)
	}
	return text
}

// sameFrame compares all but what was typed, and when.
func sameFrame(a, b *recording.Recording) bool {
	world := func(r *recording.Recording) recording.World { // as a world is that leaves out what is usual
		w := r.World
		w.Seed, w.Members = 0, w.Size()
		if w.Shell == recording.Workstation {
			w.Shell = ""
		}
		if w.Epoch == recording.DefaultEpoch {
			w.Epoch = ""
		}
		return w
	}
	return a.Lab == b.Lab && a.Seed == b.Seed && *a.Exercise == *b.Exercise && reflect.DeepEqual(world(a), world(b)) && reflect.DeepEqual(loads(a), loads(b))
}

// loads are the inputs that load an exercise.
func loads(r *recording.Recording) (all []any) {
	for _, input := range r.Inputs {
		var one map[string]any
		if json.Unmarshal(input.Data, &one) == nil && one["type"] == "exercise" {
			all = append(all, input.Tick, one["id"], one["sha256"], one["spec"])
		}
	}
	return all
}
