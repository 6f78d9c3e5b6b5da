package event

// RoleEvent reports that a member has a new Raft role.
type RoleEvent struct {
	Member string `json:"member"` // its name
	// The new role.
	Role string `json:"role" enum:"follower pre-candidate candidate leader" ts:"RoleName"`
	Term uint64 `json:"term,omitempty"` // its current term
}

// TermEvent reports that a member has persisted a new term.
type TermEvent struct {
	Member string `json:"member"`         // its name
	Term   uint64 `json:"term,omitempty"` // the new term
}

// VoteEvent reports that a member has persisted its vote.
type VoteEvent struct {
	Member    string `json:"member"`         // the voting member
	Term      uint64 `json:"term,omitempty"` // the term of the election
	Candidate string `json:"peer,omitempty"` // the member that it voted for
}

// LeaderEvent reports which member a member regards as the leader.
type LeaderEvent struct {
	Member string `json:"member"`         // the member whose view changed
	Leader string `json:"peer,omitempty"` // omitted if it knows of no leader
	Term   uint64 `json:"term,omitempty"` // its current term
}

// AppendEvent reports that log entries of one term were synced to disk.
//
//event:frequent
type AppendEvent struct {
	Member  string `json:"member"`            // whose log it is
	First   uint64 `json:"first,omitempty"`   // the index of the first entry
	Last    uint64 `json:"index,omitempty"`   // the index of the last entry
	Term    uint64 `json:"term,omitempty"`    // their term
	Entries int    `json:"entries,omitempty"` // their number
}

// TruncateEvent reports that uncommitted log entries were discarded.
type TruncateEvent struct {
	Member string `json:"member"`          // whose log it is
	First  uint64 `json:"first,omitempty"` // the index of the first entry
	Last   uint64 `json:"index,omitempty"` // the index of the last entry
}

// CompactEvent reports that the beginning of a Raft log was discarded.
type CompactEvent struct {
	Member string `json:"member"`          // whose log it is
	First  uint64 `json:"first,omitempty"` // the index at which the log now starts
}

// CommitEvent reports that a member's commit index has advanced.
//
//event:frequent
type CommitEvent struct {
	Member string `json:"member"`          // its name
	Index  uint64 `json:"index,omitempty"` // the new commit index
}

// ApplyEvent reports that a member has applied log entries.
//
//event:frequent
type ApplyEvent struct {
	Member string `json:"member"`          // its name
	Index  uint64 `json:"index,omitempty"` // the index of the last one
	Rev    int64  `json:"rev,omitempty"`   // its revision afterward
	Hash   string `json:"hash,omitempty"`  // its HashKV afterward, in hexadecimal
}

// SnapshotEvent reports that a member has a new Raft snapshot.
type SnapshotEvent struct {
	Member string `json:"member"` // its name
	// Where the snapshot came from.
	Action        string `json:"what,omitempty" enum:"taken installed restored"`
	Index         uint64 `json:"index,omitempty"` // the index of the last entry that it covers
	Term          uint64 `json:"term,omitempty"`  // the term of that entry
	Bytes         int64  `json:"bytes,omitempty"` // its size; the current lab omits it
	Rev           int64  `json:"rev,omitempty"`   // the member's revision
	ClusterSize   int    `json:"n,omitempty"`     // for `restored`, the number of members in the new cluster
	PeerURLs      string `json:"text,omitempty"`  // for `restored`, the member's comma-separated peer URLs
	DataDirNumber uint64 `json:"id,omitempty"`    // for `restored`, the number of the data directory
}
