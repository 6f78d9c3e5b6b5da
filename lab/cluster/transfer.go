package cluster

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"path"
	"slices"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// transfers is the state of imports and downloads.
type transfers struct {
	snapfile.Import
	closed     bool // another input or a tick has come
	begun      bool
	downloaded int // bytes; guarded by World.mu
	imported   int // bytes
}

// importPiece takes an `import` input. A file must precede all other inputs, and an exercise must not follow it, so no
// graded run has one.
func (w *World) importPiece(raw []byte) (func(), error) {
	t := &w.transfers
	if t.closed || w.config.HasComputers() {
		return nil, errors.New("import: a snapshot must be the first input of a cluster without a topology")
	}
	t.begun = true
	file, err := t.Add(raw)
	if err == nil && file != nil {
		t.imported = len(file)
		if err = w.files.Import(path.Join(home, recording.SnapshotName), file, 0o600); err == nil {
			return func() { w.Emit(t.Describe(file, w.etcd.SnapshotCache())) }, nil
		}
	}
	if err != nil {
		return nil, fmt.Errorf("import: %w", err)
	}
	return func() {}, nil
}

// Download emits a snapshot file as `download` events. If the process's machine lacks the file, it takes the snapshot
// that was saved under that path on another machine.
func (w *World) Download(p *shell.Process, name string, keysOnly bool) error {
	file, err := p.FS.ReadShared(p.Path(name))
	if err != nil {
		if file = w.etcd.SavedSnapshot(p.Path(name)); file == nil {
			return fmt.Errorf("%s: %s", name, files.Reason(err))
		}
	}
	snapshot, err := snapfile.Read(file)
	if err != nil {
		return fmt.Errorf("%s is not a snapshot: %w", name, err)
	}
	e := event.DownloadEvent{Path: p.Path(name)}
	if keysOnly {
		var stripped bytes.Buffer
		_ = snapshot.WriteKeysOnly(&stripped) // a buffer takes everything
		file, e.Kind = stripped.Bytes(), "keys-only"
	}
	if !w.mayDownload(len(file)) {
		return errors.New("this run has reached its limit for downloads; start a new one")
	}
	e.Bytes = int64(len(file))
	var events []event.Event
	for piece := range slices.Chunk(file, recording.PieceBytes) {
		e.Piece = base64.StdEncoding.EncodeToString(piece)
		events = append(events, e.Flat())
		e.Offset += uint64(len(piece))
	}
	w.emitTogether(events)
	return nil
}

// mayDownload bounds the events of all downloads, which a host keeps in memory.
func (w *World) mayDownload(bytes int) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	t := &w.transfers
	if t.downloaded+bytes > files.MaxBytes+t.imported {
		return false
	}
	t.downloaded += bytes
	return true
}
