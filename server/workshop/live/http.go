package live

import (
	"fmt"
	"net/http"
	"time"
)

const (
	// Lifetime bounds a stream, so that access is checked again when the browser reconnects.
	Lifetime = time.Minute
	// Heartbeat is the longest silence on a stream, and the longest wait of a long poll.
	Heartbeat = 5 * time.Second
	// writeTimeout disconnects a follower that has stopped reading.
	writeTimeout = 15 * time.Second
)

// Stream sends frames as server-sent events. The first one is immediate, so that a browser can detect a proxy that
// buffers. It returns an error only if it has written nothing.
func (f *Follower) Stream(w http.ResponseWriter, r *http.Request, lifetime time.Duration) error {
	frame, err := f.Next(r.Context(), 0)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("X-Accel-Buffering", "no")
	control := http.NewResponseController(w)
	for end := time.Now().Add(lifetime); err == nil; frame, err = f.Next(r.Context(), min(Heartbeat, time.Until(end))) {
		_ = control.SetWriteDeadline(time.Now().Add(writeTimeout)) // unsupported only by test recorders
		if _, err := fmt.Fprintf(w, "data:%s\n\n", frame); err != nil || control.Flush() != nil || !time.Now().Before(end) {
			break
		}
	}
	return nil
}
