package class

import (
	"context"
	"runtime"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// TestManyEndlessRunsStarveNobody: more people than the judge begins worlds hand in runs that
// never end, and somebody's honest run comes to the judge all the same.
func TestManyEndlessRunsStarveNobody(t *testing.T) {
	r := newRoom(t, func(ctx context.Context, client string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		if rec, err := decode(); err == nil && len(rec.Inputs) == 9 {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return pass(ctx, client, e, decode)
	})
	_, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	for i := range 4*runtime.NumCPU() + 1 {
		v := r.visitor()
		v.post("/join", "code", code, "name", "Endless "+string(rune('A'+i)))
		v.handIn("kill-the-leader", v.run("kill-the-leader", 9))
	}
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 1))
	waitFor(t, "Bob's run is verified", func() bool { _, body := bob.get("/api/v1/class/runs"); return strings.Contains(body, "passed") })
}
