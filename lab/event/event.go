// Package event declares what leaves the simulation, as one JSON object per line. Everything that a learner sees, a grader
// evaluates or a server verifies is derived from these events.
//
// Each type of event is declared once, as a struct such as [MemberEvent]. Code that emits an event fills in that struct and
// calls its Flat method. Code that reads events gets an [Event], whose fields are named after the JSON keys. Several types
// share a key, so look up its meaning in the type's declaration.
//
// # Declaring an event
//
// Add a struct whose name ends in Event to the file of its topic, and run `go generate ./lab/event`. That writes the [Type]
// constant, [Event], the encoder, the TypeScript types and the tables of docs/reference/events.md. The struct and each
// field need a comment, which is copied there. After adding a field, generate again, and set it wherever the struct is
// filled in. A field's tags are:
//
//	json:"key,omitempty"  The JSON key. Without omitempty, TypeScript declares the field as required.
//	enum:"a b c"          The possible values. For a list of [Op], the possible operations.
//	ts:"Name"             Exports those values as a named TypeScript type.
//	encode:"no"           Only observers inside the lab see the field.
//
// The directive //event:frequent gives a type its own encoder, which skips the keys of other types.
//
// Pages read the events of released labs, so a key must keep its name and its meaning. Go names can change.
//
// May import: nothing.
package event

//go:generate go run ./gen

import (
	"encoding/json"
	"fmt"
	"strings"
)

// Faults are the verbs of `lab` that change what a cluster lives on: a fault event has one, and
// conditions can ask for them.
var Faults = strings.Fields("kill stop start pause resume wipe partition cut heal latency loss drop delay power disk firewall timeouts clients site")

// AlertNames are the alerts of etcd's monitoring mixin. An alert event has one of them.
var AlertNames = []string{
	"etcdMembersDown", "etcdInsufficientMembers", "etcdNoLeader", "etcdHighNumberOfLeaderChanges",
	"etcdHighNumberOfFailedGRPCRequests", "etcdGRPCRequestsSlow", "etcdMemberCommunicationSlow",
	"etcdHighNumberOfFailedProposals", "etcdHighFsyncDurations", "etcdHighCommitDurations",
	"etcdDatabaseQuotaLowSpace", "etcdExcessiveDatabaseGrowth", "etcdDatabaseHighFragmentationRatio",
}

// Type names what happened. Each declared event has a constant.
type Type string

// Decode reads one event from one line of JSON.
func Decode(line []byte) (Event, error) {
	var e Event
	if err := json.Unmarshal(line, &e); err != nil {
		return e, fmt.Errorf("event: %w", err)
	}
	if e.Type == "" {
		return e, fmt.Errorf("event: no type in %.80q", line)
	}
	return e, nil
}
