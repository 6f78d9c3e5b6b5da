package main

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// recordableBytes leaves a quarter of a recording for the commands, after base64.
const recordableBytes = recording.MaxBytes * 9 / 16

// transfers applies --snapshot and --downloads.
func (p *playing) transfers(options *play.Options) (err error) {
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
	if p.snapshot == "" {
		return nil
	}
	if p.exercise != "" || p.world.Topology != "" {
		return errors.New("--snapshot cannot be used with --exercise, --incident or --topology")
	}
	if options.Snapshot, err = readSnapshot(p.snapshot); err != nil {
		return err
	}
	if p.record != "" && len(options.Snapshot) > recordableBytes {
		return fmt.Errorf("--record takes a snapshot of at most %d bytes; %s", recordableBytes, keysOnlyHint)
	}
	return nil
}

const keysOnlyHint = "for a copy without values, run `lab download --keys-only snapshot.db` with --downloads DIR"

func (p *playing) showImport(e event.Event) {
	if e.Error != "" {
		fmt.Fprintf(p.errs, "quorumlab: %s: %s\n", p.snapshot, e.Error)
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

func readSnapshot(name string) ([]byte, error) {
	in, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	tooLarge := fmt.Errorf("%s: the lab opens snapshots of up to %d MiB", name, recording.MaxSnapshotBytes>>20)
	if info, err := in.Stat(); err == nil && info.Size() > recording.MaxSnapshotBytes {
		return nil, tooLarge
	}
	file, err := io.ReadAll(io.LimitReader(in, recording.MaxSnapshotBytes+1)) // a pipe has no size
	switch {
	case err != nil:
		return nil, err
	case len(file) > recording.MaxSnapshotBytes:
		return nil, tooLarge
	case len(file) == 0:
		return nil, fmt.Errorf("%s is empty", name)
	}
	return file, nil
}
