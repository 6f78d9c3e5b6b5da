// Package workshopserver opens a server's workshop database, and starts its handlers and background work.
package workshopserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"path/filepath"
	"slices"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/lms"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/sso"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/web/handler"
)

// FirstInstructor is whom the first link is for.
const FirstInstructor = "instructor"

// Server is what a server has that keeps workshops.
type Server struct {
	dir           string   // empty with PostgreSQL
	Listens       string   // --addr
	Public        *url.URL // --url; may be nil
	RetentionDays int
	NoGrading     bool
	SignIn        *sso.Provider // may be nil

	log   *slog.Logger
	Store *store.Store
	Close func()
	Mount func(*echo.Echo)

	files   *site.Site
	lab     engine.Lab
	known   *course.Known
	link    string        // to choose the first password; empty if somebody has one
	base    chan string   // receives the server's URL
	started chan struct{} // closed when the database is prepared
	Abort   func(error)   // stops the server
}

// Greet passes on the server's address, once it has one.
func (r *Server) Greet(base string) {
	if r.Public != nil {
		base = r.Public.String() + "/"
	}
	if r.dir == "" {
		r.base <- base
		return
	}
	r.announce(base, saveURL(r.dir, base))
	if absolute, err := filepath.Abs(r.dir); err == nil {
		r.log.Info("workshops", "data", absolute)
	}
}

// announce logs the first instructor's setup link.
func (r *Server) announce(base string, saveErr error) {
	if saveErr != nil {
		r.log.Warn("cannot save the URL for `class link`", "error", saveErr.Error())
	}
	if r.link != "" {
		r.log.Info("set-up", "open", base+r.link)
	}
}

// Open locks a data directory and opens its database, or else uses a PostgreSQL database.
func Open(ctx context.Context, dir, database string, log *slog.Logger) (*Server, error) {
	if dir == "" {
		store, err := store.Connect(database, log)
		if err != nil {
			return nil, fmt.Errorf("--database: %w", err)
		}
		return &Server{log: log, Store: store, Close: func() { _ = store.Close() }}, nil
	}
	release, err := sqldb.LockDirectory(ctx, dir)
	if err != nil {
		return nil, err
	}
	store, err := store.Open(ctx, dir)
	if err != nil {
		release()
		return nil, err
	}
	if backup := store.MigrationBackup(); backup != "" {
		log.Info("database migrated", "backup", backup)
	}
	store.SetLogger(log)
	copies, err := store.Copies(ctx)
	if err != nil {
		log.Warn("cannot list the copies of the database", "error", err.Error())
	}
	for _, c := range copies {
		log.Info("database copy", "file", c.Path, "expires", c.Expires.Format(time.RFC3339))
	}
	return &Server{dir: dir, log: log, Store: store, Close: func() {
		_ = store.Close() // everything that was acknowledged is already on disk
		release()
	}}, nil
}

// Start prepares the workshop pages, and grades submissions until ctx ends.
func (r *Server) Start(
	ctx context.Context, source *course.LabSource, own *course.Custom, files *site.Site, compiled *grading.Verifier,
) error {
	current, err := source.Current()
	if err != nil {
		return err
	}
	r.files, r.lab, r.base, r.started = files, current, make(chan string, 1), make(chan struct{})
	frame, err := files.Read(build.ClassFrame)
	if err != nil {
		return err
	}
	all, err := course.ExercisesOf(own)
	if err != nil {
		return err
	}
	if r.known, err = compiled.Served(); err != nil {
		return err
	}
	exam, err := content.ReadExam(course.LessonsOf(own)...)
	if err != nil {
		return err
	}
	lessons, questions, err := readingsOf(own)
	if err != nil {
		return err
	}
	modules, err := modulesOf(own)
	if err != nil {
		return err
	}
	examMinutes := 0
	if exam != nil {
		examMinutes = exam.Minutes
	}
	judging := compiled.Judging(r.Store, r.log)
	compiled.Versions = r.Store
	syncer := &lms.Syncer{Store: r.Store, Tool: lti.NewTool(r.Store.LTI, nil), Log: r.log}
	server, err := web.New(handler.Config{
		Store: r.Store, Judging: judging, Lab: current.SHA256, Tasks: TasksOf(all, exam), Lessons: lessons,
		ExamMinutes: examMinutes, Frame: frame, Listens: r.Listens, URL: r.Public, Log: r.log, Tool: syncer.Tool, SignIn: r.SignIn,
		Questions: questions, Modules: modules,
	})
	if err != nil {
		return err
	}
	r.Mount = server.Mount
	// During an outage, the server starts anyway and responds with 503 until the database is back.
	err = r.prepare(ctx)
	waits := errors.Is(err, postgres.ErrUnavailable)
	if err != nil && !waits {
		return err
	}
	compiled.Checkpoints = compiled.Options.CheckpointDir(r.dir, r.log)
	r.inBackground(ctx, func(ctx context.Context) { compiled.Prepare(ctx, r.Store, !r.NoGrading) })
	if !r.NoGrading {
		r.inBackground(ctx, func(ctx context.Context) {
			if compiled.Wait(ctx) == nil {
				judging.Grade(ctx)
			}
		})
	}
	r.inBackground(ctx, syncer.Run)
	go r.checkSignIn(ctx)
	go func() {
		if waits {
			r.log.Warn("waiting for the database", "error", err.Error())
			if err := postgres.Retry(ctx, func() error { return r.prepare(ctx) }); err != nil {
				r.Abort(err)
				return
			}
		}
		if r.dir == "" {
			base := <-r.base
			r.announce(base, r.Store.SetServerURL(ctx, base))
			r.log.Info("workshops", "database", "postgresql")
		}
		go judging.Collect(ctx)
		r.maintain(ctx)
	}()
	return nil
}

