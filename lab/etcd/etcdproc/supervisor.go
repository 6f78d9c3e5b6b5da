package etcdproc

import (
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// supervisor is what runs etcd on the machines of a simulation: the lab itself, or each machine's operating system.
// [New] chooses one. The rest of the package starts and stops members alike under both.
type supervisor interface {
	// Machines returns the names of the machines that exist now, with or without etcd.
	Machines() []string
	// Presets returns the environment variables that a login on a host sets for etcdctl.
	Presets(host string) map[string]string
	// ConfigFiles returns where etcd's flags usually are, or nil if they come from the command that starts it.
	ConfigFiles(m *machine.Machine) []string

	// capacity is the highest number of a node that `lab start` can create.
	capacity() int
	// place gives a new node its machine, its network interface, its root and its terms.
	place(n *Node)
	// connect links a node that was created after the boot to the other sites.
	connect(n *Node)
	// makeCertificates creates the certificates that the initial members lack.
	makeCertificates()

	// startFounder starts an initial member at boot.
	startFounder(n *Node)
	// requestStart is `lab start`.
	requestStart(n *Node, flags map[string]string) error
	// configure sets the defaults of a service, and the fields that are the supervisor's.
	configure(s *service, p *etcdProcess) error
	// nextConfig returns the configuration with which p would start, or nil if that cannot be known.
	nextConfig(p *etcdProcess, nextStart func() (shell.ProgramStart, error)) (*etcdconfig.Config, error)
	// commandLine returns what ps shows.
	commandLine(s *service) string

	// clientURL and clientFiles are the endpoint and the certificates of the lab's own clients.
	clientURL(n *Node) string
	clientFiles() *secure.Files

	// setDiskFull fills a node's disk, or makes room on it.
	setDiskFull(n *Node, full bool) error
	// syncDisk reports whether files or commands have changed the state of a node's disk since the last call.
	syncDisk(n *Node) bool
}

// Terms are the parts of an explanation that depend on the supervisor.
type Terms struct {
	Prefix    string // makes the name of a machine that of its etcd process
	FilesHost string // where the learner works on the member's files
	FlagsNote string // says where flags that the learner did not give come from; it begins with a space
}
