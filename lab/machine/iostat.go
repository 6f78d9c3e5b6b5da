package machine

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/machine/shell"
)

const iostatUsage = "usage: iostat [-dkmxyz] [INTERVAL [COUNT]]"

// iostat prints the columns of iostat -x that the lab simulates. The first report covers the time since boot.
func (m *Machine) iostat(p *shell.Process) int {
	given, args, err := shell.ParseOptions(p.Args[1:], "d", "k", "m", "x", "y", "z")
	if err != nil || len(args) > 2 {
		return p.Fail(iostatUsage)
	}
	interval, count := time.Duration(0), 1
	for i, arg := range args {
		switch n, err := strconv.ParseInt(arg, 10, 32); {
		case err != nil || n < 1:
			return p.Fail(iostatUsage)
		case i == 0:
			interval, count = time.Duration(n)*time.Second, math.MaxInt
		default:
			count = int(n)
		}
	}
	column, unit := "wkB/s", float64(1<<10)
	if given.Has("m") {
		column, unit = "wMB/s", 1<<20
	}
	p.Notice("the lab does not simulate reads or small file writes in these figures")
	fmt.Fprintf(p.Stdout, "Linux 6.8.0-quorumlab (%s)\n", m.Name())
	for i := range count {
		before, since := m.diskStatsAtBoot()
		if i > 0 || given.Has("y") && interval > 0 {
			if before, since = m.Disk.Stats(), time.Now(); p.Sleep(interval) != nil {
				break
			}
		}
		after, seconds := m.Disk.Stats(), max(time.Since(since), time.Millisecond).Seconds()
		fsyncs := float64(after.Fsyncs - before.Fsyncs)
		fmt.Fprintf(p.Stdout, "\n%-8s %12s %8s %8s %7s\n", "Device", column, "f/s", "f_await", "%util")
		_, err := fmt.Fprintf(p.Stdout, "%-8s %12.2f %8.2f %8.2f %7.2f\n", "vda",
			float64(after.Bytes-before.Bytes)/unit/seconds, fsyncs/seconds,
			(after.FsyncTime-before.FsyncTime).Seconds()*1000/max(fsyncs, 1),
			min(100, (after.Busy-before.Busy).Seconds()*100/seconds))
		if err != nil {
			return 1
		}
	}
	return 0
}

func (m *Machine) diskStatsAtBoot() (disk.Stats, time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.bootStats, m.bootedAt
}
