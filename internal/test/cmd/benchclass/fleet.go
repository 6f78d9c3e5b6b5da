package main

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"sync/atomic"
	"time"

	"github.com/prometheus/procfs"

	"quorumlab/internal/test/crowd"
	"quorumlab/lab/recording"
)

const (
	workshopSize = 1000 // the server's limit
	joiningLimit = 100  // concurrent joins
	// Every learner sends the same requests at both sizes, however long that takes, so CPU times are comparable.
	inputsPerLearner = 10
)

// fleetResult describes two servers and two graders with nginx and PostgreSQL.
type fleetResult struct {
	Learners  int `json:"learners"`
	Inputs    int `json:"inputs"`
	Submitted int `json:"submitted"`
	crowd.Audit
	Retries int64 `json:"retries"`

	// CPU times include all requests during typing, such as polls and boards.
	ServerCPU   float64 `json:"server_cpu_ms_per_input"`
	DatabaseCPU float64 `json:"database_cpu_ms_per_input"`
	ServerMB    int     `json:"server_memory_mb"` // the higher of the two peaks
	GraderMB    int     `json:"grader_memory_mb"`
	InputBytes  int     `json:"database_bytes_per_input"`

	PerSecond float64 `json:"inputs_per_s"`
	InputP50  float64 `json:"input_ms_p50"`
	InputP99  float64 `json:"input_ms_p99"`
	BoardP99  float64 `json:"board_ms_p99"`
	Load      float64 `json:"load_average"` // when typing started

	FollowP99 float64 `json:"follow_ms_p99,omitempty"`
	FollowKB  float64 `json:"follow_kb_per_min,omitempty"`
}

type fleetComparison struct {
	Small    fleetResult `json:"small"`
	Large    fleetResult `json:"large"`
	CPURatio float64     `json:"cpu_per_input_ratio"` // servers and database together
}

func compareFleets(ctx context.Context, program string, small, large int) (*fleetComparison, error) {
	runs, err := record(ctx, program, time.Second)
	if err != nil {
		return nil, err
	}
	if err := warmCache(ctx, program); err != nil {
		return nil, err
	}
	c := &fleetComparison{Small: fleetResult{Learners: small}, Large: fleetResult{Learners: large}}
	for _, r := range []*fleetResult{&c.Small, &c.Large} {
		b := &fleetBench{result: r, runs: runs, follows: r == &c.Small, rooms: map[*crowd.Room][]*crowd.Learner{}}
		err := b.run(ctx, program)
		if say("fleet: %+v", *r); err != nil {
			return nil, fmt.Errorf("fleet with %d learners: %w", r.Learners, err)
		}
	}
	c.CPURatio = hundredths((c.Large.ServerCPU + c.Large.DatabaseCPU) / (c.Small.ServerCPU + c.Small.DatabaseCPU))
	return c, nil
}

func hundredths(n float64) float64 { return math.Round(100*n) / 100 }

type fleetBench struct {
	result  *fleetResult
	runs    []*recording.Recording
	follows bool

	fleet          *crowd.Fleet
	rooms          map[*crowd.Room][]*crowd.Learner
	people         []*crowd.Learner
	inputs, boards samples
	retries        atomic.Int64
}

