//go:build !wasip1

package main

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// programVariant is a client that passes, or else stops at a step with feedback that matches a pattern.
type programVariant struct{ name, step, feedback string }

// programs has a wrong client for every error that the lesson failover-clients describes, and correct clients that a
// strict scenario might reject. internal/test/conformance runs the Go starters and solutions, over gRPC and in real time.
var programs = []struct {
	id       string
	client   func(*gatewayClient)
	faults   int
	variants []programVariant
}{
	{"exact-counter", (*gatewayClient).count, 7, []programVariant{
		{name: "is slow"},
		{name: "takes the members in turn"},
		{name: "uses serializable reads"},
		{"has no deadline", "survived", "no other request within 10 seconds"},
		{"moves only if it cannot connect", "survived", "while m. was frozen, the client did not move"},
		{"stays while serializable reads succeed", "survived", "while m. was partitioned, the client did not move"},
		{"repeats a plain put", "steady", "The value of /visits"},
		{"compares only the ID", "steady", "The value of /visits"},
		{"retries with a new ID", "exact", "expected 20, found 2"},
		{"reads the ID instead of comparing it", "exact", "expected 20, found 2"},
		{"reads the counter after an error", "exact", "expected 20, found 1"},
		{"gives up after an error", "exact", "expected 20, found 1"},
		{"ignores which branch ran", "exact", "expected 20, found 1"},
	}},
	{"complete-watcher", (*gatewayClient).mirror, 7, []programVariant{
		{name: "is slow"},
		{name: "takes the members in turn"},
		{name: "empties the copy"},
		{name: "renews its watch instead of requiring a leader"},
		{name: "watches another key"},
		{"empties the copy, and watches from now", "copied", `/mirror/color is "blue"`},
		{"resumes from now", "resumed", "banner was created and deleted"},
		{"lists after every error", "resumed", "banner was created and deleted"},
		{"skips to the compacted revision", "relisted", "/config/legacy is deleted"},
		{"keeps keys that are no longer listed", "relisted", "/config/legacy is deleted"},
		{"watches from now after a new list", "relisted", `/mirror/owner is "billing"`},
		{"keeps the first event of a revision", "grouped", "db-port is missing. One revision changed three keys"},
		{"keeps the first deletion of a revision", "grouped", "db-port is deleted.* One revision changed three keys"},
		{"resumes after a partly applied revision", "grouped", "db-user is missing. The client was disconnected"},
		{"does not require a leader", "moved", "still watches through m., which has no leader"},
		{"stays while serializable reads succeed", "moved", "still watches through m., which has no leader"},
		{"watches another key, and does not require a leader", "moved", "still watches through m., which has no leader"},
		{"lists after no leader", "moved", "promo was created and deleted"},
	}},
	{"fenced-worker", (*gatewayClient).report, 3, []programVariant{
		{name: "is slow"},
		{name: "takes the members in turn"},
		{name: "releases the lock with its last write"},
		{"has a long lease", "locked", "the TTL is 60 seconds"},
		{"checks the lock before it writes", "fenced", "/report/1 was written after the worker had lost the lock"},
		{"fences only its first write", "fenced", "/report/[2-5] was written after the worker had lost the lock"},
		{"ignores which branch ran", "finished", "does not exist. The worker exited after it had lost the lock"},
		{"repeats a write without the lock", "finished", "was written without the lock"},
		{"reuses its expired lease", "finished", "with a lease that had expired"},
		{"exits after an error", "finished", "exited while m. was partitioned"},
		{"assumes that a failed write was applied", "finished", "/report/[2-5] does not exist"},
	}},
}

func TestProgrammingExercises_slow(t *testing.T) {
	all := builtInExercises(t)
	for _, program := range programs {
		for i, variant := range program.variants {
			t.Run(program.id+"/"+variant.name, func(t *testing.T) {
				t.Parallel()
				seed, _ := simtest.Seeds(1, 2, 1)
				client := &gatewayClient{variant: variant.name, member: i + seed}
				verdict, output := attemptProgram(t, exerciseNamed(all, program.id), seed, client, program.client)
				feedback := ""
				for _, step := range verdict.Steps {
					if step.ID == verdict.StopsAt() {
						feedback = step.Seen
					}
				}
				if verdict.StopsAt() != variant.step || !regexp.MustCompile(variant.feedback).MatchString(feedback) {
					t.Errorf("stops at %q with %q, expected %q with %q:\n%s",
						verdict.StopsAt(), feedback, variant.step, variant.feedback, output)
				}
				if described := strings.Count(output, "Fault "); verdict.Passed && described != program.faults {
					t.Errorf("passed after %d of %d faults:\n%s", described, program.faults, output)
				}
			})
		}
	}
}

// attemptProgram runs a client in virtual time, and returns its result and what the scenario printed.
func attemptProgram(
	t *testing.T, e *exercises.Exercise, seed int, client *gatewayClient, run func(*gatewayClient),
) (verdict grader.Verdict, output string) {
	followed := engine.EventTypes(event.Port, event.Answer, event.Output, event.Error)
	synctest.Test(t, func(t *testing.T) {
		s, follower, config := &sockets{closed: map[string]bool{}}, engine.Follow(&e.Spec), e.World
		config.Seed = uint64(seed)
		w, err := cluster.New(config, func(line []byte) {
			if follower.See(line); !engine.IsEvent(line, followed) {
				return
			}
			e, _ := event.Decode(line)
			if s.see(&e); e.Type == event.Output {
				output += e.Text
			}
			if e.Type == event.Error || e.Type == event.Output && e.Stream == "err" {
				t.Errorf("the lab reports: %s", e.Text)
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		defer func() {
			_, _ = w.RealClients().Disconnect(), w.RealClients().Resume() // a scenario can end with a request held
			w.Close()
			s.close()
		}()
		attach(w)
		input := fmt.Appendf(nil, `{"type":"exercise","id":%q,"sha256":%q,"spec":%s}`, e.ID, e.SHA256, e.JSON)
		if err := w.Input(input); err != nil {
			t.Fatal(err)
		}
		if !simtest.Until(w, time.Minute, w.Ready) {
			t.Fatal("the cluster did not start")
		}
		s.send(object{"type": "expose", "port": 2379})

		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		client.ctx, client.http.Transport = ctx, &http.Transport{DialContext: s.dial, DisableKeepAlives: true}
		go func() {
			run(client)
			s.send(object{"type": "finish"})
		}()
		if !simtest.Until(w, 3*time.Minute, func() bool { s.deliver(w); return follower.Done }) {
			t.Errorf("the attempt did not end:\n%s", output)
		}
		verdict = follower.Report.Verdict()
	})
	return verdict, output
}
