package machine

import (
	"cmp"
	"time"
)

// memoryKiB is the memory of every machine, as free reports it.
const memoryKiB = 4_016_152

// estimatedUsage is the notice of commands that print a usage.
const estimatedUsage = "these figures are typical values, plus etcd's load: the lab does not simulate CPU or memory usage"

// Loaded is a program whose work adds to its typical usage.
type Loaded interface {
	// Load returns the CPU time that its work has taken, and the bytes that its data occupies in memory.
	Load() (cpu time.Duration, bytes int64)
}

// footprint is the typical usage of a program that has no work.
type footprint struct {
	cpuPercent              float64
	virtualKiB, residentKiB int64
}

// footprints are estimates for a small, idle cluster, not measurements. etcd's virtual size includes its memory map.
var footprints = map[string]footprint{
	"init":                    {0.1, 22_500, 13_200},
	"sshd":                    {0, 12_000, 8_100},
	"cron":                    {0, 6_800, 2_700},
	"dd":                      {38, 6_700, 3_100},
	"containerd":              {0.7, 2_020_000, 58_000},
	"etcd":                    {1.2, 11_740_000, 32_000},
	"haproxy":                 {0.1, 96_000, 44_000},
	"keepalived":              {0.1, 28_000, 6_300},
	"kube-apiserver":          {4.1, 1_520_000, 262_000},
	"kube-controller-manager": {1.4, 1_310_000, 104_000},
	"kube-scheduler":          {0.6, 1_280_000, 54_000},
	"kube-vip":                {0.3, 1_270_000, 48_000},
	"kubelet":                 {1.8, 2_040_000, 88_000},
}

// scriptFootprint is that of a shell, and of any program without its own.
var scriptFootprint = footprint{0, 7_700, 3_600}

// usage estimates the footprint of a process of some age, and the CPU time that it has used.
func (p *Process) usage(age time.Duration) (footprint, time.Duration) {
	f := cmp.Or(footprints[p.Name], scriptFootprint)
	if loaded, ok := p.Program.(Loaded); ok && age > 0 {
		cpu, bytes := loaded.Load()
		f.cpuPercent += min(100, 100*cpu.Seconds()/age.Seconds())
		f.residentKiB += bytes >> 10
	}
	return f, time.Duration(float64(max(0, age)) * f.cpuPercent / 100)
}
