package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/labstack/echo/v4"
	"github.com/spf13/cobra"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/server/class"
	"quorumlab/server/internal/edition"
	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/postgres"
	"quorumlab/server/internal/publicurl"
	"quorumlab/server/internal/sso"
	queue "quorumlab/server/internal/workshop/grading"
	"quorumlab/server/internal/workshop/lms"
	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/internal/workshop/web"
	"quorumlab/server/labs"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// firstInstructor is whom the first link is for.
const firstInstructor = "instructor"

// rooms is what a server has that keeps workshops.
type rooms struct {
	dir           string   // empty with PostgreSQL
	listens       string   // --addr
	public        *url.URL // --url; may be nil
	retentionDays int
	noGrading     bool
	signIn        *sso.Provider // may be nil

	log   *slog.Logger
	store *class.Store
	close func()
	mount func(*echo.Echo)

	files   *site.Site
	lab     labs.Lab
	known   *known
	link    string        // to choose the first password; empty if somebody has one
	base    chan string   // receives the server's URL
	started chan struct{} // closed when the database is prepared
	abort   func(error)   // stops the server
}

// greet passes on the server's address, once it has one.
func (r *rooms) greet(base string) {
	if r.public != nil {
		base = r.public.String() + "/"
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
func (r *rooms) announce(base string, saveErr error) {
	if saveErr != nil {
		r.log.Warn("cannot save the URL for `class link`", "error", saveErr.Error())
	}
	if r.link != "" {
		r.log.Info("set-up", "open", base+r.link)
	}
}

// openRooms locks a data directory and opens its database, or else uses a PostgreSQL database.
func openRooms(ctx context.Context, dir, database string, log *slog.Logger) (*rooms, error) {
	if dir == "" {
		store, err := class.Connect(database, log)
		if err != nil {
			return nil, fmt.Errorf("--database: %w", err)
		}
		return &rooms{log: log, store: store, close: func() { _ = store.Close() }}, nil
	}
	release, err := class.Lock(ctx, dir)
	if err != nil {
		return nil, err
	}
	store, err := class.Open(ctx, dir)
	if err != nil {
		release()
		return nil, err
	}
	if backup := store.MigrationBackup(); backup != "" {
		log.Info("database migrated", "backup", backup)
	}
	return &rooms{dir: dir, log: log, store: store, close: func() {
		_ = store.Close() // everything that was acknowledged is already on disk
		release()
	}}, nil
}

// start prepares the workshop pages, and grades submissions until ctx ends.
func (r *rooms) start(
	ctx context.Context, source *labSource, own *ownCourse, files *site.Site, compiled *compiling,
) error {
	current, err := source.today()
	if err != nil {
		return err
	}
	r.files, r.lab, r.base, r.started = files, current, make(chan string, 1), make(chan struct{})
	frame, err := files.Read(build.ClassFrame)
	if err != nil {
		return err
	}
	all, err := exercisesOf(own)
	if err != nil {
		return err
	}
	if r.known, err = compiled.served(); err != nil {
		return err
	}
	exam, err := content.ReadExam(lessonsOf(own)...)
	if err != nil {
		return err
	}
	lessons, questions, err := readingsOf(own)
	if err != nil {
		return err
	}
	examMinutes := 0
	if exam != nil {
		examMinutes = exam.Minutes
	}
	judging := compiled.judging(r.store, r.log)
	database := (*store.Store)(r.store)
	compiled.versions = database
	syncer := &lms.Syncer{Store: database, Tool: lti.NewTool(database, nil), Log: r.log}
	server, err := web.New(web.Config{
		Store: database, Judging: (*queue.Judging)(judging), Lab: current.SHA256, Tasks: tasksOf(all, exam), Lessons: lessons,
		ExamMinutes: examMinutes, Frame: frame, Listens: r.listens, URL: r.public, Log: r.log, Tool: syncer.Tool, SignIn: r.signIn,
		Questions: questions,
	})
	if err != nil {
		return err
	}
	r.mount = server.Mount
	// During an outage, the server starts anyway and responds with 503 until the database is back.
	err = r.prepare(ctx)
	waits := errors.Is(err, postgres.ErrUnavailable)
	if err != nil && !waits {
		return err
	}
	compiled.checkpoints = compiled.options.checkpointDir(r.dir, r.log)
	r.inBackground(ctx, func(ctx context.Context) { compiled.prepare(ctx, r.store, !r.noGrading) })
	if !r.noGrading {
		r.inBackground(ctx, func(ctx context.Context) {
			if compiled.wait(ctx) == nil {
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
				r.abort(err)
				return
			}
		}
		if r.dir == "" {
			base := <-r.base
			r.announce(base, r.store.SetServerURL(ctx, base))
			r.log.Info("workshops", "database", "postgresql")
		}
		go judging.Collect(ctx)
		r.maintain(ctx)
	}()
	return nil
}

// checkSignIn only warns, so that passwords and codes work while the provider is down.
func (r *rooms) checkSignIn(ctx context.Context) {
	if r.signIn == nil {
		return
	}
	if err := r.signIn.Check(ctx); err != nil && ctx.Err() == nil {
		r.log.Warn("single sign-on does not work yet", "error", fmt.Sprintf("%.600s", err))
	}
}

// inBackground starts work once the database is ready. It makes close wait for the work to stop, so that what was in
// progress is back in its queue.
func (r *rooms) inBackground(ctx context.Context, work func(context.Context)) {
	ctx, stop := context.WithCancel(ctx)
	stopped, closeStore := make(chan struct{}), r.close
	go func() {
		defer close(stopped)
		select {
		case <-ctx.Done():
		case <-r.started:
			work(ctx)
		}
	}()
	r.close = func() {
		stop()
		select {
		case <-stopped:
		case <-time.After(goodbye):
		}
		closeStore()
	}
}

// prepare migrates the database, and stores what this server adds to it.
func (r *rooms) prepare(ctx context.Context) error {
	if err := r.store.Prepare(ctx); err != nil {
		return fmt.Errorf("--database: %w", err)
	}
	if _, err := r.store.ShareSite(ctx, r.files, r.lab.SHA256); err != nil {
		return err
	}
	database := (*store.Store)(r.store)
	if err := syncLabs(ctx, database, r.lab, r.files, r.log); err != nil {
		return err
	}
	err := database.AddServed(ctx, r.known.versions(r.lab.SHA256))
	if errors.Is(err, store.ErrDiskFull) { // staff need a running server to make room
		r.log.Warn("cannot record the versions of the exercises", "error", err.Error())
	} else if err != nil {
		return err
	}
	word, err := r.store.FirstSetupLink(ctx, firstInstructor)
	if err != nil {
		return err
	} else if word != "" {
		r.link = "class/setup/" + word
	}
	close(r.started)
	return nil
}

// ready is the workshops' part of /readyz.
func (r *rooms) ready(ctx context.Context) error {
	select {
	case <-r.started:
		return r.store.Ready(ctx)
	default:
		return postgres.ErrUnavailable
	}
}

// maintain checks the disk, deletes expired workshops and finishes pending erasures, now and every minute.
func (r *rooms) maintain(ctx context.Context) {
	for {
		if err := errors.Join(r.store.HoldReserve(), r.store.Ready(ctx)); err != nil && ctx.Err() == nil {
			r.log.Error("storage problem", "error", err.Error())
		}
		if mixed, err := r.store.ShareSite(ctx, r.files, r.lab.SHA256); err != nil && ctx.Err() == nil {
			r.log.Warn("cannot share the site with other servers", "error", err.Error())
		} else if mixed {
			r.log.Warn("another server has a different release, --content or --url; this is only expected during an update")
		}
		if r.retentionDays > 0 {
			gone, err := r.store.Expire(ctx, r.store.Now().AddDate(0, 0, -min(r.retentionDays, maxRetentionDays)))
			if err != nil && ctx.Err() == nil {
				r.log.Warn("old workshops stay", "error", err.Error())
			} else if gone > 0 {
				r.log.Info("old workshops are deleted", "workshops", gone)
			}
		}
		if err := r.store.Erase(ctx); err != nil && r.dir != "" && ctx.Err() == nil {
			r.log.Warn("deleted data is still in the database file", "error", err.Error())
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Minute):
		}
	}
}

// maxRetentionDays prevents a huge --retention from overflowing into a cutoff in the future.
const maxRetentionDays = 1_000_000

// exercisesOf are those of this binary and of an instructor's folder.
func exercisesOf(own *ownCourse) ([]*exercises.Exercise, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	for _, folder := range own.exercises {
		more, err := exercises.Load(folder)
		if err != nil {
			return nil, err
		}
		all = exercises.Replace(all, more)
	}
	return exercises.WithIncidents(all)
}

// tasksOf are the exercises as a workshop may have them.
func tasksOf(all []*exercises.Exercise, exam *content.Exam) []class.Task {
	all = slices.SortedFunc(slices.Values(all), func(a, b *exercises.Exercise) int {
		if exam != nil && a.Kind == exercises.Exam && b.Kind == exercises.Exam {
			return slices.Index(exam.Tasks, a.ID) - slices.Index(exam.Tasks, b.ID)
		}
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), a.Level-b.Level, cmp.Compare(a.Title, b.Title))
	})
	var tasks []class.Task
	for _, e := range all {
		tasks = append(tasks, class.Task{
			ID: e.ID, Title: e.Title, Lesson: e.Lesson, Minutes: e.Minutes, Level: e.Level, Kind: e.Kind,
			Exam: e.Kind == exercises.Exam, Script: e.Kind == exercises.Runbook,
			Unlisted: e.Kind == exercises.Exam && (exam == nil || !slices.Contains(exam.Tasks, e.ID)),
			Edition:  func() (*class.Edition, error) { return edition.Of(e) },
		})
	}
	return tasks
}

