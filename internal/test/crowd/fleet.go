package crowd

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver
	"github.com/prometheus/procfs"

	"quorumlab/internal/test/pgtest"
)

const (
	fleetServers = 2
	fleetGraders = 2
)

// FleetConfig describes how to start a [Fleet].
type FleetConfig struct {
	Program     string
	NginxConfig string   // the path of docs/scaling/nginx.conf
	Flags       []string // for all servers and graders
	SetURL      bool     // pass --url, which makes each server rebuild the site at startup
}

// Fleet is the setup of docs/host/scaling.md on loopback: nginx with TLS, two servers, two graders and PostgreSQL.
type Fleet struct {
	Front     *Server                              // nginx
	Processes [fleetServers + fleetGraders]*Server // the servers, then the graders
	Postgres  *pgtest.Server
	DB        *sql.DB // for checks that must not depend on the code under test

	config    FleetConfig
	room      Room     // without a workshop
	dir       string   // of nginx
	addresses []string // of the servers, then of nginx
}

// StartFleet returns when every process is ready. Call Close afterwards.
func StartFleet(ctx context.Context, config FleetConfig) (*Fleet, error) {
	f := &Fleet{config: config}
	if err := f.start(ctx); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

func (f *Fleet) start(ctx context.Context) (err error) {
	if f.dir, err = os.MkdirTemp("", "quorumlab-fleet-"); err != nil {
		return err
	}
	if f.Postgres, err = pgtest.Start(pgtest.Options{Durable: true}); err != nil {
		return err
	}
	if f.room.database, err = f.Postgres.CreateDatabase(); err != nil {
		return err
	}
	if f.DB, err = sql.Open("pgx", f.room.database); err != nil {
		return err
	}
	if f.addresses, err = freeAddresses(fleetServers + 1); err != nil {
		return err
	}
	if f.Front, err = startNginx(ctx, f.config.NginxConfig, f.dir, f.addresses[fleetServers], f.addresses); err != nil {
		return err
	}
	if err := f.Launch(ctx, 0, 1, 2, 3); err != nil { // all four race to migrate the database
		return err
	}
	if _, err := f.DB.ExecContext(ctx, traceResults); err != nil {
		return err
	}
	return f.room.addInstructor(ctx)
}

// freeAddresses avoids the ephemeral port range, where an outgoing connection could take a killed server's port.
func freeAddresses(count int) (all []string, err error) {
	for range 100 {
		var listener net.Listener
		if listener, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", 20000+rand.IntN(10000))); err != nil {
			continue
		}
		defer listener.Close()
		if all = append(all, listener.Addr().String()); len(all) == count {
			return all, nil
		}
	}
	return nil, fmt.Errorf("no free port: %w", err)
}

// Servers returns the processes behind nginx.
func (f *Fleet) Servers() []*Server { return f.Processes[:fleetServers] }

// Graders returns the processes that grade.
func (f *Fleet) Graders() []*Server { return f.Processes[fleetServers:] }

// Launch concurrently starts the Processes with these indexes, and waits until they are ready.
func (f *Fleet) Launch(ctx context.Context, indexes ...int) error {
	errs := make([]error, len(f.Processes))
	var all sync.WaitGroup
	for _, i := range indexes {
		all.Go(func() { errs[i] = f.launchOne(ctx, i) })
	}
	all.Wait()
	return errors.Join(errs...)
}

func (f *Fleet) launchOne(ctx context.Context, i int) (err error) {
	common := []string{"--database", f.room.database, "--metrics-addr", "127.0.0.1:0"}
	args := []string{"grader", "--replays", "1"}
	if i < fleetServers {
		args = []string{"serve", "--no-grading", "--addr", f.addresses[i], "--proxy", "127.0.0.1/32"}
		if f.config.SetURL {
			args = append(args, "--url", f.Front.URL)
		}
	}
	args = slices.Concat(args, common, f.config.Flags)
	if f.Processes[i], err = startReady(ctx, f.config.Program, args...); err != nil || i >= fleetServers {
		return err
	}
	return Await(ctx, func() (bool, error) { return f.Processes[i].Ready(ctx) == nil, nil })
}

// OpenRoom creates a workshop through nginx.
func (f *Fleet) OpenRoom(ctx context.Context, tasks ...string) (*Room, error) {
	room := f.room
	return &room, room.Open(ctx, f.Front, tasks...)
}

// Close stops all processes and deletes their data.
func (f *Fleet) Close() {
	for _, process := range append(f.Processes[:], f.Front) {
		if process != nil {
			_ = process.Kill() // it may have exited
		}
	}
	if f.DB != nil {
		f.DB.Close()
	}
	if f.Postgres != nil {
		f.Postgres.Stop()
	}
	os.RemoveAll(f.dir)
}

// DatabaseCPU returns the CPU time of PostgreSQL, including backends that have exited.
func (f *Fleet) DatabaseCPU() (total time.Duration, err error) {
	processes, err := procfs.AllProcs()
	for _, process := range processes {
		if s, err := process.Stat(); err == nil && (s.PID == f.Postgres.PID() || s.PPID == f.Postgres.PID()) {
			total += time.Duration(int(s.UTime+s.STime)+s.CUTime+s.CSTime) * clockTick
		}
	}
	return total, err
}
