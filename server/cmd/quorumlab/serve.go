package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/server"
	"quorumlab/server/class"
	"quorumlab/server/internal/publicurl"
	"quorumlab/server/labs"
	"quorumlab/server/site"
)

// What a connection may cost.
const (
	headerTimeout  = 5 * time.Second
	readTimeout    = 30 * time.Second
	writeTimeout   = answerWithin + time.Minute
	idleTimeout    = 2 * time.Minute
	maxHeaderBytes = 64 << 10
)

// goodbye is the time for requests and background work to finish when the server stops.
const goodbye = 10 * time.Second

func serveCommand(source *labSource) *cobra.Command {
	var address, dir, data, siteURL string
	var days int
	var grading gradingOptions
	var monitoring metricsEndpoint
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
password. Without --data or --database, it stores no user data.

With --database, the server stores workshops in PostgreSQL instead. Any number of
servers can share the database behind a load balancer, without sticky sessions.
Give them the same --content and --url. To keep the password off the command
line, set QUORUMLAB_DATABASE or PGPASSWORD. See docs/scaling.md in the repository.

With --oidc-issuer, people can sign in with an OpenID Connect provider; see
docs/single-sign-on.md. To connect an LMS, see "quorumlab class lti".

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
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := checkLocation(data, database()); err != nil {
				return err
			}
			hasWorkshops := data != "" || database() != ""
			ctx, abort := context.WithCancel(cmd.Context())
			defer abort()
			cmd.SetContext(ctx)
			failed := make(chan error, 1) // from a database that was down at startup
			if days < 0 || days > 0 && !hasWorkshops {
				return fmt.Errorf("--retention %d: must be a positive number of days, and requires --data or --database", days)
			}
			if learnerQuota == 0 || workshopQuota == 0 {
				return errors.New("--learner-quota and --workshop-quota must be at least 1 MB")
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
			var known *known
			if watch {
				err = checkWatch(dir, hasWorkshops)
			} else {
				files, known, err = served(dir, siteURL, log)
			}
			if err != nil {
				return err
			}
			if err := grading.validate(); err != nil {
				return err
			}
			if noGrading && database() == "" {
				return errors.New("--no-grading requires --database, so that `quorumlab grader` can grade instead")
			}
			// Replays keep as many of Go's processors busy as there are cores. With more of them an
			// answer need not wait for a replay to pause: the system gives it a core at once.
			runtime.GOMAXPROCS(2 * runtime.GOMAXPROCS(0))
			source.warn = func(err error) { log.Warn("compiled lab", "error", err.Error()) }
			// Listen first: a server that cannot start must not migrate the database.
			listener, err := net.Listen("tcp", address)
			if err != nil {
				return fmt.Errorf("--addr: %w", err)
			}
			defer listener.Close()
			if err := monitoring.listen(); err != nil {
				return err
			}
			defer monitoring.close()
			if !hasWorkshops && cmd.Flags().Changed("data") {
				log.Warn("workshops are disabled because --data is empty")
			}
			var workshops *rooms
			var store *class.Store
			var stored labs.Source
			if hasWorkshops {
				if workshops, err = openRooms(cmd.Context(), data, database(), log); err != nil {
					return err
				}
				defer func() { workshops.close() }()
				workshops.noGrading, workshops.signIn = noGrading, provider
				workshops.listens, workshops.public, workshops.retentionDays = address, public, days
				workshops.abort = func(err error) {
					if ctx.Err() == nil {
						failed <- err
						abort()
					}
				}
				workshops.store.SetQuotas(int64(learnerQuota)<<20, int64(workshopQuota)<<20)
				store = workshops.store
				stored = storedLabs(cmd.Context(), store)
			}
			monitoring.serve(store, log)
			compiled := compileBehind(cmd.Context(), source, stored, known, grading, log)
			config := server.Config{Static: files, Judge: compiled.judge, Ready: compiled.ready, Log: log, URL: public}
			for _, proxy := range proxies {
				config.Proxies = append(config.Proxies, &proxy)
			}
			if watch {
				if config.Static, err = watchCourse(ctx, source, dir, public, compiled.known.Store, log); err != nil {
					return err
				}
			}
			greet := func(string) {}
			if hasWorkshops {
				own, err := openOwn(dir)
				if err != nil {
					return err
				}
				if err := workshops.start(cmd.Context(), source, own, files, compiled); err != nil {
					return err
				}
				config.Class, greet = workshops.mount, workshops.greet
				config.Ready = func() error { return errors.Join(compiled.ready(), workshops.ready(cmd.Context())) }
				config.Static = workshops.store.Site(files)
			}
			app := server.New(config)
			if err := serve(ctx, listener, app, log, greet); err != nil || len(failed) == 0 {
				return err
			}
			return <-failed
		},
	}
	cmd.Flags().StringVar(&address, "addr", "127.0.0.1:8080", "`HOST:PORT` to listen on")
	cmd.Flags().StringVar(&siteURL, "url", "", "public `URL` of the server, such as https://example.org/etcd")
	contentFlag(cmd, &dir)
	cmd.Flags().BoolVar(&watch, "watch", false, "with --content, reload pages when a file changes, and show errors in them")
	cmd.Flags().StringVar(&data, "data", "", "enable workshops and store their database in `DIR`")
	database = databaseFlag(cmd.Flags())
	cmd.Flags().IntVar(&days, "retention", 0,
		"delete workshops and their runs this many `DAYS` after they are closed or archived (default: never)")
	cmd.Flags().Uint32Var(&learnerQuota, "learner-quota", class.DefaultLearnerQuotaMB,
		"storage limit per learner in a workshop, in `MB`")
	cmd.Flags().Uint32Var(&workshopQuota, "workshop-quota", class.DefaultWorkshopQuotaMB,
		"storage limit for all learners in a workshop combined, in `MB`")
	grading.register(cmd)
	monitoring.register(cmd)
	signIn.register(cmd.Flags())
	cmd.Flags().BoolVar(&noGrading, "no-grading", false, `with --database, leave submissions to "quorumlab grader"`)
	cmd.Flags().IPNetSliceVar(&proxies, "proxy", nil, "trust X-Forwarded-For from this `NETWORK`, such as 127.0.0.1/32")
	return cmd
}

