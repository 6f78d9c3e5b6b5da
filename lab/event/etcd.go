package event

// KVEvent reports the changes of a committed entry when it is first applied, or a cluster's initial data. More than 256
// operations or 64 KiB are split across events.
//
//event:frequent
type KVEvent struct {
	// Set for the initial data.
	Kind     string `json:"what,omitempty" enum:"state"`
	Index    uint64 `json:"index,omitempty"`   // the index of the entry
	Term     uint64 `json:"term,omitempty"`    // its term
	Rev      int64  `json:"rev,omitempty"`     // the resulting revision
	ReplayTo uint64 `json:"commit,omitempty"`  // for `state`, the last entry of a log that is still to be replayed
	Total    int    `json:"entries,omitempty"` // if the operations are split, their total number
	Offset   uint64 `json:"first,omitempty"`   // how many of them were in earlier events
	// The changes.
	Ops []Op `json:"ops,omitempty" enum:"put delete"`
}

// Op is an operation on a key or a range of keys.
type Op struct {
	// The operation.
	Op      string `json:"op" enum:"put delete get compare"`
	Key     string `json:"key"`               // the key, or the first of a range
	Value   string `json:"value,omitempty"`   // the value, cut at 1 KiB, or the test of a comparison
	Bytes   int64  `json:"bytes,omitempty"`   // the length of a value that was cut
	Create  int64  `json:"create,omitempty"`  // the key's create revision
	Mod     int64  `json:"mod,omitempty"`     // its modification revision
	Version int64  `json:"version,omitempty"` // its version
	Lease   string `json:"lease,omitempty"`   // the ID of its lease, in hexadecimal
	End     string `json:"end,omitempty"`     // the end of a range
	Else    bool   `json:"else,omitempty"`    // it runs if the transaction's comparisons are false
}

// DBEvent reports that a member's database file has changed.
type DBEvent struct {
	Member    string `json:"member"`          // its name
	Bytes     int64  `json:"bytes,omitempty"` // the size of the file
	UsedBytes int64  `json:"used,omitempty"`  // how much of it is in use
	// The maintenance that has started or finished. `missing` means that the member starts and the file is gone, although its
	// disk was not wiped.
	Action     string `json:"what,omitempty" enum:"compacted defragmenting defragmented missing"`
	CompactRev int64  `json:"rev,omitempty"` // for `compacted`, the revision up to which the history is compacted
}

// LeaseEvent reports that a lease was granted or has ended. It is emitted once per cluster.
type LeaseEvent struct {
	// What happened.
	Action      string `json:"what" enum:"granted revoked expired"`
	LeaseID     string `json:"text"`              // its ID, in hexadecimal
	TTLSeconds  int64  `json:"seconds,omitempty"` // for `granted`, its TTL
	DeletedKeys int64  `json:"keys,omitempty"`    // the number of keys that were deleted with it
	Index       uint64 `json:"index,omitempty"`   // the index of the entry that ended it
	Rev         int64  `json:"rev,omitempty"`     // the revision after that entry
}

// WatchEvent reports that a member has created or canceled a watch, or sent events to it.
type WatchEvent struct {
	Member string `json:"member"` // the member that serves it
	// What happened.
	Action       string `json:"what" enum:"created event canceled"`
	Key          string `json:"key"`               // the key, or the first of a range
	End          string `json:"end,omitempty"`     // for `created`, the end of the range
	RequestedRev uint64 `json:"index,omitempty"`   // for `created`, the revision that the client asked for
	Rev          int64  `json:"rev,omitempty"`     // the revision from which it continues, or that of the events
	Events       int    `json:"entries,omitempty"` // for `event`, the number of events
	Reason       string `json:"why,omitempty"`     // for `canceled`, the reason
}

// AlarmEvent reports that an alarm was raised or disarmed. It is emitted once per cluster.
type AlarmEvent struct {
	// What happened.
	Action   string `json:"what" enum:"raised disarmed"`
	Alarm    string `json:"text"` // its name
	MemberID string `json:"peer"` // the ID of the member that it is about
}

