package crowd

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

const (
	teacher  = "Ada"
	password = "correct horse"
)

// Room is a workshop in the folder of a server.
type Room struct {
	Folder   string
	Workshop *workshop.Workshop

	owner    string // the instructor's id
	database string // a PostgreSQL URL, which replaces Folder
}

// Prepare lets an instructor into a folder that no server uses yet.
func Prepare(ctx context.Context, folder string) (*Room, error) {
	r := &Room{Folder: folder}
	return r, r.addInstructor(ctx)
}

func (r *Room) addInstructor(ctx context.Context) error {
	return r.With(ctx, func(s *store.Store) error {
		word, err := s.SignIn.SetupLink(ctx, teacher)
		if err != nil {
			return err
		}
		r.owner, err = s.SignIn.SetPassword(ctx, word, password)
		return err
	})
}

// With looks at the database, whether a server has it or not.
func (r *Room) With(ctx context.Context, do func(*store.Store) error) error {
	s, err := r.openStore(ctx)
	if err != nil {
		return err
	}
	defer s.Close()
	return do(s)
}

func (r *Room) openStore(ctx context.Context) (*store.Store, error) {
	if r.database != "" {
		return store.OpenPostgres(ctx, r.database, slog.New(slog.DiscardHandler))
	}
	return store.Open(ctx, r.Folder)
}

// Open makes the workshop, as its instructor does.
func (r *Room) Open(ctx context.Context, server *Server, tasks ...string) error {
	ada, err := r.Instructor(ctx, server)
	if err != nil {
		return err
	}
	title := "A full room " + rand.Text()
	if err := ada.post(ctx, "/class/new", url.Values{"title": {title}, "task": tasks, "hints": {"1"}}); err != nil {
		return err
	}
	return r.With(ctx, func(s *store.Store) error {
		all, err := s.Workshops.Workshops(ctx, r.owner)
		all = slices.DeleteFunc(all, func(w *workshop.Workshop) bool { return w.Title != title })
		if err == nil && len(all) != 1 {
			err = fmt.Errorf("there are %d workshops, and one was made", len(all))
		}
		if err == nil {
			r.Workshop = all[0]
		}
		return err
	})
}

// Browser is somebody's, with connections and cookies of its own.
type Browser struct {
	http.Client
	URL string // of the server
}

func newBrowser(server *Server) Browser {
	jar, err := cookiejar.New(nil)
	if err != nil {
		panic(err) // it never fails without options
	}
	return Browser{http.Client{Jar: jar, Transport: &http.Transport{TLSClientConfig: server.tls}}, server.URL}
}

// Instructor signs in.
func (r *Room) Instructor(ctx context.Context, server *Server) (*Browser, error) {
	b := newBrowser(server)
	return &b, b.post(ctx, "/class/sign-in", url.Values{"name": {teacher}, "password": {password}})
}

// Board looks at the board once, as its page does again and again.
func (r *Room) Board(ctx context.Context, b *Browser) error {
	_, err := b.ask(ctx, http.MethodGet, "/class/w/"+r.Workshop.ID, "", nil)
	return err
}

// Refused is an answer that says no.
type Refused struct {
	Status int
	Text   string
}

func (e *Refused) Error() string { return fmt.Sprintf("%d: %.300s", e.Status, e.Text) }

func (b *Browser) ask(ctx context.Context, method, path, kind string, body io.Reader) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, b.URL+path, body)
	if err != nil {
		return nil, err
	}
	if kind != "" {
		request.Header.Set("Content-Type", kind)
	}
	answer, err := b.Do(request)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err == nil && answer.StatusCode >= 300 {
		err = &Refused{answer.StatusCode, string(text)}
	}
	return text, err
}
