package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"quorumlab/internal/backup"
	"quorumlab/server/operate"
	"quorumlab/server/operate/up"
)

// checkAllowed checks --allow, which also names the damage that a snapshot may have.
func (o *upOptions) checkAllowed() error {
	allowed := o.snapshot.Allowed
	if err := operate.CheckAllowed(allowed, append(operate.StrictKinds(up.Warnings), backup.DamageKinds...)); err != nil {
		return err
	}
	for _, kind := range allowed {
		isDamage := slices.Contains(backup.DamageKinds, kind)
		if isDamage && o.snapshot.file == "" {
			return fmt.Errorf("--allow %s requires --snapshot", kind)
		} else if !isDamage && !o.strict {
			return fmt.Errorf("--allow %s cannot be used with --strict=false, which allows it already", kind)
		}
	}
	return nil
}

// warnings collects the kinds of warnings that fail a session. It is safe for concurrent use.
type warnings struct {
	mu    sync.Mutex
	kinds []string
}

func (w *warnings) add(kind string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Contains(w.kinds, kind) {
		w.kinds = append(w.kinds, kind)
	}
}

func (w *warnings) err() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.kinds) == 0 {
		return nil
	}
	return errors.New("the run failed because of the warnings above; to accept them, pass --allow " + strings.Join(w.kinds, ","))
}

// warn reports one of up.Warnings. The session continues, but will not succeed unless the warning is accepted.
func (r *upRun) warn(kind, text string) {
	if r.accepts(kind) {
		r.note(text)
		return
	}
	fmt.Fprintln(r.errs, "quorumlab: warning:", text)
	r.warnings.add(kind)
}

func (r *upRun) note(text string) { fmt.Fprintln(r.errs, "quorumlab: note:", text) }

func (r *upRun) accepts(kind string) bool {
	switch {
	case !r.strict || slices.Contains(r.snapshot.Allowed, kind):
		return true
	case r.exercise != "": // its grade follows from the recording alone
		return true
	case kind == up.WarnPartialRecording:
		return r.record == ""
	case kind == up.WarnSlowClock || kind == up.WarnUnnoticedFault: // they spoil only a test
		return r.interactive
	}
	return false
}
