package cluster

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tunnel"
	"quorumlab/lab/event"
)

// input is the union of the inputs the world itself takes.
type input struct {
	Type    string `json:"type"`
	Session int    `json:"session"`
	Text    string `json:"text"`
	Cursor  int    `json:"cursor"`
	Host    string `json:"host"`

	Saved *string `json:"saved"` // by an editor over the terminal; nil: it was left without saving
	Close bool    `json:"close"`
}

// maxInputBytes bounds one input; an exercise is the largest.
const maxInputBytes = 256 << 10

// parseInput says what an input does, or why it is refused.
func (w *World) parseInput(raw []byte) (func(), error) {
	if len(raw) > maxInputBytes {
		return nil, fmt.Errorf("input: %d bytes exceed the limit of %d", len(raw), maxInputBytes)
	}
	if snapfile.IsPiece(raw) {
		return w.importPiece(raw)
	}
	var kind struct {
		Type string `json:"type"`
	}
	if tunnel.IsFeed(raw) {
		kind.Type = "feed"
	} else if err := json.Unmarshal(raw, &kind); err != nil {
		return nil, fmt.Errorf("input: %w", err)
	}
	switch {
	case kind.Type == "import":
		return w.importPiece(raw)
	case kind.Type == "exercise" && w.transfers.begun:
		return nil, errors.New("exercise: a run with an imported snapshot cannot be graded")
	}
	w.transfers.closed = true
	if handle := w.Extra[kind.Type]; handle != nil {
		kept := bytes.Clone(raw)
		return func() { w.refuse(handle(kept)) }, nil
	}
	var in input
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&in); err != nil {
		return nil, fmt.Errorf("input %q: %w", kind.Type, err)
	}
	if in.Type != "lab" && in.Session == 0 {
		in.Session = 1
	}
	act, err := w.action(in)
	return func() {
		if w.shellLock != "" {
			w.refuseShellInput(in)
			return
		}
		w.shellUsed = true
		act()
	}, err
}

// refuseShellInput also answers a typed line in its terminal, which is waiting for the next prompt.
func (w *World) refuseShellInput(in input) {
	w.refuse(errors.New(w.shellLock))
	if in.Type == "line" && w.Ready() {
		w.Emit(event.OutputEvent{Session: in.Session, Stream: "err", Text: "lab: " + w.shellLock + "\n"}.Flat())
		w.refuse(w.shell.Line(in.Session, ""))
	}
}

// LockShell refuses the inputs of the terminals and the diagram, with a reason. It fails if one was accepted already.
func (w *World) LockShell(reason string) error {
	if w.shellUsed {
		return errors.New("it must be the first input")
	}
	w.shellLock = reason
	return nil
}

// CloseShell is like [World.LockShell], but also works after the shell has been used. Running commands continue.
func (w *World) CloseShell(reason string) { w.shellLock = reason }

// UnlockShell ends [World.LockShell].
func (w *World) UnlockShell() { w.shellLock = "" }

func (w *World) action(in input) (func(), error) {
	switch in.Type {
	case "line":
		return func() { w.refuse(w.shell.Line(in.Session, in.Text)) }, nil
	case "interrupt":
		return func() { w.refuse(w.shell.Interrupt(in.Session)) }, nil
	case "eof":
		return func() { w.refuse(w.shell.EOF(in.Session)) }, nil
	case "strict":
		return func() { w.refuse(w.shell.Strict(in.Session)) }, nil
	case "complete":
		return func() { w.refuse(w.complete(in)) }, nil
	case "save":
		return func() { w.refuse(w.shell.Save(in.Session, in.Saved, in.Close)) }, nil
	case "open":
		return func() { w.refuse(w.open(in)) }, nil
	case "lab":
		return func() { go w.click(in.Text) }, nil
	}
	return nil, fmt.Errorf("input: unknown type %q; expected line, interrupt, eof, strict, complete, open, save, lab, "+
		"exercise, check, hint, reveal, import, expose, connect, feed, hangup or finish", in.Type)
}

func (w *World) open(in input) error {
	if in.Host == "" {
		in.Host = workstation
		if w.fleet.Named(w.config.Shell) != nil {
			in.Host = w.config.Shell
		}
	}
	if in.Host != workstation && w.etcd.Node(in.Host) == nil && w.fleet.Named(in.Host) == nil {
		return fmt.Errorf("open: there is no machine %q", in.Host)
	}
	return w.shell.Open(in.Session, in.Host)
}
