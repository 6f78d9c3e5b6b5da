package scriptrun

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

	"quorumlab/internal/dbcheck"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/internal/backupfile"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// importedSnapshot is the state of `play --snapshot`.
type importedSnapshot struct {
	Entry      string
	file       []byte
	unreadable bool  // and the user has been told
	refusal    error // why the script must not run
}

// transfers applies --snapshot and --downloads.
func (p *Session) transfers(options *play.Options) error {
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
	options.Snapshot = p.Imported.file
	return nil
}

// ReadSnapshot applies --snapshot before the lab is compiled.
func (p *Session) ReadSnapshot(ctx context.Context) (err error) {
	switch {
	case p.Snapshot == "" && p.Imported.Entry != "":
		return errors.New("--snapshot-entry requires --snapshot")
	case p.Snapshot == "":
		return nil
	case p.Exercise != "" || p.World.Topology != "":
		return errors.New("--snapshot cannot be used with --exercise, --incident or --topology")
	}
	if err := backupfile.CheckNotOverwritten(p.Snapshot, p.Record); err != nil {
		return err
	}
	file, err := backupfile.Read(ctx, p.Snapshot, p.Imported.Entry, "--"+backupfile.EntryFlag, recording.MaxSnapshotBytes)
	switch {
	case err != nil:
		return err
	case len(file) == 0:
		return fmt.Errorf("%s is empty", p.Snapshot)
	case p.Record != "" && len(file) > backupfile.RecordableBytes:
		return fmt.Errorf("--record takes a snapshot of at most %d bytes; %s", backupfile.RecordableBytes, keysOnlyHint)
	}
	p.Imported.file = file
	report, err := dbcheck.Check(ctx, bytes.NewReader(file), int64(len(file)), nil)
	if err != nil {
		return ctx.Err() // otherwise the lab's own reading decides
	}
	if err := backupfile.FitVersion(&p.World, p.EtcdVersion != "", report); err != nil {
		p.warnOfSnapshot(err.Error()) // the script may rehearse just that
	}
	for _, w := range report.Warnings {
		if w.Kind == dbcheck.KindNoChecksum {
			p.warnOfSnapshot(w.Message + " " + w.Advice)
		}
	}
	if report.Intact {
		return nil
	}
	problems := strings.Join(backupfile.ProblemsOf(report), " ")
	if !report.Readable() {
		return p.unreadableSnapshot(problems)
	}
	p.warnOfSnapshot(problems)
	return nil
}

// unreadableSnapshot fails a strict run. Any other run continues, so that its script can try the file.
func (p *Session) unreadableSnapshot(why string) error {
	if p.Imported.unreadable = true; p.Strict {
		return fmt.Errorf("%s: %s", p.Snapshot, why)
	}
	p.warnOfSnapshot(why)
	return nil
}

func (p *Session) warnOfSnapshot(text string) {
	fmt.Fprintf(p.Errs, "quorumlab: warning: %s: %s\n", p.Snapshot, text)
}

const keysOnlyHint = "for a copy without values, run `lab download --keys-only snapshot.db` with --downloads DIR"

func (p *Session) showImport(e event.Event) {
	p.Imported.refusal = backupfile.CheckFit(p.Snapshot, &e, p.World.Size())
	if e.State == "unreadable" && !p.Imported.unreadable {
		p.Imported.refusal = p.unreadableSnapshot("The lab cannot read the file. Examine it with `quorumlab snapshot check`.")
	}
	if p.Record != "" {
		fmt.Fprintf(p.Errs, "quorumlab: %s will contain the whole snapshot: %d keys with their values and history, and %d "+
			"users with their password hashes; %s\n", p.Record, e.Keys, e.N, keysOnlyHint)
	}
}

func (p *Session) download(name string, file []byte) error {
	if p.Downloads == "" {
		return errors.New("pass --downloads DIR")
	}
	if err := os.MkdirAll(p.Downloads, 0o700); err != nil {
		return err
	}
	out, err := os.OpenFile(filepath.Join(p.Downloads, filepath.Base(name)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = out.Write(file)
	return errors.Join(err, out.Close())
}
