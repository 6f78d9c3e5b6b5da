package class

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/metrics"
	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/internal/workshop/store/sqldb"
	"quorumlab/server/internal/workshop/web"
	"quorumlab/server/site"
)

// Store is the database. It is safe for concurrent use.
type Store struct {
	topics *store.Store
}

func (s *Store) internal() *store.Store {
	if s == nil { // as in a Config that is completed later
		return nil
	}
	return s.topics
}

func published(s *store.Store, err error) (*Store, error) {
	if err != nil {
		return nil, err
	}
	return &Store{topics: s}, nil
}

// Open opens the database of a folder, and makes or migrates it.
func Open(ctx context.Context, folder string) (*Store, error) {
	return published(store.Open(ctx, folder))
}

// OpenShared is [Open] for a process that does not hold the [Lock]. It refuses to migrate the
// database while a server is running, because that server only knows the old schema.
func OpenShared(ctx context.Context, dir string) (*Store, error) {
	return published(store.OpenShared(ctx, dir))
}

// OpenPostgres opens a PostgreSQL database, and creates or migrates its tables. Any number of stores can share it.
func OpenPostgres(ctx context.Context, url string, log *slog.Logger) (*Store, error) {
	return published(store.OpenPostgres(ctx, url, log))
}

// Connect is [OpenPostgres] for a process that must also start during an outage. It only checks the URL. The store is
// unavailable until [Store.Prepare] succeeds.
func Connect(url string, log *slog.Logger) (*Store, error) {
	return published(store.Connect(url, log))
}

// Lock reserves a data directory until release is called or the process exits.
func Lock(ctx context.Context, folder string) (release func(), err error) {
	return sqldb.LockDirectory(ctx, folder)
}

// Backup is [Store.Backup] for a data directory. It neither creates nor migrates the database,
// so a server of any release may be using it.
func Backup(ctx context.Context, dir, path string) error {
	return store.Backup(ctx, dir, path)
}

// BackupPostgres is [Backup] for a PostgreSQL database. It writes the same kind of file.
func BackupPostgres(ctx context.Context, url, path string) error {
	return store.BackupPostgres(ctx, url, path)
}

// Restore verifies a backup and makes it the database of a data directory. The previous
// database, which may be damaged, is renamed to before. The backup is not migrated, so the
// release that wrote it can still open it.
func Restore(ctx context.Context, folder, backup string) (before string, err error) {
	return store.Restore(ctx, folder, backup)
}

// MoveToPostgres copies a data directory's database to PostgreSQL, and calls progress after verifying each table.
// The source stays unchanged, and the target receives everything or nothing. Neither may be in use.
func MoveToPostgres(ctx context.Context, dir, url string, progress func(TableCopy)) error {
	return store.MoveToPostgres(ctx, dir, url, progress)
}

// MoveToSQLite is the reverse of [MoveToPostgres].
func MoveToSQLite(ctx context.Context, url, dir string, progress func(TableCopy)) error {
	return store.MoveToSQLite(ctx, url, dir, progress)
}

// AddLab stores a gzip-compressed lab.wasm. If the lab is already stored, its content is replaced.
func (s *Store) AddLab(ctx context.Context, compressed []byte) error {
	return s.internal().Labs.AddLab(ctx, compressed)
}

// Archive closes a workshop for everyone and hides it from the list, or reverses that.
func (s *Store) Archive(ctx context.Context, w *Workshop, away bool) error {
	return s.internal().Workshops.Archive(ctx, w, away)
}

// Backup writes a consistent copy of the database to a file that does not exist yet.
func (s *Store) Backup(ctx context.Context, path string) error {
	return s.internal().Backup(ctx, path)
}

// Become adds a learner to a staff member's session.
func (s *Store) Become(ctx context.Context, cookie string, l *Learner) error {
	return s.internal().SignIn.Become(ctx, cookie, l)
}

// Begin starts a session and returns its cookie.
func (s *Store) Begin(ctx context.Context, who Person) (cookie string, life time.Duration, err error) {
	return s.internal().SignIn.Begin(ctx, who)
}

// Board returns the whole board of a workshop's exercises.
func (s *Store) Board(ctx context.Context, w *Workshop) (*Board, error) {
	return s.internal().Grades.Board(ctx, w)
}

// ByCode finds the workshop of a code, as people type it.
func (s *Store) ByCode(ctx context.Context, code string) (*Workshop, error) {
	return s.internal().Workshops.ByCode(ctx, code)
}

