package crowd

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/pgtest"
)

const (
	nginxConfig   = "../../../docs/scaling/nginx.conf"
	exercise      = "kill-the-leader"
	maxFaultDelay = 300 * time.Millisecond // after the start of a burst
)

// faultTest is a fleet under load. Its context ends with the first error that a learner sees.
type faultTest struct {
	*testing.T
	load
	ctx context.Context
}

// TestFleetSurvivesKills kills a server and a grader in each round, and crashes PostgreSQL halfway through.
func TestFleetSurvivesKills(t *testing.T) {
	if os.Getenv("PROVE") == "" {
		t.Skip("takes minutes; `make prove` runs it")
	}
	kills, err := strconv.Atoi(cmp.Or(os.Getenv("KILLS"), "8"))
	if err != nil {
		t.Fatal("KILLS:", err)
	}
	f := startFaultTest(t)
	for round := range kills / 2 {
		if round == kills/4 {
			f.crashDatabase()
		}
		f.kill(round%fleetServers, fleetServers+round%fleetGraders)
	}
	f.stop()
	for _, server := range f.fleet.Servers() { // they would continue to submit unfinished runs
		f.must("stop a server", server.Stop())
	}
	f.must("wait for all results", f.fleet.AwaitResults(f.ctx))

	f.logUnpassedRuns()
	f.expectAudit(Audit{})
	submissions, people := f.count("submissions WHERE unfinished = 0"), f.count("learners")
	if submissions != f.bursts*runsPerBurst || people != loadLearners+f.bursts*namesPerBurst {
		t.Errorf("%d submissions and %d people after %d bursts", submissions, people, f.bursts)
	}
	rescued := f.count("river_job WHERE errors::text LIKE '%rescued%'")
	t.Logf("%d kills, %d inputs, %d submissions, %d people; %d requests repeated, %d jobs rescued",
		kills, f.inputs.Load(), f.count("submissions"), people, f.retries.Load(), rescued)
	if kills >= 20 && rescued == 0 {
		t.Error("no kill interrupted a job")
	}
	f.checkAuditFindsDamage()
	for _, grader := range f.fleet.Graders() {
		f.must("stop a grader", grader.Stop())
	}
}

func startFaultTest(t *testing.T) *faultTest {
	pgtest.Require(t)
	program := built.Path(t, "quorumlab")
	ctx, cancel := context.WithTimeout(t.Context(), 45*time.Minute)
	t.Cleanup(cancel)
	f := &faultTest{T: t}
	f.ctx, f.fail = context.WithCancelCause(ctx)
	solution, err := Play(ctx, program, exercise, time.Second)
	f.must("record the solution", err)
	// A killed grader's jobs are rescued after this time. It must also suffice for an unfinished run on a busy machine.
	flags := []string{"--grading-timeout", "90s"}
	f.fleet, err = StartFleet(ctx, FleetConfig{Program: program, NginxConfig: nginxConfig, Flags: flags})
	f.must("start the fleet", err)
	t.Cleanup(func() {
		f.stop()
		f.fleet.Close()
		for i, process := range f.fleet.Processes {
			if t.Failed() && process != nil {
				t.Logf("process %d logged: %q", i, process.Problems())
			}
		}
	})
	f.room, err = f.fleet.OpenRoom(ctx, exercise)
	f.must("create a workshop", err)
	f.must("start the load", f.start(f.ctx, solution))
	return f
}

func (f *faultTest) must(action string, err error) {
	f.Helper()
	if err := cmp.Or(context.Cause(f.ctx), err); err != nil {
		f.Fatalf("burst %d: %s: %v", f.bursts, action, err)
	}
}

func (f *faultTest) count(from string) (n int) {
	f.Helper()
	f.must("count "+from, f.fleet.DB.QueryRowContext(f.ctx, "SELECT count(*) FROM "+from).Scan(&n))
	return n
}

