package event

// SendEvent reports that a message was sent.
//
//event:frequent
type SendEvent struct {
	ID   uint64 `json:"id"`   // identifies the message in later events
	From string `json:"from"` // the sender
	To   string `json:"to"`   // the recipient
	// The kind of message. Only the last two are between a client and a server. A forwarded write and `timeout-now` get no reply.
	Kind    string `json:"msg" enum:"pre-vote pre-vote-reply vote vote-reply append append-reply heartbeat heartbeat-reply snapshot snapshot-reply timeout-now timeout-now-reply forward forward-reply read-index read-index-reply probe probe-reply request reply" ts:"MessageKind"`
	Term    uint64 `json:"term,omitempty"`    // the term of a Raft message
	Index   uint64 `json:"index,omitempty"`   // the log index that it refers to
	LogTerm uint64 `json:"logTerm,omitempty"` // the term of that entry
	Entries int    `json:"entries,omitempty"` // the number of entries that it carries
	Commit  uint64 `json:"commit,omitempty"`  // the leader's commit index
	Granted bool   `json:"granted,omitempty"` // the reply grants a vote
	OK      bool   `json:"ok,omitempty"`      // the reply reports success; a refused vote also has it
	Bytes   int64  `json:"bytes,omitempty"`   // the size of the message
	Method  string `json:"method,omitempty"`  // the method of a call
	Key     string `json:"key,omitempty"`     // the key of a call
}

// DeliverEvent reports that a message has arrived.
//
//event:frequent
type DeliverEvent struct {
	ID uint64 `json:"id"` // the message
}

// DropEvent reports that a message was dropped.
//
//event:frequent
type DropEvent struct {
	ID uint64 `json:"id"` // the message
	// What dropped it. `hand` stands for `lab drop`.
	Reason string `json:"why,omitempty" enum:"cut loss firewall down reset hand"`
}

// ResendEvent reports that a dropped message was retransmitted.
//
//event:frequent
type ResendEvent struct {
	ID uint64 `json:"id"` // the message
}

// DelayEvent reports that a message in flight will arrive later.
type DelayEvent struct {
	ID          uint64 `json:"id"`                      // the message
	DelayMicros int64  `json:"latencyMicros,omitempty"` // how much later
}

// FaultEvent reports that a fault was injected or removed.
type FaultEvent struct {
	Verb    string   `json:"verb"`              // the subcommand of `lab`
	Members []string `json:"members,omitempty"` // the affected members
	Command string   `json:"text,omitempty"`    // the arguments of the equivalent `lab` command
}

// LinkEvent reports that one direction of a link has changed.
type LinkEvent struct {
	From string `json:"from"` // the sending machine
	To   string `json:"to"`   // the receiving machine
	// The new state.
	State         string `json:"state,omitempty" enum:"up cut"`
	LatencyMicros int64  `json:"latencyMicros,omitempty"` // the one-way latency
	JitterMicros  int64  `json:"jitterMicros,omitempty"`  // its random variation
	LossPermille  int64  `json:"lossPermille,omitempty"`  // how many of 1,000 messages are lost
}

// SiteEvent reports that a site was created, changed or removed.
type SiteEvent struct {
	Site     string   `json:"what"`              // its name
	Machines []string `json:"members,omitempty"` // its machines; omitted if it no longer exists
	// Its power.
	State string `json:"state,omitempty" enum:"on off"`
}

// RouteEvent describes the network between two sites, or within one. Distance alone causes no `link` event.
type RouteEvent struct {
	From            string `json:"from"`                    // one site
	To              string `json:"to"`                      // the other site, or the same one
	RoundTripMicros int64  `json:"latencyMicros,omitempty"` // the round-trip time
	// The route is cut if every link between the sites is.
	State string `json:"state,omitempty" enum:"up cut"`
}

// MeasureEvent is the result of `lab measure` for one site.
type MeasureEvent struct {
	Site string `json:"what,omitempty"` // omitted for the members that are in no site
	OK   bool   `json:"ok,omitempty"`   // the site can write
	// Set if none of its members is running.
	State         string `json:"state,omitempty" enum:"down"`
	Member        string `json:"member,omitempty"`        // the member that acknowledged the first write
	WaitMicros    int64  `json:"at,omitempty"`            // the microseconds until it did
	LatencyMicros int64  `json:"latencyMicros,omitempty"` // the latency of the writes after that
	Leader        string `json:"leader,omitempty"`        // the leader at the end
	Term          uint64 `json:"term,omitempty"`          // its term
}

// DiskEvent reports that the state of a member's disk has changed.
type DiskEvent struct {
	Member      string `json:"member"`                // whose disk it is
	FsyncMicros int64  `json:"fsyncMicros,omitempty"` // the duration of an fsync
	Full        bool   `json:"full,omitempty"`        // it has no space left
	Corrupt     bool   `json:"corrupt,omitempty"`     // the member's data is corrupt
	Wiped       bool   `json:"wiped,omitempty"`       // the member's data was just deleted
	// Set when a wiped member that is down gets a data directory again.
	Action string `json:"what,omitempty" enum:"refilled"`
}

// FirewallEvent reports that a port has a new firewall rule.
type FirewallEvent struct {
	Member string `json:"member"`         // whose port it is
	Port   int    `json:"port,omitempty"` // its number
	// The new rule.
	Rule string `json:"state,omitempty" enum:"accept drop"`
	// Set if the member can still dial its peers.
	Direction string `json:"what,omitempty" enum:"inbound"`
}

// TimeoutsEvent reports that a member has new Raft timeouts. They apply until its process exits.
type TimeoutsEvent struct {
	Member          string `json:"member"`                    // its name
	ElectionMicros  int64  `json:"timeoutMicros,omitempty"`   // the election timeout
	HeartbeatMicros int64  `json:"heartbeatMicros,omitempty"` // the heartbeat interval, if it has started with a custom one
}