// ByLink finds the owner of a personal link.
func (s *Store) ByLink(ctx context.Context, word string) (*Learner, error) {
	return s.internal().People.ByLink(ctx, word)
}

// Changes returns a workshop's history, the newest entry first.
func (s *Store) Changes(ctx context.Context, workshop string) (all []Change, err error) {
	return s.internal().Records.Changes(ctx, workshop)
}

// Close closes the database.
func (s *Store) Close() error {
	return s.internal().Close()
}

// Delete permanently erases a person and everything that they did.
func (s *Store) Delete(ctx context.Context, workshop, learner string) error {
	return s.internal().Erasure.Delete(ctx, workshop, learner)
}

// Edition reads an exercise of a workshop. Others have the same one: it is not to be changed.
func (s *Store) Edition(ctx context.Context, workshop, exercise string) (*Edition, error) {
	return s.internal().Records.Edition(ctx, workshop, exercise)
}

// Editions are the exercises of a workshop, in their order, without their words.
func (s *Store) Editions(ctx context.Context, w *Workshop) (all []*Edition, err error) {
	return s.internal().Records.Editions(ctx, w)
}

// End signs a browser out of its staff account and all workshops.
func (s *Store) End(ctx context.Context, cookie string) error {
	return s.internal().SignIn.End(ctx, cookie)
}

// Erase removes the remains of deleted rows from the database file and its write-ahead log.
// Deletions call it. A server also calls it periodically, to finish an erasure that a crash,
// a running backup or the rate limit left pending.
//
// On PostgreSQL, autovacuum reclaims deleted rows, and Erase only deletes expired bookkeeping.
func (s *Store) Erase(ctx context.Context) error {
	return s.internal().Erase(ctx)
}

// Expire erases the workshops that ended before a time, with all their people and runs, and
// returns their number.
func (s *Store) Expire(ctx context.Context, before time.Time) (gone int, err error) {
	return s.internal().Erasure.Expire(ctx, before)
}

// Extend gives a person an extension for the whole workshop. The zero time removes it.
func (s *Store) Extend(ctx context.Context, w *Workshop, learner string, until time.Time) error {
	return s.internal().Workshops.Extend(ctx, w, learner, until)
}

// FirstSetupLink returns a setup link, or "" if an instructor exists. The links that other servers have logged stay
// valid until one of them is used.
func (s *Store) FirstSetupLink(ctx context.Context, name string) (string, error) {
	return s.internal().SignIn.FirstSetupLink(ctx, name)
}

// Gradebook reads the table of a workshop.
func (s *Store) Gradebook(ctx context.Context, w *Workshop) (*Gradebook, error) {
	return s.internal().Grades.Gradebook(ctx, w)
}

// Hear keeps news of a learner's run, and tells how many inputs it has now. What it has
// already it takes as heard, so that news may be sent again.
func (s *Store) Hear(ctx context.Context, learner, exercise, device string, news *News) (have int, err error) {
	return s.internal().Work.Hear(ctx, learner, exercise, device, news)
}

// HoldReserve sets disk space aside, if there is enough. The store releases it when a change by staff
// would otherwise fail, so a server calls this periodically.
func (s *Store) HoldReserve() error {
	return s.internal().HoldReserve()
}

// Import applies a plan. It never removes a person or a stored identifier.
func (s *Store) Import(ctx context.Context, w *Workshop, plan *sheet.Plan) error {
	return s.internal().People.Import(ctx, w, plan)
}

// Instructors counts them.
func (s *Store) Instructors(ctx context.Context) (n int, err error) {
	return s.internal().SignIn.Instructors(ctx)
}

// Invite replaces the personal links of everyone who has not joined, and returns their secrets.
func (s *Store) Invite(ctx context.Context, w *Workshop) (people []*Learner, words []string, err error) {
	return s.internal().People.Invite(ctx, w)
}

// Join adds a person to a workshop or claims their roster entry, and returns their personal link's secret.
func (s *Store) Join(ctx context.Context, w *Workshop, name string) (l *Learner, word string, err error) {
	return s.internal().People.Join(ctx, w, name)
}

// Judged stores the result of a run, unless it already has one.
func (s *Store) Judged(ctx context.Context, one *Submission) error {
	return s.internal().Queue.Judged(ctx, one)
}

// LabWasm returns a stored lab.wasm, or [ErrNone].
func (s *Store) LabWasm(ctx context.Context, sum string) ([]byte, error) {
	return s.internal().Labs.LabWasm(ctx, sum)
}

