package disk

import (
	"strings"

	"github.com/hashicorp/raft"

	"quorumlab/lab"
)

// Content is what a data directory holds, but for the states in its snapshots, in a
// form that can be written to a file (tags are lab/etcd/api's).
type Content struct {
	ClusterID uint64       `pb:"1"`
	MemberID  uint64       `pb:"2"`
	Members   []MemberInfo `pb:"3"`
	History   string       `pb:"4"`
	Applied   uint64       `pb:"5"`
	Corrupt   bool         `pb:"6"`
	Stable    []Setting    `pb:"7"`
	Snapshot  *Meta        `pb:"8"` // the newest
	Log       []Record     `pb:"9"`
	Packed    uint64       `pb:"10"`
	Founding  uint64       `pb:"11"`
}

// Setting is an entry of raft's stable store.
type Setting struct {
	Key   string `pb:"1"`
	Value []byte `pb:"2"`
}

// Meta describes a snapshot.
type Meta struct {
	ID                 string `pb:"1"`
	Index              uint64 `pb:"2"`
	Term               uint64 `pb:"3"`
	Configuration      []byte `pb:"4"`
	ConfigurationIndex uint64 `pb:"5"`
}

// Record is an entry of the log.
type Record struct {
	Index uint64 `pb:"1"`
	Term  uint64 `pb:"2"`
	Type  uint32 `pb:"3"`
	Data  []byte `pb:"4"`
}

// Content gives what is synced.
func (d *Dir) Content() *Content {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := &Content{Applied: d.applied, Corrupt: d.corrupt, Packed: d.packed}
	if id := d.identity; id != nil {
		c.ClusterID, c.MemberID, c.Members, c.History = id.ClusterID, id.MemberID, id.Members, id.History
		c.Founding = id.Founding
	}
	for key, value := range d.stable {
		c.Stable = append(c.Stable, Setting{key, value})
	}
	lab.SortFunc(c.Stable, func(a, b Setting) int { return strings.Compare(a.Key, b.Key) })
	if n := len(d.snapshots); n > 0 {
		m := d.snapshots[n-1].Meta
		c.Snapshot = &Meta{m.ID, m.Index, m.Term, raft.EncodeConfiguration(m.Configuration), m.ConfigurationIndex}
	}
	for _, l := range d.log[:d.synced] {
		c.Log = append(c.Log, Record{l.Index, l.Term, uint32(l.Type), l.Data})
	}
	return c
}

// DirOf makes a data directory of its content and the state in its snapshot.
func DirOf(c *Content, state State) *Dir {
	d := NewDir()
	d.identity = &Identity{ClusterID: c.ClusterID, MemberID: c.MemberID, Members: c.Members, History: c.History, Founding: c.Founding}
	d.applied, d.corrupt, d.packed = c.Applied, c.Corrupt, c.Packed
	for _, s := range c.Stable {
		d.stable[s.Key] = s.Value
	}
	if m := c.Snapshot; m != nil {
		d.snapshots = []*Snapshot{{State: state, Meta: raft.SnapshotMeta{
			Version: raft.SnapshotVersionMax, ID: m.ID, Index: m.Index, Term: m.Term,
			Configuration: raft.DecodeConfiguration(m.Configuration), ConfigurationIndex: m.ConfigurationIndex,
		}}}
	}
	for _, r := range c.Log {
		d.log = append(d.log, &raft.Log{Index: r.Index, Term: r.Term, Type: raft.LogType(r.Type), Data: r.Data})
	}
	if len(d.log) > 0 {
		d.first = d.log[0].Index
	}
	d.synced = len(d.log)
	return d
}
