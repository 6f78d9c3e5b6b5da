package cli

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/engine"
	"quorumlab/server/operate"
	"quorumlab/server/operate/up"
	"quorumlab/server/site"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
)

// With links and disks this fast, a write completes within one tick.
const (
	upLatencyMicros = 200
	upFsyncMicros   = 100
)

// upOptions are the flags and arguments of `quorumlab up`.
type upOptions struct {
	members int
	etcd    string
	sites   sitespec.Flags
	seed    uint64
	port    int
	tls     bool
	script  string
	strict  bool
	record  string
	command []string

	snapshot upSnapshot

	exercise string // an ID, or the file of an assignment
	folders  []string

	placed recording.World // holds the sites and the version, once they have been checked
}

func UpCommand(source *course.LabSource) *cobra.Command {
	o := &upOptions{}
	cmd := &cobra.Command{
		Use:   "up [flags] [-- COMMAND [ARG...]]",
		Short: "Run a simulated cluster that real etcd clients can reach",
		Long: `up runs a simulated cluster in real time. Real etcd clients reach its members on
127.0.0.1. Break the cluster with lab commands, in this terminal or on the page
whose address is printed. Ctrl+C or Ctrl+D stops it.

With a COMMAND, up runs it with ETCDCTL_ENDPOINTS set, and exits with its status.
If it fails, the recording of the session is saved. Only you can read the file,
which contains everything that clients sent, including values and passwords.

The script is part of the test. If one of its commands fails, up stops COMMAND
and exits with status 1. It also exits with 1 if COMMAND succeeds before the
script has finished. Write "! cmd" or "cmd || true" for a command that must or
may fail. A warning fails the run too, unless --allow names it:

` + operate.StrictHelp(up.Warnings) + `

With --snapshot, the members start with the data of a backup, so that real tools
can read it. They require TLS, which keeps other users of this machine out. No
recording is saved unless you pass --record.

With --exercise, COMMAND is your solution to a programming exercise. up injects
the exercise's faults, prints the result and saves the recording. The exit status
is 0 only if every step passes.`,
		Example: `  quorumlab up --members 3
  quorumlab up --tls -- etcdctl endpoint health
  quorumlab up --script faults.sh -- go test ./...
  quorumlab up --snapshot backup.db.gz -- etcdctl get /app/ --prefix
  quorumlab up --exercise exact-counter -- go run .`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 && cmd.ArgsLenAtDash() != 0 {
				return fmt.Errorf("unexpected argument %q; put -- before a command, or pass a script with --script", args[0])
			}
			if len(args) == 0 && cmd.ArgsLenAtDash() == 0 {
				return errors.New("expected a COMMAND after --")
			}
			o.command = args
			return o.run(cmd, source)
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&o.members, "members", 3, "number of etcd members, 1 to 9")
	EtcdVersionFlag(&o.etcd, flags)
	SiteFlags(&o.sites, flags)
	SnapshotFlags(&o.snapshot.file, &o.snapshot.BackupOptions, flags, "serve the data of the etcd snapshot in `FILE`")
	flags.Uint64Var(&o.seed, "seed", 1, "random seed for the simulation")
	flags.IntVar(&o.port, "port", 0, fmt.Sprintf(
		"`PORT` of the page; member N listens on PORT+N (default %d, or the next free block of ten)", up.DefaultPort))
	flags.BoolVar(&o.tls, "tls", false,
		"require TLS and client certificates, which up writes to a temporary directory (default true with --snapshot)")
	flags.StringVar(&o.script, "script", "", "run the lab commands in `FILE`, in real time, once the cluster is ready")
	flags.BoolVar(&o.strict, "strict", true, "fail on a script that fails or does not finish, and on any warning that is not allowed")
	flags.StringVar(&o.record, "record", "", "write the recording to `FILE` when the session ends")
	flags.StringVar(&o.exercise, "exercise", "",
		"grade COMMAND as an attempt at the programming exercise with this `ID`, or in a workshop's assignment file")
	flags.StringSliceVar(&o.folders, "exercises", nil, "directories of exercises to load in addition to the built-in ones")
	return cmd
}

// check finds the errors that would otherwise appear only after the cluster has started, or when it ends.
func (o *upOptions) check() error {
	if o.members < 1 || o.members > recording.MaxMembers {
		return fmt.Errorf("--members: %d is not between 1 and %d", o.members, recording.MaxMembers)
	}
	if o.script == "-" {
		return errors.New("--script: expected a file; without a COMMAND, up already reads standard input")
	}
	if o.seed > recording.MaxSeed {
		return fmt.Errorf("--seed: %d is larger than %d", o.seed, uint64(recording.MaxSeed))
	}
	if len(o.command) > 0 {
		if _, err := exec.LookPath(o.command[0]); err != nil {
			return fmt.Errorf("cannot run %.200q: %w", o.command[0], errors.Unwrap(err))
		}
	}
	return console.CheckWritable("--record", o.record, o.script, o.exercise, o.snapshot.file)
}

func (o *upOptions) world() recording.World {
	secret := make([]byte, 32)
	_, _ = rand.Read(secret) // it never fails
	world := recording.World{
		Members: o.members, LatencyMicros: upLatencyMicros, FsyncMicros: upFsyncMicros,
		Sites: o.placed.Sites, RoundTrips: o.placed.RoundTrips, Etcd: o.placed.Etcd,
		Epoch:  time.Now().UTC().Format(time.RFC3339), // real clients check certificates against the real clock
		Secret: hex.EncodeToString(secret),
	}
	if o.tls {
		world.TLS = &recording.TLS{}
	}
	return world
}

