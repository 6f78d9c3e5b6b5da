package kubelet

import (
	"crypto/sha256"
	"encoding/hex"
	"sync"
	"time"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine/shell"
)

// logKept is how many lines of a container can be read.
const logKept = 500

// container is one run of a container.
type container struct {
	*manifest.Container
	ID      string
	Attempt int
	Created time.Time
	pod     *pod
	sandbox *podSandbox
	program shell.Program
	leaving bool // its pod wants another image, or the lab restarts it; guarded by the kubelet

	mu    sync.Mutex
	lines []line
	past  int // lines that were dropped
	done  time.Time
	exit  int
	ill   bool // its last probe failed
	end   chan struct{}

	refused string // why, if it found nothing listening
}

type line struct {
	when time.Time
	text string
}

// id makes the 64 digits that name a container or an image.
func id(of string) string {
	sum := sha256.Sum256([]byte(of))
	return hex.EncodeToString(sum[:])
}

func (c *container) print(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.lines) == logKept {
		copy(c.lines, c.lines[1:])
		c.lines = c.lines[:logKept-1]
		c.past++
	}
	c.lines = append(c.lines, line{time.Now(), text})
}

// from gives the lines since the n-th, and how many there have been.
func (c *container) from(n int) ([]line, int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := c.past + len(c.lines)
	return append([]line(nil), c.lines[min(max(n-c.past, 0), len(c.lines)):]...), all
}

func (c *container) ended(exit int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.done, c.exit = time.Now(), exit
	close(c.gone())
}

// gone is closed when the container has ended; mu is held.
func (c *container) gone() chan struct{} {
	if c.end == nil {
		c.end = make(chan struct{})
	}
	return c.end
}

func (c *container) running() bool { return c.finished().IsZero() }

// finished is when it ended; zero while it runs.
func (c *container) finished() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.done
}

// wait lets time pass, and tells whether the container still runs.
func (c *container) wait(d time.Duration) bool {
	c.mu.Lock()
	gone := c.gone()
	c.mu.Unlock()
	select {
	case <-gone:
		return false
	case <-time.After(d):
		return true
	}
}

// code is what it ended with.
func (c *container) code() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.exit
}

// fails notes what came of a probe, and tells whether that is new.
func (c *container) fails(ill bool, refusal string) (changed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	changed, c.ill, c.refused = c.ill != ill, ill, refusal
	return changed
}

// refusal describes the last probe if it found nothing listening, and is "" otherwise.
func (c *container) refusal() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.refused
}

// ready tells whether it runs and its probes do not fail.
func (c *container) ready() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.done.IsZero() && !c.ill
}

// stop asks the program to end, and ends it if it has not after the grace period.
func (c *container) stop(grace time.Duration) {
	c.program.Stop()
	go func() {
		if c.wait(grace) {
			c.program.Kill()
		}
	}()
}

// RestartContainer stops the container that runs a program. It starts again without waiting for its back-off.
func (k *Kubelet) RestartContainer(running shell.Program) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		for _, c := range p.containers {
			if c.program == running {
				c.leaving = true
				c.stop(p.grace)
			}
		}
	}
}

// last is the newest run of a container of a pod, or nil.
func (p *pod) last(name string) (last *container) {
	for _, c := range p.containers {
		if c.Name == name {
			last = c
		}
	}
	return last
}
