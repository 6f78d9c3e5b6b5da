package event

// WorldEvent is the first event of a run.
type WorldEvent struct {
	Members   []string          `json:"members"`        // the initial members
	Epoch     string            `json:"epoch"`          // the wall-clock time at boot
	Seed      uint64            `json:"seed,omitempty"` // the random seed
	Addresses map[string]string `json:"addresses"`      // IP addresses, by machine name
}

// ReadyEvent reports that startup has finished, including the exercise's `start` script.
type ReadyEvent struct {
	Leader string `json:"leader,omitempty"` // the leader, if there is one
}

// MemberEvent reports that a member's process has changed its state.
type MemberEvent struct {
	Member string `json:"member"` // its name
	// The new state.
	State         string            `json:"state" enum:"up down paused starting" ts:"MemberState"`
	Reason        string            `json:"why,omitempty"`       // the reason for the change
	MemberID      string            `json:"text,omitempty"`      // its member ID, in hexadecimal
	Flags         string            `json:"what,omitempty"`      // for `starting`, etcd's flags
	DataDir       string            `json:"path,omitempty"`      // its data directory, on a machine with an operating system
	DataDirNumber uint64            `json:"id,omitempty"`        // for `starting`, the number of its data directory, once it has been restored
	Addresses     map[string]string `json:"addresses,omitempty"` // its IP address by its name, in the first event of an added machine
}

// MembershipEvent reports that the member list has changed. It is emitted once per cluster.
type MembershipEvent struct {
	// The change.
	Action string `json:"what,omitempty" enum:"founded added removed updated promoted restored"`
	// Set after `--force-new-cluster`.
	Reason   string   `json:"why,omitempty" enum:"forced"`
	Voters   []string `json:"members,omitempty"`  // the machines of the voting members
	Learners []string `json:"learners,omitempty"` // the machines of the learners
	Index    uint64   `json:"index,omitempty"`    // the log index of the change
	Term     uint64   `json:"term,omitempty"`     // the term of that entry
}

// ClustersEvent reports that the grouping of the running members into clusters has changed.
type ClustersEvent struct {
	Clusters []string `json:"members,omitempty"` // the comma-separated members of each cluster; omitted if there is at most one
}

// MachineEvent reports that a machine with an operating system was powered on or off.
type MachineEvent struct {
	Machine string `json:"member"` // its name
	// Its power.
	State string `json:"state" enum:"on off"`
	// Its role.
	Role string `json:"what" enum:"control-plane etcd worker load-balancer server"`
	// Set if it will come back automatically.
	Reason    string            `json:"why,omitempty" enum:"reboot"`
	Addresses map[string]string `json:"addresses,omitempty"` // for `on`, its IP address by its name
}

// ProcessEvent reports that a container or daemon has started or exited.
type ProcessEvent struct {
	Machine string `json:"member"` // where it runs
	Program string `json:"what"`   // its name
	PID     uint64 `json:"id"`     // its process ID
	// The new state.
	State    string `json:"state" enum:"up down"`
	ExitCode int    `json:"code,omitempty"` // its exit status
}

// ObjectEvent reports that a Kubernetes node, Pod, workload or Lease has changed in etcd.
type ObjectEvent struct {
	// The resource.
	Resource string `json:"what" enum:"nodes pods deployments replicasets daemonsets statefulsets leases"`
	Name     string `json:"key"`              // its name, as `NAMESPACE/NAME` if it has a namespace
	Status   string `json:"state,omitempty"`  // the status of a node or Pod, the holder of a Lease, or `gone`
	Node     string `json:"member,omitempty"` // a Pod's node
	Ready    int    `json:"n,omitempty"`      // how many of a Pod's containers or a workload's Pods are ready
	Wanted   int    `json:"of,omitempty"`     // how many should be
	Restarts int    `json:"code,omitempty"`   // a Pod's restart count
}

// APIEvent reports that an API server has become able or unable to serve requests.
type APIEvent struct {
	Machine string `json:"member"` // where it runs
	// The new state.
	State string `json:"state" enum:"up down"`
}

// LogEvent is one line of etcd's log.
type LogEvent struct {
	Member string `json:"member,omitempty"` // the member that wrote it
	Level  string `json:"state,omitempty"`  // `debug`, `info`, `warn`, `error` or `fatal`
	Line   string `json:"text,omitempty"`   // the line, in JSON
}
