package runner

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"quorumlab/lab/network/pki"
	"quorumlab/lab/recording"
)

const (
	raftTick = 100 * time.Millisecond
	// maturity exceeds etcdserver.HealthInterval. The lab's cluster accepts membership changes from the first prompt.
	maturity = 5500 * time.Millisecond
	// streamSetup lets all members connect. One that has joined may have reached only the leader.
	streamSetup = 500 * time.Millisecond
	// linkHeartbeat is how often rafthttp writes to an idle stream. That decides when the stream retransmits after a
	// partition, so scripts start at a random phase of it.
	linkHeartbeat = 5 * time.Second / 3
)

// cluster has the lab's names, addresses and flags, and therefore its member and cluster IDs.
type cluster struct {
	network     *network
	world       recording.World // as it was declared
	sites       *siteMap
	scheme      string
	credentials credentials.TransportCredentials // of the runner's own requests
	firstLeader *member

	mu       sync.Mutex
	byNumber [recording.MaxMembers + 1]*member
}

func bootCluster(network *network, world recording.World, awaitMaturity bool) (*cluster, error) {
	c := &cluster{network: network, world: world, scheme: "http", credentials: insecure.NewCredentials()}
	c.sites = newSiteMap(network, world)
	if world.TLS != nil {
		if err := c.useTLS(); err != nil {
			return nil, err
		}
	}
	for i := range c.world.Members {
		if err := c.provision(i + 1); err != nil {
			return nil, err
		}
	}
	// Members that start together tick together, and split their votes more often than separate machines do.
	for _, i := range rand.Perm(c.world.Members) {
		time.Sleep(rand.N(cmp.Or(time.Duration(world.HeartbeatMillis)*time.Millisecond, raftTick)))
		if err := c.members()[i].start(nil); err != nil {
			return nil, err
		}
	}
	mature := time.After(maturity + rand.N(linkHeartbeat))
	for _, m := range c.members() {
		if m.await(patience, memberState.up); !m.now().up() {
			return nil, fmt.Errorf("%s did not join. %s", m.name, m.now().failure)
		}
	}
	if !awaitMaturity {
		mature = time.After(streamSetup)
	}
	<-mature
	c.firstLeader = c.leader()
	if c.firstLeader == nil {
		return nil, errors.New("it lost its leader without a fault; the machine may be too busy")
	}
	return c, nil
}

// useTLS writes the lab's valid and invalid certificates to certs/.
func (c *cluster) useTLS() error {
	addresses, names := []string{"127.0.0.1"}, []string{"localhost"}
	for i := 1; i <= recording.MaxMembers; i++ {
		addresses, names = append(addresses, address(i).String()), append(names, fmt.Sprint("m", i))
	}
	files, err := pki.Make(time.Now(), addresses, names)
	err = cmp.Or(err, os.Mkdir("certs", 0o755))
	for _, f := range files {
		err = cmp.Or(err, os.WriteFile("certs/"+f.Name, f.Data, 0o600))
	}
	c.scheme = "https"
	return cmp.Or(err, c.useCertificate("certs/client"))
}

// useCertificate loads NAME.crt and NAME.key for the runner's own requests.
func (c *cluster) useCertificate(name string) error {
	client, err := tls.LoadX509KeyPair(name+".crt", name+".key")
	// `lab status` must also reach a member that a script gave an invalid certificate.
	c.credentials = credentials.NewTLS(&tls.Config{Certificates: []tls.Certificate{client}, InsecureSkipVerify: true})
	return err
}

// provision creates a member's host, unless it exists.
func (c *cluster) provision(number int) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byNumber[number] != nil {
		return nil
	}
	h, err := c.network.addHost(fmt.Sprint("m", number), address(number))
	if err != nil {
		return err
	}
	var founders []string
	for i := 1; i <= c.world.Members; i++ {
		founders = append(founders, fmt.Sprintf("m%d=%s", i, c.url(i, peerPort)))
	}
	client, peer := c.url(number, clientPort), c.url(number, peerPort)
	flags := map[string]string{
		"name": h.name, "data-dir": home + "/" + h.name + ".etcd", "initial-cluster": strings.Join(founders, ","),
		"listen-client-urls": client + "," + c.scheme + "://127.0.0.1:2379", "advertise-client-urls": client,
		"listen-peer-urls": peer, "initial-advertise-peer-urls": peer,
	}
	if c.scheme == "https" {
		for prefix, file := range map[string]string{"": "certs/server", "peer-": "certs/peer"} {
			flags[prefix+"cert-file"], flags[prefix+"key-file"] = file+".crt", file+".key"
			flags[prefix+"trusted-ca-file"], flags[prefix+"client-cert-auth"] = "certs/ca.crt", "true"
		}
	}
	for name, millis := range map[string]int{
		"heartbeat-interval": c.world.HeartbeatMillis, "election-timeout": c.world.ElectionMillis,
	} {
		if millis != 0 {
			flags[name] = fmt.Sprint(millis)
		}
	}
	fsync := cmp.Or(time.Duration(c.world.FsyncMicros)*time.Microsecond, defaultFsync)
	c.byNumber[number] = &member{host: h, disk: disk{healthy: fsync}, defaults: flags}
	return nil
}

func (c *cluster) url(number, port int) string {
	return fmt.Sprintf("%s://%s:%d", c.scheme, address(number), port)
}

func (c *cluster) endpoints() string {
	var urls []string
	for i := range c.world.Members {
		urls = append(urls, c.url(i+1, clientPort))
	}
	return strings.Join(urls, ",")
}

func (c *cluster) members() []*member {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.byNumber[:]), func(m *member) bool { return m == nil })
}

// leader returns the member that claims to lead in the highest term, or nil. It may have lost its quorum.
func (c *cluster) leader() (leader *member) {
	term := 0
	for _, m := range c.members() {
		if s := m.now(); s.up() && s.role == "leader" && s.term > term {
			leader, term = m, s.term
		}
	}
	return leader
}

// resolve returns the members that names, roles and comma-separated lists of them stand for, each once.
func (c *cluster) resolve(words ...string) (found []*member, err error) {
	leader := c.leader()
	for word := range strings.SplitSeq(strings.Join(words, ","), ",") {
		matches := slices.DeleteFunc(c.members(), func(m *member) bool {
			if word == "follower" || word == "followers" {
				return m == leader || !m.now().up()
			}
			return word != cmp.Or(m.hostname, m.name) && word != "all" && (word != "leader" || m != leader)
		})
		if len(matches) == 0 {
			return nil, fmt.Errorf("there is no %s right now; specify a member by name", word)
		}
		if word == "follower" {
			matches = matches[:1]
		}
		found = append(found, slices.DeleteFunc(matches, func(m *member) bool { return slices.Contains(found, m) })...)
	}
	return found, nil
}

func (c *cluster) connect(from *host, to *member) (*grpc.ClientConn, error) {
	return grpc.NewClient(fmt.Sprintf("passthrough:///%s:%d", to.address, clientPort),
		grpc.WithContextDialer(from.dial), grpc.WithTransportCredentials(c.credentials))
}

// ask calls a method of etcd's API from the member's own host, so that no network fault is in the way.
func (c *cluster) ask(ctx context.Context, m *member, method string, request, response any) error {
	conn, err := c.connect(m.host, m)
	if err != nil {
		return err
	}
	defer conn.Close()
	return conn.Invoke(ctx, "/etcdserverpb."+method, request, response)
}
