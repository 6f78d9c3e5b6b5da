package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/mattn/go-isatty"
	"github.com/spf13/pflag"

	"quorumlab/internal/backup"
	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
	"quorumlab/server/operate"
	"quorumlab/server/operate/up"
)

// upSnapshot is `quorumlab up --snapshot` and the flags that go with it.
type upSnapshot struct {
	file string
	operate.BackupOptions
}

// checkSnapshot refuses the flags that need a snapshot, or that cannot be used with one.
func (o *upOptions) checkSnapshot(flags *pflag.FlagSet) error {
	switch {
	case o.snapshot.file == "":
		return o.snapshot.CheckUnused()
	case flags.Changed("exercise"):
		return errors.New("--snapshot cannot be used with --exercise, which has its own cluster")
	}
	return nil
}

// impliesTLS reports whether TLS is on only because, without client certificates, the members' ports would give the
// snapshot to every user of the machine.
func (o *upOptions) impliesTLS(flags *pflag.FlagSet) bool {
	return o.snapshot.file != "" && !flags.Changed("tls")
}

// savesAfter reports whether a session that ended with an error, or without one, is written to a file.
func (o *upOptions) savesAfter(err error) bool {
	return o.record != "" || o.exercise != "" || err != nil && o.snapshot.file == ""
}

// start starts the session. Only a restore can be interrupted, because it is the only start that takes long. A signal
// after it belongs to the command, which may still need the cluster.
func (r *upRun) start(lab *engine.Module, options up.Options) (*up.Session, error) {
	ctx := context.WithoutCancel(r.cmd.Context())
	if r.snapshot.file == "" {
		return up.Start(ctx, lab, options)
	}
	ctx, interrupt := context.WithCancel(ctx)
	defer context.AfterFunc(r.cmd.Context(), interrupt)()
	session, err := r.startRestored(ctx, lab, options)
	if err != nil && ctx.Err() != nil {
		return nil, console.ExitStatus(128 + syscall.SIGINT)
	}
	return session, err
}

func (r *upRun) startRestored(ctx context.Context, lab *engine.Module, options up.Options) (*up.Session, error) {
	name := r.snapshot.file
	file, report, err := r.snapshot.Load(ctx, name)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(report.Warnings, isNoChecksum); i >= 0 && !r.snapshot.SkipHashCheck { // as etcdutl would
		return nil, fmt.Errorf("%s cannot be restored:\n  %s\n  To use the data anyway, pass --skip-hash-check",
			name, report.Warnings[i].Message)
	}
	if err := operate.FitVersion(&options.World, r.etcd != "", report); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if r.record != "" && len(file) > operate.RecordableBytes {
		return nil, fmt.Errorf("--record takes a snapshot of at most %s, and %s has %s",
			readable.Bytes(operate.RecordableBytes), name, readable.Bytes(int64(len(file))))
	}
	fmt.Fprintf(r.errs, "%s has %s at revision %d.\n", name, readable.Count(int(report.Keys), "key"), restoredRevision(report))
	if options.World.Etcd != "" {
		fmt.Fprintf(r.errs, "The members run etcd %s.\n", options.World.EtcdRelease())
	}
	progress := &stages{out: r.errs}
	options.Restore = &up.Restore{
		File: file, SkipHashCheck: report.Checksum != backup.ChecksumValid, Record: r.record != "", Progress: progress.begin,
		ExportCertificates: r.impliesTLS(r.cmd.Flags()),
		Accept:             func(imported *event.Event) error { return operate.CheckFit(name, imported, options.World.Size()) },
	}
	session, err := up.Start(ctx, lab, options)
	progress.end()
	if err != nil {
		return nil, err
	}
	for _, note := range r.restoreNotes(report) {
		r.note(note)
	}
	return session, nil
}

func isNoChecksum(w backup.Finding) bool { return w.Kind == backup.KindNoChecksum }

// restoreNotes lists what a restored cluster does that its user may not expect. A real one does the same.
func (o *upOptions) restoreNotes(report *backup.Report) (notes []string) {
	switch report.Checksum {
	case backup.ChecksumAbsent:
		notes = append(notes, "the file has no checksum, so a damaged value would go unnoticed")
	case backup.ChecksumUnusable:
		notes = append(notes, "the file's checksum is cut off or followed by other bytes, but the data is unchanged")
	case backup.ChecksumMismatch:
		notes = append(notes, "the file's checksum is wrong, so any key or value may be damaged")
	}
	if report.AuthEnabled {
		note := "authentication is enabled. Log in as one of the snapshot's users"
		if o.tls {
			note += ", or use root.crt and root.key, in the directory of client.crt"
		}
		notes = append(notes, note)
	}
	if len(report.Alarms) > 0 {
		notes = append(notes, fmt.Sprintf("the snapshot has a %s alarm, so writes fail until you run "+
			"`etcdctl alarm disarm`", report.Alarms[0].Type))
	}
	if report.Leases > 0 {
		notes = append(notes, fmt.Sprintf("the snapshot has %s, whose keys are deleted one TTL from now. Until a "+
			"compaction, `etcdctl get --rev %d` still reads them", readable.Count(int(report.Leases), "lease"), restoredRevision(report)))
	}
	if o.record != "" {
		notes = append(notes, o.record+" will contain the whole snapshot, with its values, history and password hashes")
	}
	return notes
}

// restoredRevision is newer than the last record if a compaction has removed the latest deletions.
func restoredRevision(report *backup.Report) int64 {
	return max(1, report.Revision, report.CompactedRevision)
}

// stages prints what a restore is doing. A terminal also gets the seconds, because the lab does not report how much is
// left.
type stages struct {
	out  io.Writer
	stop func()
}

func (s *stages) begin(stage string) {
	s.end()
	if s.out == os.Stderr && isatty.IsTerminal(os.Stderr.Fd()) {
		s.stop = console.ShowSeconds(s.out, stage, time.Second)
	} else {
		fmt.Fprintln(s.out, stage+"...")
	}
}

func (s *stages) end() {
	if s.stop != nil {
		s.stop()
		s.stop = nil
	}
}
