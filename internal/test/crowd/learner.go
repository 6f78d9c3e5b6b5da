package crowd

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strings"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
)

// Learner is somebody at a workshop.
type Learner struct {
	Browser
	Name string

	typed  []*Typing
	handed []*recording.Recording // that the server has acknowledged
}

// Join lets somebody in by the code on the wall.
func (r *Room) Join(ctx context.Context, server *Server, name string) (*Learner, error) {
	l := &Learner{Browser: newBrowser(server), Name: name}
	return l, l.post(ctx, "/join", url.Values{"code": {r.Workshop.Code}, "name": {name}})
}

func (b *Browser) post(ctx context.Context, path string, form url.Values) error {
	_, err := b.ask(ctx, http.MethodPost, path, "application/x-www-form-urlencoded", strings.NewReader(form.Encode()))
	return err
}

func (b *Browser) json(ctx context.Context, method, path string, what, answer any) error {
	var body io.Reader
	if what != nil {
		text, err := json.Marshal(what)
		if err != nil {
			return err
		}
		body = bytes.NewReader(text)
	}
	said, err := b.ask(ctx, method, path, "application/json", body)
	if err != nil || answer == nil {
		return err
	}
	return json.Unmarshal(said, answer)
}

// Own makes somebody's recording this learner's: the same deeds in the world of their own seed.
func (l *Learner) Own(ctx context.Context, run *recording.Recording) (*recording.Recording, error) {
	var own struct{ Seed uint64 }
	if err := l.json(ctx, http.MethodGet, "/api/v1/class/exercises/"+run.Exercise.ID, nil, &own); err != nil {
		return nil, err
	}
	mine := *run
	mine.Seed = own.Seed
	return &mine, nil
}

// Tell sends news of a run that goes on, and returns how much of it the server has.
func (l *Learner) Tell(ctx context.Context, exercise string, news *workshop.News) (have int, err error) {
	var answer struct{ Have int }
	err = l.json(ctx, http.MethodPost, "/api/v1/class/work/"+exercise, news, &answer)
	return answer.Have, err
}

// HandIn hands a run in, and returns when the server has it.
func (l *Learner) HandIn(ctx context.Context, run *recording.Recording) error {
	err := l.json(ctx, http.MethodPost, "/api/v1/class/runs/"+run.Exercise.ID, run, nil)
	if err == nil {
		l.handed = append(l.handed, run)
	}
	return err
}

// Send hands in whatever it is given, as a run of an exercise.
func (l *Learner) Send(ctx context.Context, exercise string, text []byte) error {
	_, err := l.ask(ctx, http.MethodPost, "/api/v1/class/runs/"+exercise, "application/json", bytes.NewReader(text))
	return err
}

// PollHelp asks for notes and presentations, as every visible page does periodically.
func (l *Learner) PollHelp(ctx context.Context) error {
	return l.json(ctx, http.MethodGet, "/my/help.json", nil, new(struct{}))
}

// HandedIn is how many runs the server has acknowledged.
func (l *Learner) HandedIn() int { return len(l.handed) }

// Standing tells of each exercise whether the learner's runs are passed, waiting, open or none.
func (l *Learner) Standing(ctx context.Context) (map[string]string, error) {
	var answer struct{ Exercises map[string]string }
	err := l.json(ctx, http.MethodGet, "/api/v1/class/runs", nil, &answer)
	return answer.Exercises, err
}
