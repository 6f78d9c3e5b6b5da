package labctl

import (
	"fmt"
	"strings"
	"time"
)

var diskVerb = &verb{
	name: "disk",
	args: "MEMBER slow DURATION|full|ok|corrupt|bitrot KEY|mount",
	does: "make a member's disk slow, full or damaged, or repair it",
	more: `slow DURATION  set the fsync latency
full           fill the disk; the member exits on its next write
corrupt        corrupt the end of the log; the member detects this on its next start
bitrot KEY     flip one bit of the key's value in the database; only a hash check detects this
mount          make the data directory a mount point, which cannot be renamed or removed
ok             restore normal speed and free space (does not repair corruption)`,
	examples: []string{"lab disk leader slow 200ms", "lab disk m1 full", "lab disk m1 ok"},
	run:      (*call).disk,
	offers: func(w World, n int) []string {
		if n == 0 {
			return members(w, n)
		}
		return diskStates
	},
}

var diskStates = []string{"slow", "full", "corrupt", "bitrot", "mount", "ok"}

func (c *call) disk() error {
	if err := c.counted(2, 3); err != nil {
		return err
	}
	names, err := c.resolve(c.args[0])
	if err != nil {
		return err
	}
	if c.args[1] == "mount" && len(c.args) == 2 {
		return c.mountVolumes(names)
	}
	do, words, err := c.diskChange(c.args[1], c.args[2:])
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := do(name); err != nil {
			return err
		}
		c.printf("the disk of %s is %s\n", name, words)
	}
	if words == "full" && len(c.world.Computers()) > 0 {
		c.NoticeFullDisk()
	}
	c.fault(names, strings.Join(names, ","), words)
	return nil
}

// mountVolumes reports no fault, because a dedicated volume is a recommended setup.
func (c *call) mountVolumes(names []string) error {
	world, ok := c.world.(interface{ MountVolume(name string) error })
	if !ok {
		return usagef("this cluster has no volumes")
	}
	for _, name := range names {
		if err := world.MountVolume(name); err != nil {
			return err
		}
		c.printf("the data directory of %s is a mount point\n", name)
	}
	return nil
}

// diskChange says what a state means, and writes it in canonical words.
func (c *call) diskChange(state string, rest []string) (do func(string) error, words string, err error) {
	if state != "slow" && state != "bitrot" && len(rest) > 0 {
		return nil, "", usagef("unexpected %q", rest[0])
	}
	switch state {
	case "slow":
		if len(rest) == 0 {
			return nil, "", usagef("specify the fsync latency, such as slow 200ms")
		}
		d, err := duration(rest[0])
		if err == nil && (d == 0 || d > time.Minute) {
			err = usagef("the fsync latency must be greater than 0 and at most 1m")
		}
		return func(name string) error { return c.world.SetFsync(name, d) }, fmt.Sprintf("slow %v", d), err
	case "full":
		return func(name string) error { return c.world.SetFull(name, true) }, "full", nil
	case "corrupt":
		return c.world.Corrupt, "corrupt", nil
	case "bitrot":
		world, ok := c.world.(interface{ FlipBit(name, key string) error })
		if !ok || len(rest) == 0 {
			return nil, "", usagef("name the key to damage, such as bitrot /config/mode")
		}
		return func(name string) error { return world.FlipBit(name, rest[0]) }, "damaged at the key " + rest[0], nil
	case "ok":
		return c.diskOK, "ok", nil
	}
	return nil, "", usagef("expected slow, full, corrupt, bitrot, mount or ok, not %q%s", state, didYouMean(state, diskStates))
}

func (c *call) diskOK(name string) error {
	if err := c.world.SetFsync(name, 0); err != nil {
		return err
	}
	return c.world.SetFull(name, false)
}
