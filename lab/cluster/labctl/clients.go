package labctl

import (
	"context"
	"errors"
	"strings"
	"time"
)

var clientsVerb = &verb{
	name: "clients",
	args: "wait|pause|resume|disconnect|hold …",
	does: "inject a fault between the cluster and the real clients of quorumlab up",
	more: `wait returns once a client has sent a request of any kind. It is not a fault.
pause stops their traffic in both directions, as if their processes were frozen.
disconnect resets their connections.
hold request PREFIX waits for the next write to a key with that prefix, and stops it before it is applied.
hold response PREFIX lets the write commit, and withholds its response. Both print the member's name.
Without PREFIX, hold takes the next read or write of any key.
resume ends a pause and releases what is held. A released write is applied even if its client has
given up, unless its member has stopped since.`,
	examples: []string{
		"lab kill $(lab clients hold response /orders/)",
		"lab clients pause; sleep 10; lab clients resume",
	},
	run: (*call).clients,
	offers: func(_ World, n int) []string {
		switch n {
		case 0:
			return []string{"pause", "resume", "disconnect", "hold", "wait"}
		case 1:
			return []string{"request", "response"}
		}
		return nil
	},
}

// RealClients are the connections of `quorumlab up`.
type RealClients interface {
	Hold(ctx context.Context, prefix string, response bool) (member string, err error)
	Pause() error
	Resume() error
	Disconnect() error
}

// traffic is what RealClients also implements if it counts its clients.
type traffic interface {
	Traffic() (connections, requests int, err error)
}

func (c *call) clients() error {
	world, ok := c.world.(interface{ RealClients() RealClients })
	if !ok {
		return errors.New("this cluster does not support real clients")
	}
	if err := c.counted(1, -1); err != nil {
		return err
	}
	clients := world.RealClients()
	if c.args[0] == "hold" {
		return c.hold(clients)
	}
	counter, counts := clients.(traffic)
	if c.args[0] == "wait" && counts {
		return c.awaitRequest(counter)
	}
	apply := map[string]func() error{
		"pause": clients.Pause, "resume": clients.Resume, "disconnect": clients.Disconnect,
	}[c.args[0]]
	if apply == nil {
		return usagef("unknown action %q%s", c.args[0], didYouMean(c.args[0], c.verb.offers(c.world, 0)))
	}
	if err := c.counted(1, 1); err != nil {
		return err
	}
	if c.args[0] == "disconnect" && counts && c.Strict() {
		if connections, _, err := counter.Traffic(); err == nil && connections == 0 {
			return errors.New("no client is connected")
		}
	}
	if err := apply(); err != nil {
		return err
	}
	c.fault(nil, c.args...)
	return nil
}

func (c *call) awaitRequest(counter traffic) error {
	if err := c.counted(1, 1); err != nil {
		return err
	}
	for {
		if _, requests, err := counter.Traffic(); err != nil || requests > 0 {
			return err
		}
		if err := c.Sleep(10 * time.Millisecond); err != nil {
			return err
		}
	}
}

func (c *call) hold(clients RealClients) error {
	if len(c.args) < 2 || len(c.args) > 3 || c.args[1] != "request" && c.args[1] != "response" {
		return usagef("expected hold request [PREFIX] or hold response [PREFIX]")
	}
	member, err := clients.Hold(c.Ctx, strings.Join(c.args[2:], ""), c.args[1] == "response")
	if err != nil {
		return err
	}
	c.printf("%s\n", member)
	c.fault([]string{member}, c.args...)
	return nil
}
