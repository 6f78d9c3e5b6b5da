package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"runtime"

	"github.com/spf13/cobra"

	"quorumlab/server"
	"quorumlab/server/engine"
	"quorumlab/server/site"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/publicurl"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/workshopserver"
)

// maxRetentionDays keeps a huge --retention from overflowing into a cutoff in the future.
const maxRetentionDays = 36500

// workshopFlags have no effect on a server without workshops.
var workshopFlags = []string{"retention", "learner-quota", "workshop-quota", "grading-timeout", "checkpoints", "checkpoint-size"}

func ServeCommand(source *course.LabSource) *cobra.Command {
	var address, dir, data, siteURL string
	var days int
	var gradingOptions grading.VerifierOptions
	var monitoring MetricsEndpoint
	var signIn oidcOptions
	var noGrading, watch bool
	var learnerQuota, workshopQuota uint32
	var database func() string
	var proxies []net.IPNet
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the site, the grading API and workshops",
		Long: `serve hosts the built-in site and grades recordings sent to POST /api/v1/verdicts.
It logs one JSON line per request to standard output. Grading capacity is shared
fairly between clients. On SIGTERM, the server shuts down within a few seconds and
tells clients with unfinished grading requests to try again.

With --content, the site also includes your own lessons (lessons/NAME/lesson.md)
and exercises (exercises/NAME/exercise.yaml and its scripts). They replace
built-in ones with the same name. See content/README.md in the repository.

With --watch, open pages reload when you save a file in that course, and show any
errors in it. Use it while you write; it cannot be combined with workshops.

With --data, the server hosts workshops and stores them in one database file in
that directory. Learners join with a code, and the server replays each submission
to grade it. On the first start, the server logs a link for setting the instructor
password. Without --data or --database, it stores no user data, and refuses the
flags for workshops, such as --retention.

With --database, the server stores workshops in PostgreSQL instead. Any number of
servers can share the database behind a load balancer, without sticky sessions.
Give them the same --content and --url. To keep the password off the command
line, set QUORUMLAB_DATABASE or PGPASSWORD. See docs/host/scaling.md in the
repository.

With --oidc-issuer, people can sign in with an OpenID Connect provider; see
docs/host/single-sign-on.md. To connect an LMS, see "quorumlab class lti".

Behind a proxy or in a container, set --url to the address that people open,
including any port and subpath. Links, the QR code and cookies then use it.
Configure the proxy to forward the path unchanged, and set --proxy so that the
server can tell clients apart.`,
		Example: `  quorumlab serve

  # Accept connections from other devices
  quorumlab serve --addr 0.0.0.0:8080

  # Add your own lessons and exercises
  quorumlab serve --content ~/my-course

  # Preview them while you write
  quorumlab serve --content ~/my-course --watch

  # Host workshops
  quorumlab serve --addr 0.0.0.0:8080 --data ~/class

  # Run behind a reverse proxy on the same machine
  quorumlab serve --proxy 127.0.0.1/32 --url https://example.org/etcd

  # Grade a recording over HTTP
  curl -d @run.json -H 'Content-Type: application/json' http://127.0.0.1:8080/api/v1/verdicts`,
		Args: NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := CheckLocation(data, database()); err != nil {
				return err
			}
			hasWorkshops := data != "" || database() != ""
			ctx, abort := context.WithCancel(cmd.Context())
			defer abort()
			cmd.SetContext(ctx)
			failed := make(chan error, 2) // from a database that was down at startup, and from --lab
			fail := func(err error) {
				if ctx.Err() == nil {
					failed <- err
					abort()
				}
			}
			if !hasWorkshops {
				if err := RefuseUnused(cmd.Flags(), "requires --data or --database", workshopFlags...); err != nil {
					return err
				}
			}
			// 0 could mean "immediately" as well as "never".
			if cmd.Flags().Changed("retention") && (days < 1 || days > maxRetentionDays) {
				return fmt.Errorf("--retention: expected 1 to %d days; omit it to keep workshops forever", maxRetentionDays)
			}
			if learnerQuota == 0 || workshopQuota == 0 {
				return errors.New("--learner-quota and --workshop-quota must be at least 1 MB")
			}
			if cmd.Flags().Changed("learner-quota") && learnerQuota > workshopQuota {
				return fmt.Errorf("--learner-quota cannot exceed --workshop-quota, which is %d MB", workshopQuota)
			}
			provider, err := signIn.provider(hasWorkshops)
			if err != nil {
				return err
			}
			var public *url.URL
			if siteURL != "" {
				var err error
				if public, err = publicurl.Parse(siteURL); err != nil {
					return fmt.Errorf("--url: %w", err)
				}
				if net.ParseIP(public.Hostname()).IsUnspecified() {
					return fmt.Errorf("--url: other devices cannot open %s; use it with --addr instead", public.Host)
				}
				siteURL = public.String()
			}
			log := slog.New(slog.NewJSONHandler(cmd.OutOrStdout(), nil))
			var files *site.Site
			var known *course.Known
			if watch {
				err = checkWatch(dir, hasWorkshops)
			} else {
				files, known, err = course.Served(dir, siteURL, log)
			}
			if err != nil {
				return err
			}
			if err := gradingOptions.Validate(); err != nil {
				return err
			}
			if noGrading && database() == "" {
				return errors.New("--no-grading requires --database, so that `quorumlab grader` can grade instead")
			}
			// Replays keep as many of Go's processors busy as there are cores. With more of them an
			// answer need not wait for a replay to pause: the system gives it a core at once.
			runtime.GOMAXPROCS(2 * runtime.GOMAXPROCS(0))
			source.Warn = func(err error) { log.Warn("compiled lab", "error", err.Error()) }
			// Listen first: a server that cannot start must not migrate the database.
			listener, err := Listen("addr", address)
			if err != nil {
				return err
			}
			defer listener.Close()
			if err := monitoring.Listen(); err != nil {
				return err
			}
			defer monitoring.Close()
			var workshops *workshopserver.Server
			var store *store.Store
			var stored engine.LabSource
			if hasWorkshops {
				if workshops, err = workshopserver.Open(cmd.Context(), data, database(), log); err != nil {
					return err
				}
				defer func() { workshops.Close() }()
				workshops.NoGrading, workshops.SignIn = noGrading, provider
				workshops.Listens, workshops.Public, workshops.RetentionDays = address, public, days
				workshops.Abort = fail
				workshops.Store.SetQuotas(int64(learnerQuota)<<20, int64(workshopQuota)<<20)
				store = workshops.Store
				stored = grading.StoredLabs(cmd.Context(), store)
			}
			monitoring.Serve(store, log)
			compiled := grading.StartVerifier(cmd.Context(), source, stored, known, gradingOptions, log)
			if source.File != "" {
				go func() {
					if err := compiled.Wait(ctx); err != nil {
						fail(fmt.Errorf("--lab: %w", err))
					}
				}()
			}
			config := server.Config{Static: files, Judge: compiled.Judge, Ready: compiled.Ready, Log: log, URL: public}
			for _, proxy := range proxies {
				config.Proxies = append(config.Proxies, &proxy)
			}
			if watch {
				if config.Static, err = WatchCourse(ctx, source, dir, public, compiled.Known.Store, log); err != nil {
					return err
				}
			}
			greet := func(string) {}
			if hasWorkshops {
				own, err := course.Open(dir)
				if err != nil {
					return err
				}
				if err := workshops.Start(cmd.Context(), source, own, files, compiled); err != nil {
					return err
				}
				config.Class, greet = workshops.Mount, workshops.Greet
				config.Ready = func() error { return errors.Join(compiled.Ready(), workshops.Ready(cmd.Context())) }
				config.Static = web.NewSite(workshops.Store, files)
			}
			app := server.New(config)
			if err := Serve(ctx, listener, app, log, greet); err != nil || len(failed) == 0 {
				return err
			}
			return <-failed
		},
	}
	cmd.Flags().StringVar(&address, "addr", "127.0.0.1:8080", "`HOST:PORT` to listen on")
	cmd.Flags().StringVar(&siteURL, "url", "", "public `URL` of the server, such as https://example.org/etcd")
	ContentFlag(cmd, &dir)
	cmd.Flags().BoolVar(&watch, "watch", false, "with --content, reload pages when a file changes, and show errors in them")
	cmd.Flags().StringVar(&data, "data", "", "enable workshops and store their database in `DIR`")
	database = DatabaseFlag(cmd.Flags())
	cmd.Flags().IntVar(&days, "retention", 0,
		"delete workshops and their runs this many `DAYS` after they are closed or archived (default: never)")
	cmd.Flags().Uint32Var(&learnerQuota, "learner-quota", sqldb.DefaultLearnerQuotaMB,
		"storage limit per learner in a workshop, in `MB`")
	cmd.Flags().Uint32Var(&workshopQuota, "workshop-quota", sqldb.DefaultWorkshopQuotaMB,
		"storage limit for all learners in a workshop combined, in `MB`")
	GradingFlags(&gradingOptions, cmd)
	monitoring.Register(cmd)
	signIn.register(cmd.Flags())
	cmd.Flags().BoolVar(&noGrading, "no-grading", false, `with --database, leave submissions to "quorumlab grader"`)
	cmd.Flags().IPNetSliceVar(&proxies, "proxy", nil, "trust X-Forwarded-For from this `NETWORK`, such as 127.0.0.1/32")
	Expect(cmd.Flags().Lookup("proxy"), "a network such as 127.0.0.1/32 or 192.0.2.0/24")
	return cmd
}