// checkSignIn only warns, so that passwords and codes work while the provider is down.
func (r *Server) checkSignIn(ctx context.Context) {
	if r.SignIn == nil {
		return
	}
	if err := r.SignIn.Check(ctx); err != nil && ctx.Err() == nil {
		r.log.Warn("single sign-on does not work yet", "error", fmt.Sprintf("%.600s", err))
	}
}

// inBackground starts work once the database is ready. It makes close wait for the work to stop, so that what was in
// progress is back in its queue.
func (r *Server) inBackground(ctx context.Context, work func(context.Context)) {
	ctx, stop := context.WithCancel(ctx)
	stopped, closeStore := make(chan struct{}), r.Close
	go func() {
		defer close(stopped)
		select {
		case <-ctx.Done():
		case <-r.started:
			work(ctx)
		}
	}()
	r.Close = func() {
		stop()
		select {
		case <-stopped:
		case <-time.After(ShutdownTimeout):
		}
		closeStore()
	}
}

// prepare migrates the database, and stores what this server adds to it.
func (r *Server) prepare(ctx context.Context) error {
	if err := r.Store.Prepare(ctx); err != nil {
		return fmt.Errorf("--database: %w", err)
	}
	if _, err := r.Store.Labs.ShareSite(ctx, r.files, r.lab.SHA256); err != nil {
		return err
	}
	if err := syncLabs(ctx, r.Store, r.lab, r.files, r.log); err != nil {
		return err
	}
	err := r.Store.Labs.AddServed(ctx, grading.ServedVersions(r.known, r.lab.SHA256))
	if errors.Is(err, sqldb.ErrDiskFull) { // staff need a running server to make room
		r.log.Warn("cannot record the versions of the exercises", "error", err.Error())
	} else if err != nil {
		return err
	}
	word, err := r.Store.SignIn.FirstSetupLink(ctx, FirstInstructor)
	if err != nil {
		return err
	} else if word != "" {
		r.link = "class/setup/" + word
	}
	close(r.started)
	return nil
}

// Ready is the workshops' part of /readyz.
func (r *Server) Ready(ctx context.Context) error {
	select {
	case <-r.started:
		return r.Store.Ready(ctx)
	default:
		return postgres.ErrUnavailable
	}
}

// maintain checks the disk, deletes expired workshops and copies, and finishes pending erasures, now and every minute.
func (r *Server) maintain(ctx context.Context) {
	for {
		if err := errors.Join(r.Store.HoldReserve(), r.Store.Ready(ctx)); err != nil && ctx.Err() == nil {
			r.log.Error("storage problem", "error", err.Error())
		}
		if mixed, err := r.Store.Labs.ShareSite(ctx, r.files, r.lab.SHA256); err != nil && ctx.Err() == nil {
			r.log.Warn("cannot share the site with other servers", "error", err.Error())
		} else if mixed {
			r.log.Warn("another server has a different release, --content or --url; this is only expected during an update")
		}
		if r.RetentionDays > 0 {
			gone, err := r.Store.Erasure.Expire(ctx, r.Store.Now().AddDate(0, 0, -r.RetentionDays))
			if err != nil && ctx.Err() == nil {
				r.log.Warn("old workshops stay", "error", err.Error())
			} else if gone > 0 {
				r.log.Info("old workshops are deleted", "workshops", gone)
			}
		}
		if err := r.Store.ExpireCopies(ctx); err != nil && ctx.Err() == nil {
			r.log.Warn("cannot delete an expired copy of the database", "error", err.Error())
		}
		if err := r.Store.Erase(ctx); err != nil && r.dir != "" && ctx.Err() == nil {
			r.log.Warn("deleted data is still in the database file", "error", err.Error())
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Minute):
		}
	}
}

// TasksOf are the exercises as a workshop may have them.
func TasksOf(all []*exercises.Exercise, exam *content.Exam) []handler.Task {
	all = slices.SortedFunc(slices.Values(all), func(a, b *exercises.Exercise) int {
		if exam != nil && a.Kind == exercises.Exam && b.Kind == exercises.Exam {
			return slices.Index(exam.Tasks, a.ID) - slices.Index(exam.Tasks, b.ID)
		}
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), a.Level-b.Level, cmp.Compare(a.Title, b.Title))
	})
	var tasks []handler.Task
	for _, e := range all {
		tasks = append(tasks, handler.Task{
			ID: e.ID, Title: e.Title, Lesson: e.Lesson, Minutes: e.Minutes, Level: e.Level, Kind: e.Kind,
			Exam: e.Kind == exercises.Exam, Script: e.Kind == exercises.Runbook,
			Unlisted: e.Kind == exercises.Exam && (exam == nil || !slices.Contains(exam.Tasks, e.ID)),
			Edition:  func() (*workshop.Edition, error) { return edition.Of(e) },
		})
	}
	return tasks
}

// ShutdownTimeout is the time for requests and background work to finish when the server stops.
const ShutdownTimeout = 10 * time.Second