func (b *fleetBench) run(ctx context.Context, program string) (err error) {
	config := crowd.FleetConfig{Program: program, NginxConfig: "docs/scaling/nginx.conf", SetURL: true}
	if b.fleet, err = crowd.StartFleet(ctx, config); err != nil {
		return err
	}
	defer b.fleet.Close()
	steps := []func(context.Context) error{b.join, b.measureWork, b.fleet.AwaitResults, b.follow, b.audit}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// warmCache keeps the first start of a release, which compiles the lab, out of the peak memory.
func warmCache(ctx context.Context, program string) error {
	dir, err := os.MkdirTemp("", "quorumlab-class-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	server, err := crowd.Start(ctx, program, dir)
	if err != nil {
		return err
	}
	return server.Stop()
}

func (b *fleetBench) join(ctx context.Context) error {
	for len(b.people) < b.result.Learners {
		room, err := b.fleet.OpenRoom(ctx, tasks...)
		if err != nil {
			return err
		}
		people := make([]*crowd.Learner, min(workshopSize, b.result.Learners-len(b.people)))
		err = together(joiningLimit, func(i int) (err error) {
			for ; i < len(people) && err == nil; i += joiningLimit {
				people[i], err = room.Join(ctx, b.fleet.Front, fmt.Sprintf("Learner %03d", i))
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("join: %w", err)
		}
		b.rooms[room], b.people = people, append(b.people, people...)
		say("fleet: %d learners have joined", len(b.people))
	}
	// With partial credit, every typed run would be replayed after the measurement, which takes CPU-hours.
	_, err := b.fleet.DB.ExecContext(ctx, "UPDATE workshops SET partial_credit = 0")
	return err
}

// usage is what a fleet has consumed since it started.
type usage struct {
	servers, database time.Duration
	bytes             int
}

func (b *fleetBench) usage(ctx context.Context) (u usage, err error) {
	for _, server := range b.fleet.Servers() {
		cpu, err := server.Computed()
		if err != nil {
			return u, err
		}
		u.servers += cpu
	}
	if err := b.fleet.DB.QueryRowContext(ctx, "SELECT pg_database_size(current_database())").Scan(&u.bytes); err != nil {
		return u, err
	}
	u.database, err = b.fleet.DatabaseCPU()
	return u, err
}

func loadAverage() (float64, error) {
	proc, err := procfs.NewDefaultFS()
	if err != nil {
		return 0, err
	}
	load, err := proc.LoadAvg()
	if err != nil {
		return 0, err
	}
	return load.Load1, nil
}

func (b *fleetBench) measureWork(ctx context.Context) (err error) {
	r := b.result
	if r.Load, err = loadAverage(); err != nil {
		return err
	}
	before, err := b.usage(ctx)
	if err != nil {
		return err
	}
	start := time.Now()
	if err := b.work(ctx); err != nil {
		return err
	}
	after, err := b.usage(ctx)
	r.Inputs, r.Retries = len(b.inputs.all), b.retries.Load()
	perInput := func(cpu time.Duration) float64 { return hundredths(cpu.Seconds() * 1000 / float64(r.Inputs)) }
	r.ServerCPU, r.DatabaseCPU = perInput(after.servers-before.servers), perInput(after.database-before.database)
	r.InputBytes = (after.bytes - before.bytes) / r.Inputs
	r.PerSecond = round(float64(r.Inputs) / time.Since(start).Seconds())
	r.InputP50, r.InputP99, r.BoardP99 = b.inputs.part(50), b.inputs.part(99), b.boards.part(99)
	return err
}

// work lets everyone type, with one open board per workshop.
func (b *fleetBench) work(ctx context.Context) error {
	var finished atomic.Bool
	jobs := []func() error{func() error {
		defer finished.Store(true)
		return together(len(b.people), func(i int) error { return b.learn(ctx, i) })
	}}
	for room := range b.rooms {
		jobs = append(jobs, func() error {
			instructor, err := room.Instructor(ctx, b.fleet.Front)
			for ; err == nil && !finished.Load(); time.Sleep(pollEvery) {
				err = b.boards.time(func() error {
					return crowd.Retry(ctx, &b.retries, func() error { return room.Board(ctx, instructor) })
				})
			}
			return err
		})
	}
	return together(len(jobs), func(i int) error { return jobs[i]() })
}

// learn sends an input every 4 s and polls for help every 5 s on average. Some learners submit their first run.
func (b *fleetBench) learn(ctx context.Context, i int) (err error) {
	random, l := rand.New(rand.NewPCG(1, uint64(i))), b.people[i]
	send := func(request func() error) error {
		if err == nil {
			err = crowd.Retry(ctx, &b.retries, request)
		}
		return err
	}
	var typing *crowd.Typing
	for n, started := 0, 0; n < inputsPerLearner && err == nil; n++ {
		time.Sleep(leastPause + time.Duration(random.Int64N(int64(mostPause-leastPause))))
		if typing == nil || typing.Done() {
			send(func() error {
				run, err := l.Own(ctx, b.runs[started%len(b.runs)])
				if err == nil {
					typing, started = l.Begin(run), started+1
				}
				return err
			})
		}
		if b.inputs.time(func() error { return send(func() error { return typing.Next(ctx) }) }) != nil {
			break
		}
		if (i+n)%5 != 0 {
			send(func() error { return l.PollHelp(ctx) })
		}
		if typing.Done() && started == 1 && i%handsIn == 0 {
			send(func() error { return l.HandIn(ctx, typing.Run) })
		}
	}
	return err
}

// follow presents to one workshop. nginx spreads the presenter's updates and the followers over both servers.
func (b *fleetBench) follow(ctx context.Context) (err error) {
	for room, people := range b.rooms {
		if b.follows && people[0] == b.people[0] {
			class := &bench{room: room, server: b.fleet.Front, people: people, runs: b.runs}
			b.result.FollowP99, b.result.FollowKB, err = class.follow(ctx)
		}
	}
	return err
}

func (b *fleetBench) audit(ctx context.Context) (err error) {
	r := b.result
	for _, l := range b.people {
		r.Submitted += l.HandedIn()
	}
	if r.ServerMB, err = peakMB(b.fleet.Servers()); err != nil {
		return err
	}
	if r.GraderMB, err = peakMB(b.fleet.Graders()); err != nil {
		return err
	}
	if r.Audit, err = b.fleet.Audit(ctx, b.rooms); err == nil && r.Audit != (crowd.Audit{}) {
		err = fmt.Errorf("the database differs from what was acknowledged: %+v", r.Audit)
	}
	return err
}

func peakMB(processes []*crowd.Server) (highest int, err error) {
	for _, process := range processes {
		peak, err := process.PeakMB()
		if err != nil {
			return 0, err
		}
		highest = max(highest, peak)
	}
	return highest, nil
}
