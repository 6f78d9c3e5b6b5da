package cli

import (
	"fmt"
	"os"
	"strings"
	"time"

	"quorumlab/internal/console"
)

// saveRecentEvents complements the recording of a failed session, if that ends before the failure.
func (r *upRun) saveRecentEvents() {
	recorded := r.session.Recording()
	if !recorded.Full || recorded.Exercise != nil || recorded.Confidential && r.record == "" {
		return
	}
	name := fmt.Sprintf("quorumlab-up-%s-%d", time.Now().Format("20060102-150405"), os.Getpid())
	if info, err := os.Lstat(r.record); err == nil && info.Mode().IsRegular() { // not /dev/stdout, for example
		name = strings.TrimSuffix(r.record, ".json")
	}
	file := name + ".events.jsonl"
	if err := console.WritePrivate(file, r.session.RecentEvents()); err != nil {
		fmt.Fprintln(r.errs, "quorumlab: cannot save the recent events:", err) // the run has failed already
		return
	}
	fmt.Fprintf(r.errs, "Saved the latest faults, elections and failed requests to %s, as one JSON event per line.\n", file)
}
