package etcdproc

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/secure"
	"quorumlab/lab/recording"
)

// labSupervisor runs members on machines that have no operating system. They share the workstation's files, `lab start`
// gives them their flags, and nothing restarts one that exits.
type labSupervisor struct{ rt *Runtime }

func (l labSupervisor) Machines() []string { return l.rt.Names() }

// Presets names a member's own endpoint on its machine, and those of all initial members elsewhere.
func (l labSupervisor) Presets(host string) map[string]string {
	if n := l.rt.Node(host); n != nil {
		scheme, _, _ := strings.Cut(n.ClientURL(), "://")
		return map[string]string{"ETCDCTL_ENDPOINTS": scheme + "://127.0.0.1:2379"}
	}
	return map[string]string{"ETCDCTL_ENDPOINTS": strings.Join(ClientURLs(l.rt.Founders()), ",")}
}

func (labSupervisor) ConfigFiles(*machine.Machine) []string { return nil }

func (labSupervisor) capacity() int { return recording.MaxMembers }

func (l labSupervisor) place(n *Node) {
	n.Machine = l.rt.Fleet.Attach(n.name, n.ip)
	n.host = n.Machine.Host
	n.Terms.FilesHost = recording.Workstation
	n.Terms.FlagsNote = " `lab start` keeps those flags of the last successful start that you do not give again."
}

func (l labSupervisor) connect(n *Node) { l.rt.Fleet.Sites.Connect(n.name) }

// certs is the folder of certificates, in the learner's home: a world has one
// filesystem, so a file that is replaced there is replaced for every member.
const certs = "certs"

// makeCertificates fills the folder in a world that speaks TLS.
func (l labSupervisor) makeCertificates() {
	if !l.rt.config.Secure() {
		return
	}
	addresses, names := []string{"127.0.0.1"}, []string{"localhost"}
	for i := 1; i <= recording.MaxMembers; i++ {
		m := l.rt.config.Machine(i)
		if ip := m.IP(); ip != addresses[0] {
			addresses = append(addresses, ip)
		}
		names = append(names, m.Name)
	}
	files, err := pki.Make(time.Now(), addresses, names)
	if err != nil {
		panic(fmt.Sprintf("cannot generate the cluster certificates: %v", err))
	}
	folder := path.Join(Home, certs)
	if err := l.rt.files.MkdirAll(folder, 0o755); err != nil {
		panic(err)
	}
	for _, f := range files {
		if err := l.rt.files.WriteFile(path.Join(folder, f.Name), f.Data, 0o600); err != nil {
			panic(err)
		}
	}
}

func (l labSupervisor) startFounder(n *Node) {
	config := etcdconfig.Default()
	if len(n.flags) > 0 || l.rt.Version() != etcdversion.Default { // parsing adds 200 kB per member to a startup image
		config, _ = etcdconfig.New(l.rt.Version(), n.flags) // the world's timeouts have been checked
	}
	if err := l.rt.start(n, config); err != nil {
		panic(fmt.Sprintf("a fresh member does not start: %v", err))
	}
}

// joinAfter is how long a process works on its data directory before it asks
// who belongs to the cluster it joins (seen in a log of etcd 3.6.16: 23 ms).
// Whoever it asks has heard by then of a member that was added right before.
const joinAfter = 25 * time.Millisecond

func (l labSupervisor) requestStart(n *Node, flags map[string]string) error {
	if flags["initial-cluster-state"] == "existing" {
		time.Sleep(joinAfter)
	}
	if state := l.rt.State(n); state.Stopping && state.Process != nil {
		return fmt.Errorf("%s is still stopping; start it when it is down", n.name)
	}
	if l.rt.Process(n) != nil {
		return fmt.Errorf("%s is already running", n.name)
	}
	merged := map[string]string{}
	l.rt.mu.Lock()
	maps.Copy(merged, n.flags)
	l.rt.mu.Unlock()
	maps.Copy(merged, flags)
	config, err := etcdconfig.New(l.rt.Version(), merged)
	if err != nil {
		return l.rt.failed(n, event.CauseConfig.Wrap(err))
	}
	return l.rt.start(n, config)
}