// served gives the site and the exercises that recordings may be about: those
// of this binary, and of an instructor's folder if there is one. Some pages contain
// the site's URL, so a siteURL also requires a new build. Without either, the
// exercises are nil; see [compiling.served].
func served(dir, siteURL string, log *slog.Logger) (*site.Site, *known, error) {
	if dir == "" && siteURL == "" {
		files, err := site.Embedded()
		return files, nil, err
	}
	own, err := openOwn(dir)
	if err != nil {
		return nil, nil, err
	}
	start := time.Now()
	built, err := own.site(siteURL)
	if err != nil {
		return nil, nil, err
	}
	for _, problem := range append(brandWarnings(dir), built.Warnings()...) {
		log.Warn("custom course", "problem", problem.Error())
	}
	lessons, exercises := built.Count()
	log.Info("site", "content", dir, "lessons", lessons, "exercises", exercises, "micros", time.Since(start).Microseconds())
	known, err := own.known()
	return built.Site(), known, err
}

// serve answers until the context ends, and then lets open requests finish. greet hears
// the address.
func serve(ctx context.Context, listener net.Listener, handler http.Handler, log *slog.Logger, greet func(string)) error {
	bound := listener.Addr().String()
	reachable, _ := publicurl.Reachable(bound, bound, publicurl.Addresses())
	base := "http://" + reachable + "/"
	log.Info("listening", "url", base, "addr", bound)
	greet(base)
	requests, end := context.WithCancelCause(context.Background())
	defer end(nil)
	s := &http.Server{
		Handler:           handler,
		BaseContext:       func(net.Listener) context.Context { return requests },
		ReadHeaderTimeout: headerTimeout,
		ReadTimeout:       readTimeout,
		WriteTimeout:      writeTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelWarn),
	}
	ended := make(chan error, 1)
	go func() { ended <- s.Serve(listener) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	log.Info("stopping", "patienceSeconds", goodbye.Seconds())
	end(server.ErrStopping)
	last, cancel := context.WithTimeout(context.Background(), goodbye)
	defer cancel()
	if err := s.Shutdown(last); err != nil {
		log.Warn("requests were cut off", "error", err.Error())
		s.Close()
	}
	log.Info("stopped")
	return nil
}