// Labs returns the stored labs by SHA-256.
func (s *Store) Labs(ctx context.Context) (map[string]StoredLab, error) {
	return s.internal().Labs.Labs(ctx)
}

// Learner finds a person who is not deleted, by the ID of any of their entries.
func (s *Store) Learner(ctx context.Context, id string) (*Learner, error) {
	return s.internal().Records.Learner(ctx, id)
}

// Learners returns the people in a workshop, sorted by name.
func (s *Store) Learners(ctx context.Context, workshop string) ([]*Learner, error) {
	return s.internal().Records.Learners(ctx, workshop)
}

// LinkFor tells whom a link was made for; ErrNone if it does not work, or no longer.
func (s *Store) LinkFor(ctx context.Context, word string) (name string, err error) {
	return s.internal().SignIn.LinkFor(ctx, word)
}

// Marks returns the overrides of one grade, the newest first.
func (s *Store) Marks(ctx context.Context, learner, exercise string) (all []Change, err error) {
	return s.internal().Grades.Marks(ctx, learner, exercise)
}

// Merge makes two people one. The work, links and extensions of both apply.
func (s *Store) Merge(ctx context.Context, w *Workshop, from, into string) error {
	return s.internal().People.Merge(ctx, w, from, into)
}

// Metrics is a [metrics.StateFunc].
func (s *Store) Metrics(ctx context.Context) (metrics.State, error) {
	return s.internal().Metrics(ctx)
}

// MigrationBackup returns the backup that [Open] wrote before migrating, or "" if it did not migrate.
func (s *Store) MigrationBackup() string {
	return s.internal().MigrationBackup()
}

// NewLink replaces all personal links of a person, and signs them out everywhere.
func (s *Store) NewLink(ctx context.Context, workshop, learner string) (word string, err error) {
	return s.internal().People.NewLink(ctx, workshop, learner)
}

// NewWorkshop creates a workshop with the lessons, followed by the exercises.
func (s *Store) NewWorkshop(
	ctx context.Context, of string, rules Rules, lab string, lessons []string, tasks []*Edition,
) (*Workshop, error) {
	return s.internal().Workshops.NewWorkshop(ctx, of, rules, lab, lessons, tasks)
}

// Next returns the first waiting run that is not skipped, with its text, or [ErrNone]. It includes postponed runs.
func (s *Store) Next(ctx context.Context, skip func(id, learner string) bool) (one *Submission, text []byte, err error) {
	return s.internal().Queue.Next(ctx, skip)
}

// Now returns the time that decides deadlines. With PostgreSQL, it is the database server's.
func (s *Store) Now() time.Time {
	return s.internal().Now()
}

// Plan returns what importing a roster would change.
func (s *Store) Plan(ctx context.Context, w *Workshop, roster *sheet.Roster) (*sheet.Plan, error) {
	return s.internal().People.Plan(ctx, w, roster)
}

// Prepare creates or migrates the tables of a store from [Connect]. It can be called again after an error.
func (s *Store) Prepare(ctx context.Context) error {
	return s.internal().Prepare(ctx)
}

// PruneLabs deletes the stored labs that no workshop uses, except for those in keep and those of other servers.
func (s *Store) PruneLabs(ctx context.Context, keep ...string) error {
	return s.internal().Labs.PruneLabs(ctx, keep...)
}

// Ready returns an error while the store cannot accept learners' work.
func (s *Store) Ready(ctx context.Context) error {
	return s.internal().Ready(ctx)
}

// Recording gives the text of a run of somebody in a workshop.
func (s *Store) Recording(ctx context.Context, workshop, id string) ([]byte, error) {
	return s.internal().Work.Recording(ctx, workshop, id)
}

// Same finds runs of different people that have the same commands with the same pauses.
func (s *Store) Same(ctx context.Context, book *Gradebook) (all []Same, err error) {
	return s.internal().Grades.Same(ctx, book)
}

// ServerURL returns the URL from the latest [Store.SetServerURL], or "".
func (s *Store) ServerURL(ctx context.Context) (url string, err error) {
	return s.internal().ServerURL(ctx)
}

// SetMark overrides a grade. Earlier overrides stay in the history.
func (s *Store) SetMark(ctx context.Context, w *Workshop, m Mark) error {
	return s.internal().Grades.SetMark(ctx, w, m)
}

// SetPassword uses up a link: its instructor has this password from now on, and is
// signed out everywhere.
func (s *Store) SetPassword(ctx context.Context, word, password string) (id string, err error) {
	return s.internal().SignIn.SetPassword(ctx, word, password)
}