// configure supplies what a unit file would.
func (l labSupervisor) configure(s *service, _ *etcdProcess) error {
	n := s.node
	s.locate = shell.ProgramStart{Dir: Home, Place: path.Clean}.Path
	s.read = l.rt.readAt(Home)
	s.peerPort, s.clientPort = peerPort, clientPort // `lab firewall` and the preset endpoints know no others
	s.awaitsCorruptCheck = s.InitialCorruptCheck
	s.orDefault("name", &s.Name, n.name)
	s.orDefault("data-dir", &s.DataDir, path.Join(Home, n.name+".etcd"))
	listen := n.urls.Client
	if !strings.HasPrefix(n.ip, "127.") { // a terminal on the member presets this endpoint
		listen += "," + strings.Replace(listen, n.ip, "127.0.0.1", 1)
	}
	s.orDefault("listen-client-urls", &s.ListenClientURLs, listen)
	s.orDefault("advertise-client-urls", &s.AdvertiseClientURLs, n.urls.Client)
	s.orDefault("listen-peer-urls", &s.ListenPeerURLs, n.urls.Peer)
	s.orDefault("initial-advertise-peer-urls", &s.AdvertisePeerURLs, n.urls.Peer)
	s.orDefault("initial-cluster", &s.InitialCluster, l.rt.foundingText())
	s.orDefault("initial-cluster-token", &s.InitialClusterToken, l.rt.config.Token)
	if l.rt.config.Secure() {
		shown := cmp.Or(l.rt.config.TLS, &recording.TLS{})
		s.useLabCertificate(&s.Client, "", cmp.Or(shown.Server, "server"))
		s.useLabCertificate(&s.Peer, "peer-", cmp.Or(shown.Peer, "peer"))
	}
	return nil
}

// useLabCertificate completes the settings of a port with a certificate from the certs directory. Flags that
// are set keep their value, even an empty one, so that the check of certificates can be turned off.
func (s *service) useLabCertificate(port *etcdconfig.TLS, flagPrefix, name string) {
	if port.CertFile == "" && port.KeyFile == "" && !port.Auto {
		port.CertFile, port.KeyFile = path.Join(certs, name+".crt"), path.Join(certs, name+".key")
	}
	if _, given := s.Given[flagPrefix+"trusted-ca-file"]; !given {
		port.TrustedCAFile = path.Join(certs, "ca.crt")
		port.ClientCertAuth = port.ClientCertAuth || !s.IsSet(flagPrefix+"client-cert-auth")
	}
}

func (l labSupervisor) nextConfig(p *etcdProcess, _ func() (shell.ProgramStart, error)) (*etcdconfig.Config, error) {
	l.rt.mu.Lock()
	defer l.rt.mu.Unlock()
	return etcdconfig.New(l.rt.Version(), maps.Clone(p.node.flags))
}

// commandLine spells out the lab's defaults.
func (labSupervisor) commandLine(s *service) string {
	all := map[string]string{
		"name": s.Name, "data-dir": s.DataDir, "initial-cluster": s.InitialCluster,
		"listen-client-urls": s.ListenClientURLs, "advertise-client-urls": s.AdvertiseClientURLs,
		"listen-peer-urls": s.ListenPeerURLs, "initial-advertise-peer-urls": s.AdvertisePeerURLs,
	}
	for prefix, port := range map[string]etcdconfig.TLS{"": s.Client, "peer-": s.Peer} {
		if port.CertFile != "" {
			all[prefix+"cert-file"], all[prefix+"key-file"] = port.CertFile, port.KeyFile
			all[prefix+"trusted-ca-file"] = port.TrustedCAFile
			all[prefix+"client-cert-auth"] = strconv.FormatBool(port.ClientCertAuth)
		}
	}
	maps.Copy(all, s.Given)
	return "etcd " + etcdconfig.Format(all)
}

func (labSupervisor) clientURL(n *Node) string { return n.urls.Client }

func (l labSupervisor) clientFiles() *secure.Files {
	return &secure.Files{Cert: "certs/client.crt", Key: "certs/client.key", TrustedCA: "certs/ca.crt", Read: l.rt.readAt(Home)}
}

func (labSupervisor) setDiskFull(n *Node, full bool) error {
	n.Machine.Disk.SetFull(full)
	return nil
}

func (labSupervisor) syncDisk(*Node) bool { return false } // the files are on the workstation's disk
