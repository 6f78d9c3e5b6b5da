// Package etcd has no code. The packages below it are the etcd server and its clients.
//
//   - The commands are etcdctl, etcdutl and curl. They send the messages of api through client, and share tool.
//   - The server is member. Its state machine is mvcc, txn, lease and auth, and snapfile is its database file. raftnode
//     and raftnet add etcd's timers, batches, reads and peer streams to hashicorp/raft.
//   - etcdproc runs a member as a process on a machine. It creates the machine's member state when etcd first runs
//     there, and announces it with a member event. etcdconfig is the only parser of flags, environment variables and
//     --config-file.
//   - tunnel carries the connections of real clients.
//
// concurrency has the recipes for locks and elections. Tests that need a running cluster are in lab/cluster.
//
// May import: lab/machine, internal/backup/bolt, internal/recovery.
package etcd