// SetQuotas sets how many bytes of work a learner and a workshop can store. Call it before serving.
func (s *Store) SetQuotas(learner, workshop int64) {
	s.internal().SetQuotas(learner, workshop)
}

// SetRules changes the settings. Grades are calculated from them, so they change too.
func (s *Store) SetRules(ctx context.Context, w *Workshop, rules Rules) error {
	return s.internal().Workshops.SetRules(ctx, w, rules)
}

// SetServerURL records a server's public URL in a PostgreSQL database.
func (s *Store) SetServerURL(ctx context.Context, url string) error {
	return s.internal().SetServerURL(ctx, url)
}

// SetupLink makes a link to choose a password for an instructor, who may be new. Links
// that were made for them before no longer work.
func (s *Store) SetupLink(ctx context.Context, name string) (word string, err error) {
	return s.internal().SignIn.SetupLink(ctx, name)
}

// ShareSite stores a site's assets for the other servers, and protects its labs from [Store.PruneLabs]. A server calls
// it at startup and then periodically. It reports whether a server with a different site has called it since the
// previous call for this site. On SQLite, it does nothing.
func (s *Store) ShareSite(ctx context.Context, files *site.Site, lab string) (mixed bool, err error) {
	return s.internal().Labs.ShareSite(ctx, files, lab)
}

// SignIn gives the id of the instructor with this name and password; ErrNone if one of
// them is wrong.
func (s *Store) SignIn(ctx context.Context, name, password string) (id string, err error) {
	return s.internal().SignIn.SignIn(ctx, name, password)
}

// Site returns the handler for a server's static files. It withholds solutions like [NewClosing]. With PostgreSQL, it
// also serves the assets of other servers: during a rolling update, a page and its scripts can come from different
// releases.
func (s *Store) Site(files *site.Site) http.Handler {
	return web.NewSite(s.internal(), files)
}

// Standings returns results by learner and exercise, for one learner or, if learner is empty, for all.
// It omits exercises without any work.
func (s *Store) Standings(ctx context.Context, w *Workshop, learner string) (map[string]map[string]*Standing, error) {
	return s.internal().Grades.Standings(ctx, w, learner)
}

// Stats looks at all exercises of a gradebook.
func (s *Store) Stats(ctx context.Context, book *Gradebook) ([]*Stat, error) {
	return s.internal().Grades.Stats(ctx, book)
}

// Submissions returns a person's runs of an exercise, the newest first. Verdict is only set for rejected runs.
func (s *Store) Submissions(ctx context.Context, learner, exercise string) (all []*Submission, err error) {
	return s.internal().Work.Submissions(ctx, learner, exercise)
}

// Submit stores a run for grading. Submitting the same run again returns the same submission.
func (s *Store) Submit(ctx context.Context, learner, exercise string, text []byte, deeds string) (*Submission, error) {
	return s.internal().Work.Submit(ctx, learner, exercise, text, deeds)
}

// Try returns the learner as whom a staff member previews a workshop.
func (s *Store) Try(ctx context.Context, w *Workshop) (l *Learner, err error) {
	return s.internal().People.Try(ctx, w)
}

// UsedLabs maps the SHA-256 of every lab that a workshop uses to the titles of those workshops.
func (s *Store) UsedLabs(ctx context.Context) (map[string][]string, error) {
	return s.internal().Labs.UsedLabs(ctx)
}

// Who returns the owner of a cookie, as a learner in the workshop that they joined last.
func (s *Store) Who(ctx context.Context, cookie string) (who Person, err error) {
	return s.internal().SignIn.Who(ctx, cookie)
}

// Work returns the run of an exercise that a person worked on last, outside exam attempts.
func (s *Store) Work(ctx context.Context, learner, exercise string) (*Work, *recording.Recording, error) {
	return s.internal().Work.Work(ctx, learner, exercise)
}

// Works returns everyone's latest run and number of tries, by learner and exercise.
func (s *Store) Works(
	ctx context.Context, workshop string,
) (last map[string]map[string]*Work, begun map[string]map[string]int, err error) {
	return s.internal().Work.Works(ctx, workshop)
}

// Workshop loads a workshop for a staff member. It returns ErrNone for anyone else.
func (s *Store) Workshop(ctx context.Context, of, id string) (*Workshop, error) {
	return s.internal().Workshops.Workshop(ctx, of, id)
}

// Workshops returns the workshops that somebody owns or is on the staff of, the newest first.
func (s *Store) Workshops(ctx context.Context, of string) ([]*Workshop, error) {
	return s.internal().Workshops.Workshops(ctx, of)
}
