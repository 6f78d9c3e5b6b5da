package cli

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"quorumlab/internal/backup"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
	"quorumlab/server/operate"
)

// importedSnapshot is the state of `play --snapshot`.
type importedSnapshot struct {
	operate.BackupOptions
	file    []byte
	refusal error // why the script must not run
}

// transfers applies --snapshot and --downloads.
func (p *ScriptSession) transfers(options *engine.PlayOptions) error {
	var file []byte
	kinds := engine.EventTypes(event.Download, event.Import)
	options.Host.OnEvent = func(line []byte) {
		if !engine.IsEvent(line, kinds) {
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

// ReadSnapshot applies --snapshot before the lab is compiled. A file without a checksum needs no flag, because the script
// restores it, and its etcdutl refuses the file as a real one does.
func (p *ScriptSession) ReadSnapshot(ctx context.Context) error {
	switch {
	case p.Snapshot == "" && len(p.Imported.Allowed) > 0:
		return errors.New("--allow requires --snapshot")
	case p.Snapshot == "":
		return p.Imported.CheckUnused()
	case p.Exercise != "" || p.World.Topology != "":
		return errors.New("--snapshot cannot be used with --exercise, --incident or --topology")
	}
	if err := operate.CheckAllowed(p.Imported.Allowed, backup.DamageKinds); err != nil {
		return err
	}
	file, report, err := p.Imported.Load(ctx, p.Snapshot)
	if err != nil {
		return err
	}
	if p.Record != "" && len(file) > operate.RecordableBytes {
		return fmt.Errorf("--record takes a snapshot of at most %d bytes; %s", operate.RecordableBytes, keysOnlyHint)
	}
	p.Imported.file = file
	if err := operate.FitVersion(&p.World, p.EtcdVersion != "", report); err != nil {
		fmt.Fprintf(p.Errs, "quorumlab: note: %s: %v\n", p.Snapshot, err) // the script may rehearse just that
	}
	return nil
}

const keysOnlyHint = "for a copy without values, run `lab download --keys-only snapshot.db` with --downloads DIR"

func (p *ScriptSession) showImport(e event.Event) {
	p.Imported.refusal = operate.CheckFit(p.Snapshot, &e, p.World.Size())
	if e.State == "unreadable" {
		p.Imported.refusal = fmt.Errorf("%s: the lab cannot read the file; examine it with `quorumlab snapshot check`", p.Snapshot)
	}
	if p.Record != "" {
		fmt.Fprintf(p.Errs, "quorumlab: %s will contain the whole snapshot: %d keys with their values and history, and %d "+
			"users with their password hashes; %s\n", p.Record, e.Keys, e.N, keysOnlyHint)
	}
}

func (p *ScriptSession) download(name string, file []byte) error {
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
