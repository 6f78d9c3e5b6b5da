package main

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/internal/dbcheck"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// recordableBytes leaves a quarter of a recording for the commands, after base64.
const recordableBytes = recording.MaxBytes * 9 / 16

// What play and up say about --snapshot.
const (
	snapshotFormats    = "plain or in a gzip, tar or zip archive, up to 128 MiB"
	snapshotEntryUsage = "`NAME` of the snapshot, if the archive has several"
)

const snapshotEntryFlag = "snapshot-entry"

// importedSnapshot is the state of `play --snapshot`.
type importedSnapshot struct {
	entry      string
	file       []byte
	unreadable bool  // and the user has been told
	refusal    error // why the script must not run
}

func (p *playing) snapshotFlags(flags *pflag.FlagSet) {
	flags.StringVar(&p.snapshot, "snapshot", "", "import the etcd snapshot in `FILE` as snapshot.db, "+snapshotFormats)
	flags.StringVar(&p.imported.entry, snapshotEntryFlag, "", snapshotEntryUsage)
}

// transfers applies --snapshot and --downloads.
func (p *playing) transfers(options *play.Options) error {
	var file []byte
	kinds := judge.Types(event.Download, event.Import)
	options.Host.OnEvent = func(line []byte) {
		if !judge.Is(line, kinds) {
			return
		}
		e, _ := event.Decode(line) // the lab wrote it
		if e.Type == event.Import {
			p.showImport(e)
			return
		}
		if file, _ = base64.StdEncoding.AppendDecode(file[:e.First], []byte(e.Text)); int64(len(file)) == e.Bytes {
			name := path.Base(e.Path)
			if e.What == "keys-only" { // it must not be mistaken for a backup
				name = strings.TrimSuffix(name, ".db") + "-keys-only.db"
			}
			if err := p.download(name, file); err != nil {
				p.undelivered = errors.Join(p.undelivered, fmt.Errorf("%s was not downloaded: %w", e.Path, err))
			}
		}
	}
	options.Snapshot = p.imported.file
	return nil
}

// readSnapshot applies --snapshot before the lab is compiled.
func (p *playing) readSnapshot(ctx context.Context) (err error) {
	switch {
	case p.snapshot == "" && p.imported.entry != "":
		return errors.New("--snapshot-entry requires --snapshot")
	case p.snapshot == "":
		return nil
	case p.exercise != "" || p.world.Topology != "":
		return errors.New("--snapshot cannot be used with --exercise, --incident or --topology")
	}
	if err := checkNotOverwritten(p.snapshot, p.record); err != nil {
		return err
	}
	file, err := readBackup(ctx, p.snapshot, p.imported.entry, "--"+snapshotEntryFlag, recording.MaxSnapshotBytes)
	switch {
	case err != nil:
		return err
	case len(file) == 0:
		return fmt.Errorf("%s is empty", p.snapshot)
	case p.record != "" && len(file) > recordableBytes:
		return fmt.Errorf("--record takes a snapshot of at most %d bytes; %s", recordableBytes, keysOnlyHint)
	}
	p.imported.file = file
	report, err := dbcheck.Check(ctx, bytes.NewReader(file), int64(len(file)), nil)
	if err != nil {
		return ctx.Err() // otherwise the lab's own reading decides
	}
	for _, w := range report.Warnings {
		if w.Kind == dbcheck.KindNoChecksum {
			p.warnOfSnapshot(w.Message + " " + w.Advice)
		}
	}
	if report.Intact {
		return nil
	}
	problems := strings.Join(problemsOf(report), " ")
	if !report.Readable() {
		return p.unreadableSnapshot(problems)
	}
	p.warnOfSnapshot(problems)
	return nil
}

// unreadableSnapshot fails a strict run. Any other run continues, so that its script can try the file.
func (p *playing) unreadableSnapshot(why string) error {
	if p.imported.unreadable = true; p.strict {
		return fmt.Errorf("%s: %s", p.snapshot, why)
	}
	p.warnOfSnapshot(why)
	return nil
}

func (p *playing) warnOfSnapshot(text string) {
	fmt.Fprintf(p.errs, "quorumlab: warning: %s: %s\n", p.snapshot, text)
}

// checkNotOverwritten protects a backup from a slip in --record.
func checkNotOverwritten(snapshot, record string) error {
	in, inErr := os.Stat(snapshot)
	out, outErr := os.Stat(record)
	if inErr == nil && outErr == nil && os.SameFile(in, out) {
		return fmt.Errorf("--record: %s is the snapshot", record)
	}
	return nil
}

// checkFit refuses a snapshot whose import event says that a restore of so many members would run out of memory.
func checkFit(name string, imported *event.Event, members int) error {
	if imported.Of == 0 || members < imported.Of {
		return nil
	}
	fewer := ""
	if imported.Of > 1 {
		fewer = fmt.Sprintf("  - use fewer members, with --members %d\n", imported.Of-1)
	}
	return fmt.Errorf("%s has %s and %s. A restore of %s does not fit in the lab's memory. You can:\n%s"+
		"  - compact and defragment the original cluster, and save a new snapshot\n"+
		"  - inspect the file without a restore, with `quorumlab snapshot check %s`",
		name, count(int(imported.Keys), "key"), count(imported.Entries, "stored revision"), count(members, "member"), fewer,
		shellWord(name))
}

const keysOnlyHint = "for a copy without values, run `lab download --keys-only snapshot.db` with --downloads DIR"

func (p *playing) showImport(e event.Event) {
	p.imported.refusal = checkFit(p.snapshot, &e, p.world.Size())
	if e.State == "unreadable" && !p.imported.unreadable {
		p.imported.refusal = p.unreadableSnapshot("The lab cannot read the file. Examine it with `quorumlab snapshot check`.")
	}
	if p.record != "" {
		fmt.Fprintf(p.errs, "quorumlab: %s will contain the whole snapshot: %d keys with their values and history, and %d "+
			"users with their password hashes; %s\n", p.record, e.Keys, e.N, keysOnlyHint)
	}
}

func (p *playing) download(name string, file []byte) error {
	if p.downloads == "" {
		return errors.New("pass --downloads DIR")
	}
	if err := os.MkdirAll(p.downloads, 0o700); err != nil {
		return err
	}
	out, err := os.OpenFile(filepath.Join(p.downloads, filepath.Base(name)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = out.Write(file)
	return errors.Join(err, out.Close())
}
