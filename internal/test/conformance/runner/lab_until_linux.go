package runner

import (
	"context"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

const pollInterval = 10 * time.Millisecond

func (c *call) wait() error {
	if err := c.parse(1, 1); err != nil {
		return err
	}
	d, err := duration(c.args[0])
	time.Sleep(d)
	return err
}

// clause is the supported part of lab/observe/condition. A condition joins clauses with "and".
var clause = regexp.MustCompile(
	`^(not )?(?:(leaders?)|leader ([=!]=) (m\d|first\.leader)|up\((m\d)\)|"(\w+)" in alarms)$`)

func (c *call) until() error {
	timeout := c.flags.String("timeout", "60s", "")
	if err := c.parse(1, math.MaxInt); err != nil {
		return err
	}
	limit, err := duration(*timeout)
	if err != nil {
		return err
	}
	condition := strings.Join(c.args, " ")
	clauses := strings.Split(condition, " and ")
	for _, text := range clauses {
		// A leader's loss of its quorum cannot be observed from outside at the instant that the lab reports it.
		if !clause.MatchString(text) || text == "not leader" {
			return fmt.Errorf("%w: the clause %q", errUnsupported, text)
		}
	}
	begin := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(pollInterval) {
		leader := c.leader()
		if slices.ContainsFunc(clauses, func(text string) bool { return !c.holds(ctx, text, leader) }) {
			continue
		}
		seen := condition
		if needsQuorum.MatchString(condition) {
			if leader == nil || !c.askLeader(ctx, leader, "KV/Range", &pb.RangeRequest{Key: []byte{0}}, &pb.RangeResponse{}) {
				continue
			}
			seen = leader.name + " leads"
		}
		c.printf("after %v: %s\n", time.Since(begin).Round(time.Millisecond), seen)
		return nil
	}
	return fmt.Errorf("not within %v: %s", limit, condition)
}

// needsQuorum matches the conditions that a linearizable read confirms, because an isolated leader still claims to lead.
var needsQuorum = regexp.MustCompile(`\bleader\b`)

func (c *call) holds(ctx context.Context, text string, leader *member) bool {
	match := clause.FindStringSubmatch(text)
	negated, operator, other, up, alarm := match[1] != "", match[3], match[4], match[5], match[6]
	value := leader != nil
	switch {
	case operator != "":
		value = value && (leader.name == other || other == "first.leader" && leader == c.firstLeader) == (operator == "==")
	case up != "":
		value = slices.ContainsFunc(c.members(), func(m *member) bool { return m.name == up && m.now().up() })
	case alarm != "":
		time.Sleep(raftTick) // each request adds an entry to the log
		var raised pb.AlarmResponse
		value = value && c.askLeader(ctx, leader, "Maintenance/Alarm", &pb.AlarmRequest{}, &raised) &&
			slices.ContainsFunc(raised.Alarms, func(a *pb.AlarmMember) bool { return a.Alarm.String() == alarm })
	}
	return value != negated
}

// askLeader reports whether a request succeeded. It gives up as soon as the member no longer leads.
func (c *call) askLeader(ctx context.Context, leader *member, method string, request, response any) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		for ctx.Err() == nil && c.leader() == leader {
			time.Sleep(pollInterval)
		}
		cancel()
	}()
	err := c.ask(ctx, leader, method, request, response)
	// etcd checks permissions only after a quorum has confirmed the read.
	return err == nil || strings.Contains(err.Error(), "user name is empty")
}