// RequestEvent is a request from `etcdctl`, or from `curl` to the JSON gateway or `/health`.
//
//event:frequent
type RequestEvent struct {
	ID           uint64 `json:"id"`                     // identifies the request in its `reply`
	Client       string `json:"client,omitempty"`       // the client's machine
	Member       string `json:"member,omitempty"`       // the member that it is for
	Method       string `json:"method,omitempty"`       // the gRPC method
	Key          string `json:"key,omitempty"`          // the key, or the first of a range
	End          string `json:"end,omitempty"`          // the end of the range
	Value        string `json:"value,omitempty"`        // the value to write; for `MoveLeader`, the transferee's ID
	Rev          int64  `json:"rev,omitempty"`          // the revision that it asks for
	Ops          []Op   `json:"ops,omitempty"`          // a transaction's comparisons and operations
	Serializable bool   `json:"serializable,omitempty"` // the member responds without asking the leader
	Traits       string `json:"what,omitempty"`         // any of `client-cert`, `insecure` and `keys-only`, separated by spaces
}

// ReplyEvent is the outcome of a request.
//
//event:frequent
type ReplyEvent struct {
	ID           uint64 `json:"id"`                     // the request
	Client       string `json:"client,omitempty"`       // as in the request
	Member       string `json:"member,omitempty"`       // as in the request
	Method       string `json:"method,omitempty"`       // as in the request
	Serializable bool   `json:"serializable,omitempty"` // as in the request
	OK           bool   `json:"ok,omitempty"`           // it succeeded
	Rev          int64  `json:"rev,omitempty"`          // the revision in the response
	Succeeded    bool   `json:"granted,omitempty"`      // a transaction's comparisons were true
	Value        string `json:"value,omitempty"`        // the value that a read returned for its key
	// For each read that returned keys, the first of them in `key` and the last in `end`.
	Ops     []Op   `json:"ops,omitempty" enum:"get"`
	Error   string `json:"error,omitempty"`   // the error message
	Cause   string `json:"why,omitempty"`     // the [Cause] of the failure
	Unknown bool   `json:"unknown,omitempty"` // the request may have taken effect
	// Set if the client did not send the request because of its size.
	Unsent string `json:"what,omitempty" enum:"too-large"`
	Port   int    `json:"port,omitempty" encode:"no"` // after a failure, the port that the client used
	Count  int64  `json:"keys,omitempty" encode:"no"` // the number of keys that a read found
}

// FileEvent reports that something happened to a snapshot file.
type FileEvent struct {
	// What happened.
	Action string `json:"what,omitempty" enum:"saved verified restored copied moved removed"`
	Path   string `json:"path,omitempty"`   // the file, or the data directory that a restore created
	Source string `json:"from,omitempty"`   // for `restored`, the file
	Member string `json:"member,omitempty"` // the member that it was saved from or restored for
	Bytes  int64  `json:"bytes,omitempty"`  // its size
	Rev    int64  `json:"rev,omitempty"`    // its revision
	Keys   int64  `json:"keys,omitempty"`   // the number of its keys
	Hash   string `json:"hash,omitempty"`   // its hash, in hexadecimal
}

// ImportEvent reports that an imported snapshot has arrived.
type ImportEvent struct {
	// The result of its check. An `unchecked` file has no checksum, and an `altered` one has the wrong checksum.
	State          string `json:"state" enum:"verified unchecked altered unreadable"`
	Error          string `json:"error,omitempty"`   // why it is not verified
	Bytes          int64  `json:"bytes,omitempty"`   // its size
	Rev            int64  `json:"rev,omitempty"`     // its revision
	Keys           int64  `json:"keys,omitempty"`    // the number of its keys
	Revisions      int    `json:"entries,omitempty"` // the number of its stored revisions
	Users          int    `json:"n,omitempty"`       // the number of its users
	TooManyMembers int    `json:"of,omitempty"`      // the smallest number of members whose restore does not fit in memory, if any
	KeysOnlyCopy   string `json:"text,omitempty"`    // its copy without values, as gzip in base64, if that fits in 1 MiB
}

// DownloadEvent is one piece of a file from `lab download`.
type DownloadEvent struct {
	Path string `json:"path"` // the file
	// Set for a copy without values.
	Kind   string `json:"what,omitempty" enum:"keys-only"`
	Bytes  int64  `json:"bytes"`           // the size of the whole file
	Offset uint64 `json:"first,omitempty"` // where the piece starts
	Piece  string `json:"text"`            // the piece, in base64
}
