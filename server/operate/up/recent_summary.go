package up

import (
	"fmt"
	"maps"
	"slices"

	"quorumlab/lab/event"
)

// The summary has a queue for each topic, so that a flood of one cannot push out another.
const (
	topicCluster = iota
	topicFailures
	topicTerminal
	topicLogs
	topicCount

	topicBytes = 1 << 20
)

var topics = map[event.Type]int{
	event.Fault: topicCluster, event.Member: topicCluster, event.Membership: topicCluster, event.Role: topicCluster,
	event.Leader: topicCluster, event.Port: topicCluster, event.Alarm: topicCluster, event.Alert: topicCluster,
	event.Why: topicCluster, event.Error: topicCluster,

	event.Reply: topicFailures,

	event.Prompt: topicTerminal, event.Command: topicTerminal, event.Echo: topicTerminal, event.Stdin: topicTerminal,
	event.Output: topicTerminal, event.Exit: topicTerminal, event.Clear: topicTerminal,

	event.Log: topicLogs, event.Lease: topicLogs,
}

// generations is how many terms of a member's log, and how many memberships, the state retains.
const generations = 64

// summary stands for the events that have left the window. Folding its entries in order gives the state that all of
// them gave (static/src/core/projection.ts), apart from old terminal output and what follows from messages.
type summary struct {
	state       map[string]entry // the last event about each part of the state
	keys        map[string]entry // the last put of each key
	logStart    map[string]uint64
	memberships int
	queues      [topicCount]queue
}

func newSummary() *summary {
	return &summary{state: map[string]entry{}, keys: map[string]entry{}, logStart: map[string]uint64{}}
}

func (s *summary) entries() []entry {
	all := slices.AppendSeq(slices.Collect(maps.Values(s.state)), maps.Values(s.keys))
	for _, q := range s.queues {
		all = append(all, q.entries...)
	}
	return all
}

func (s *summary) add(in entry) {
	kind := typeOf(in.line)
	if topic, ok := topics[kind]; ok {
		q := &s.queues[topic]
		for q.push(in); q.bytes > topicBytes; {
			q.pop()
		}
	}
	if kind == event.Send || kind == event.Deliver || kind == event.Output || kind == event.Download {
		return // not worth decoding
	}
	e := decode(in.line)
	switch {
	case kind == event.KV && e.What == "state":
		clear(s.keys)
		return
	case kind == event.KV && len(e.Ops) > 0:
		s.keys[e.Ops[0].Key] = in
		if e.Ops[0].Op == "delete" {
			delete(s.keys, e.Ops[0].Key)
		}
		return
	case kind == event.Membership:
		s.memberships++
	case kind == event.Compact:
		s.logStart[e.Member] = e.First
	case kind == event.Snapshot && e.What != "taken":
		s.logStart[e.Member] = e.Index + 1
	case kind == event.Disk && e.Wiped:
		delete(s.logStart, e.Member)
	}
	part, ok := s.partOf(e)
	if !ok {
		return
	}
	part = string(kind) + " " + part
	if kind == event.Append {
		before := decode(s.state[part].line)
		if before.Term == e.Term && before.First <= e.First && e.First <= before.Index+1 {
			in.line = extended(e, min(e.First, max(before.First, s.logStart[e.Member])))
		}
	}
	s.state[part] = in
}

// partOf names the part of the state that an event sets, among those of its type. Events whose effects differ need
// different names, and there must be a bounded number of them.
func (s *summary) partOf(e *event.Event) (string, bool) {
	switch e.Type {
	case event.World, event.Ready, event.Clusters, event.KV:
		return "", true
	case event.Role, event.Term, event.Vote, event.Leader, event.Truncate, event.Compact, event.Commit, event.Apply,
		event.Timeouts, event.Port, event.Scrape:
		return e.Member, true
	case event.Member:
		return fmt.Sprint(e.Member, e.State, e.Addresses != nil), true
	case event.Membership:
		return fmt.Sprint(s.memberships % generations), true
	case event.Append:
		return fmt.Sprint(e.Member, " ", e.Term%generations), true
	case event.Disk:
		return fmt.Sprint(e.Member, e.Wiped), true
	case event.Firewall:
		return fmt.Sprint(e.Member, " ", e.Port), true
	case event.Link, event.Route:
		return e.From + " " + e.To, true
	case event.Snapshot, event.DB, event.Site:
		return e.Member + " " + e.What, true
	case event.Alert:
		return e.What + " " + e.Member + " " + e.Peer + " " + e.Key, true
	case event.Prompt, event.Command, event.Exit, event.Read, event.Typing:
		return fmt.Sprint(e.Session), true
	}
	return "", false
}