func (o *upOptions) run(cmd *cobra.Command, source *course.LabSource) error {
	if err := cmp.Or(o.checkSnapshot(cmd.Flags()), o.checkExercise(cmd), o.checkAllowed(), o.check()); err != nil {
		return err
	}
	if err := o.placed.SetEtcd(o.etcd); err != nil {
		return fmt.Errorf("--etcd-version: %w", err)
	}
	o.placed.Members = o.members
	if err := o.sites.Apply(&o.placed, cmd.Flags().Changed("members")); err != nil {
		return err
	}
	o.members = o.placed.Members
	o.tls = o.tls || o.impliesTLS(cmd.Flags())
	r := &upRun{upOptions: o, cmd: cmd, errs: cmd.ErrOrStderr()}
	r.interactive = len(o.command) == 0 && IsTyped(cmd, nil)
	if o.script != "" {
		script, err := OpenScript(cmd, []string{o.script})
		if err != nil {
			return fmt.Errorf("--script: %w", err)
		}
		r.lines = script
	}
	listener, err := up.Reserve(o.port)
	if err != nil {
		return fmt.Errorf("--port: %w", err)
	}
	defer listener.Close()
	labs, err := source.Labs(course.Use{Node: engine.NodeConfig{Live: true}})
	if err != nil {
		return err
	}
	lab, options, err := o.cluster(labs)
	if err != nil {
		return err
	}
	transcript := cmd.OutOrStdout()
	if len(o.command) > 0 {
		transcript = r.errs // standard output belongs to the command
	}
	r.terminal = up.NewTerminal(transcript)
	options.BasePort, options.OnShell, options.Warn = listener.Addr().(*net.TCPAddr).Port, r.terminal.See, r.warn
	if o.strict && o.script != "" {
		r.test = operate.NewStrictTest(o.script)
		options.OnShell = func(e *event.Event) { r.test.See(e); r.terminal.See(e) }
	}
	module, err := labs.Module(context.WithoutCancel(cmd.Context()), lab.SHA256)
	if err != nil {
		return err
	}
	if r.session, err = r.start(module, options); err != nil {
		return err
	}
	defer r.session.Close()
	dir, err := os.MkdirTemp("", "quorumlab-up-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if r.env, err = clientEnvironment(r.session, dir); err != nil {
		return err
	}
	fmt.Fprintf(r.errs, "The cluster is ready, with %s.\n", readable.Count(options.World.Size(), "member"))
	for _, variable := range r.env {
		fmt.Fprintln(r.errs, " ", assignment(variable, runtime.GOOS, os.Getenv("SHELL")))
	}
	// An attempt is usually over before a page could load.
	if embedded, err := site.Embedded(); o.exercise == "" && err == nil && embedded.List.Lab.SHA256 == lab.SHA256 {
		token := rand.Text()
		page := &http.Server{
			Handler: r.session.Page(server.New(server.Config{Static: embedded}), token), ReadHeaderTimeout: time.Minute,
		}
		go page.Serve(listener)
		defer page.Close()
		fmt.Fprintf(r.errs, "Watch it at http://%s/#token=%s\n", listener.Addr(), token)
	}
	err = r.supervise()
	if err != nil {
		defer r.saveRecentEvents()
	}
	if o.savesAfter(err) {
		if failed := saveSession(r.errs, o.record, r.session.Recording()); err == nil {
			return failed
		} else if failed != nil {
			fmt.Fprintln(r.errs, "quorumlab:", failed)
		}
	} else if err != nil {
		fmt.Fprintln(r.errs, "Nothing was saved, because a recording would contain the snapshot. To save one, pass --record FILE.")
	}
	return err
}

// clientEnvironment writes a session's credentials to dir, and returns the variables that configure etcdctl.
func clientEnvironment(session *up.Session, dir string) ([]string, error) {
	env := []string{"ETCDCTL_ENDPOINTS=" + strings.Join(session.Endpoints(), ",")}
	credentials := session.Credentials()
	for _, name := range slices.Sorted(maps.Keys(credentials)) {
		file := filepath.Join(dir, filepath.Base(name))
		if err := os.WriteFile(file, []byte(credentials[name]), 0o600); err != nil {
			return nil, err
		}
		if variable := map[string]string{"ca.crt": "CACERT", "client.crt": "CERT", "client.key": "KEY"}[name]; variable != "" {
			env = append(env, "ETCDCTL_"+variable+"="+file)
		}
	}
	return env, nil
}

// saveSession writes a recording that only its owner can read, and says what it contains.
func saveSession(out io.Writer, file string, recorded up.Recorded) error {
	name := "quorumlab-up"
	if recorded.Exercise != nil {
		name = recorded.Exercise.ID
	}
	file = cmp.Or(file, fmt.Sprintf("%s-%s-%d.json", name, time.Now().Format("20060102-150405"), os.Getpid()))
	if err := console.WriteRecording(file, &recorded.Recording); err != nil {
		return fmt.Errorf("cannot save the recording: %w", err)
	}
	part := "the session"
	if recorded.Full {
		part = fmt.Sprintf("the first %s of the session", verify.Seconds(int64(recorded.Ticks)*recording.TickMicros))
	}
	fmt.Fprintf(out, "Saved %s to %s: %s, SHA-256 %s.\n", part, file, readable.Count(recorded.Events, "event"), recorded.Hash)
	if recorded.Exercise != nil {
		fmt.Fprintln(out, "To watch it, or to submit it to a workshop, open it on the exercise's page.")
	}
	fmt.Fprintln(out, "It contains everything that clients sent, including values and passwords.")
	return nil
}