// lessonsOf are the folders of this binary's lessons and of an instructor's.
func lessonsOf(own *ownCourse) []content.Folder {
	return append([]content.Folder{{FS: content.Embedded(), Name: "content"}}, own.lessons...)
}

var errNoData = errors.New("--data is required: use the same directory as for `serve --data`. " +
	"For PostgreSQL, use --database")

// openStore opens the database for a command that can run alongside servers.
func openStore(ctx context.Context, dir, database string) (*class.Store, error) {
	if database != "" {
		return class.OpenPostgres(ctx, database, slog.New(slog.DiscardHandler))
	} else if dir == "" {
		return nil, errNoData
	}
	if _, err := os.Stat(dir); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	return class.OpenShared(ctx, dir)
}

// storeCommand is the body of a command that needs the database.
type storeCommand = func(cmd *cobra.Command, store *class.Store, args []string) error

func classCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "class", Short: "Manage the workshop database", Example: "  quorumlab class link --data ~/class\n  quorumlab class backup --data ~/class monday.sqlite"}
	var folder, base string
	database := databaseFlag(cmd.PersistentFlags())
	cmd.PersistentPreRunE = func(*cobra.Command, []string) error { return checkLocation(folder, database()) }
	with := func(run storeCommand) func(*cobra.Command, []string) error {
		return func(cmd *cobra.Command, args []string) (err error) {
			store, err := openStore(cmd.Context(), folder, database())
			if err != nil {
				return err
			}
			defer store.Close()
			if backup := store.MigrationBackup(); backup != "" {
				fmt.Fprintln(cmd.ErrOrStderr(), "database migrated; backup:", backup)
			}
			return run(cmd, store, args)
		}
	}
	publicURL := func(cmd *cobra.Command, store *class.Store, flag string) (last string, err error) {
		if folder != "" {
			last = lastURL(folder)
		} else if last, err = store.ServerURL(cmd.Context()); err != nil {
			return "", err
		}
		at, err := publicurl.Parse(cmp.Or(flag, last, defaultURL))
		if err != nil {
			return "", fmt.Errorf("--url: %w", err)
		}
		return at.String(), nil
	}
	link := &cobra.Command{
		Use: "link [NAME]", Short: "Print a link that lets an instructor set or reset their password", Args: cobra.MaximumNArgs(1),
		Long: `link prints a link that lets an instructor set a password. The link works once
and expires after one day. It replaces any earlier link for the same name. NAME
defaults to "instructor". You can run this command while the server is running.`,
		Example: "  quorumlab class link --data ~/class\n  quorumlab class link --data ~/class --url https://lab.example.org 'Ada Example'",
		RunE: with(func(cmd *cobra.Command, store *class.Store, args []string) error {
			name := firstInstructor
			if len(args) > 0 {
				name = args[0]
			}
			at, err := publicURL(cmd, store, base)
			if err != nil {
				return err
			}
			word, err := store.SetupLink(cmd.Context(), name)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), at+"/class/setup/"+word)
			return nil
		}),
	}
	link.Flags().StringVar(&base, "url", "",
		"public `URL` of the server (default: its URL when it last started, or http://127.0.0.1:8080)")
	backup := &cobra.Command{
		Use: "backup FILE", Short: "Back up the database, even while the server is running", Args: cobra.ExactArgs(1),
		Long: `backup writes a consistent copy of the database, including the labs that its
workshops use, to a new FILE. Use "quorumlab class restore" to restore it.
A backup of a PostgreSQL database has the same format as one of a data directory.`,
		Example: "  quorumlab class backup --data ~/class monday.sqlite",
		RunE: func(cmd *cobra.Command, args []string) error {
			if database() != "" {
				return class.BackupPostgres(cmd.Context(), database(), args[0])
			} else if folder == "" {
				return errNoData
			}
			return class.Backup(cmd.Context(), folder, args[0])
		},
	}
	add := &cobra.Command{
		Use:   "add-lab FILE",
		Short: "Add a lab build that the server reports as missing",
		Long: `add-lab stores a lab build (.wasm, .wasm.gz or .wasm.br) that a workshop uses.
If the server is running, it then grades the submissions that need this build.

To get the file, run "quorumlab site --out DIR" with the binary that created the
workshop. The lab is in DIR/assets, named after the start of its SHA-256.`,
		Example: "  quorumlab class add-lab --data ~/class old-site/assets/lab-0123456789.wasm.gz",
		Args:    cobra.ExactArgs(1),
		RunE: with(func(cmd *cobra.Command, store *class.Store, args []string) error {
			sum, err := addLab(cmd.Context(), store, args[0])
			if err == nil {
				fmt.Fprintln(cmd.OutOrStdout(), "added lab", sum)
			}
			return err
		}),
	}
	restore := &cobra.Command{
		Use: "restore FILE", Short: "Restore the database from a backup (stop the server first)", Args: cobra.ExactArgs(1),
		Long: `restore verifies a backup and makes it the database of --data, even if the current
database is damaged. It renames the current database and prints the new name;
restore that file to undo the restore.`,
		Example: "  quorumlab class restore --data ~/class monday.sqlite",
		RunE: func(cmd *cobra.Command, args []string) error {
			if database() != "" {
				return errors.New("restore cannot replace a PostgreSQL database. Run `quorumlab class restore --data DIR FILE` " +
					"without $" + databaseVariable + ", then `quorumlab class move --from DIR --to URL` with an empty database. " +
					"For a pg_dump backup, use pg_restore")
			} else if folder == "" {
				return errNoData
			}
			before, err := class.Restore(cmd.Context(), folder, args[0])
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "restored", args[0])
			if before != "" {
				fmt.Fprintln(cmd.OutOrStdout(), "previous database:", before)
			}
			return nil
		},
	}
	cmd.PersistentFlags().StringVar(&folder, "data", "", "`DIR` that contains the workshop database")
	signIn := ltiCommands{with, publicURL}
	cmd.AddCommand(link, backup, restore, add, moveCommand(database), signIn.command(), signIn.testSignIn())
	return cmd
}