func (f *faultTest) kill(server, grader int) {
	f.burst(f.ctx)
	time.Sleep(rand.N(maxFaultDelay))
	f.must("kill a server", f.fleet.Processes[server].Kill())
	f.must("work with one server", f.awaitInputs(f.ctx))
	time.Sleep(rand.N(maxFaultDelay))
	f.must("kill a grader", f.fleet.Processes[grader].Kill())
	f.must("restart", f.fleet.Launch(f.ctx, server, grader))
	f.Logf("burst %d: %d inputs, %d results", f.bursts, f.inputs.Load(), f.count("audit.results"))
}

// crashDatabase checks the responses during an outage, and that every process recovers without a restart.
func (f *faultTest) crashDatabase() {
	f.burst(f.ctx)
	time.Sleep(maxFaultDelay / 2)
	f.must("crash PostgreSQL", f.fleet.Postgres.Crash())
	for _, server := range f.fleet.Servers() {
		_, joinErr := f.room.Join(f.ctx, server, "Too early")
		// Readiness follows a health check that runs every second.
		f.must("wait for /readyz to fail", Await(f.ctx, func() (bool, error) { return server.Ready(f.ctx) != nil, nil }))
		for _, err := range []error{joinErr, server.Ready(f.ctx)} {
			if refused, ok := errors.AsType[*Refused](err); !ok || refused.Status != http.StatusServiceUnavailable {
				f.Errorf("got %v during the outage, want 503", err)
			}
		}
	}
	f.awaitDatabaseUp(0)
	f.must("restart PostgreSQL", f.fleet.Postgres.Resume())
	f.must("work after the outage", f.awaitInputs(f.ctx))
	f.awaitDatabaseUp(1)
	for _, server := range f.fleet.Servers() {
		f.must("wait for /readyz", Await(f.ctx, func() (bool, error) { return server.Ready(f.ctx) == nil, nil }))
	}
	results := f.count("audit.results")
	f.burst(f.ctx)
	f.must("work after the outage", f.awaitInputs(f.ctx))
	f.must("grade after the outage", Await(f.ctx, func() (bool, error) { return f.count("audit.results") > results, nil }))
}

func (f *faultTest) awaitDatabaseUp(want float64) {
	for _, process := range f.fleet.Processes {
		f.must("scrape metrics", Await(f.ctx, func() (bool, error) {
			up, err := process.Metric(f.ctx, "quorumlab_database_up")
			return up == want, err
		}))
	}
}

// logUnpassedRuns explains a failed audit, because the database is deleted afterwards.
func (f *faultTest) logUnpassedRuns() {
	var runs string
	f.must("list runs", f.fleet.DB.QueryRowContext(f.ctx, `SELECT coalesce(json_agg(run)::text, 'none') FROM
		(SELECT state, unfinished, failures, last_error, verdict FROM submissions WHERE passed = 0) AS run`).Scan(&runs))
	f.Log("runs that did not pass:", runs)
}

func (f *faultTest) expectAudit(want Audit) {
	f.Helper()
	got, err := f.fleet.Audit(f.ctx, map[*Room][]*Learner{f.room: f.people})
	if f.must("audit", err); got != want {
		f.Errorf("audit: got %+v, want %+v", got, want)
	}
}

// checkAuditFindsDamage violates each guarantee, to show that a clean audit means something.
func (f *faultTest) checkAuditFindsDamage() {
	_, err := f.fleet.DB.ExecContext(f.ctx, `
		DELETE FROM inputs WHERE (work, place) = (SELECT work, place FROM inputs ORDER BY place DESC LIMIT 1);
		DELETE FROM submissions WHERE id = (SELECT min(id) FROM submissions WHERE unfinished = 0);
		UPDATE submissions SET state = 'judged', passed = 0
			WHERE id = (SELECT max(id) FROM submissions WHERE unfinished = 0);
		UPDATE learners SET name = 'Twin' WHERE id IN (SELECT id FROM learners ORDER BY joined DESC LIMIT 2)`)
	f.must("damage the database", err)
	f.expectAudit(Audit{Lost: 2, Duplicated: 1, NotPassed: 1, GradedTwice: 1})
}
