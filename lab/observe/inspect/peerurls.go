package inspect

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine/shell"
)

// expectPeerURLs is `expect_peer_urls`. It fails the check if a running member does not listen on the scheme and port of
// its peer URL. Such a member looks healthy, because it dials its peers, but none of them can dial it.
//
// The audit has replaced it. It remains for the exercises that workshops have stored, whose checks call it.
func (r *run) expectPeerURLs(*shell.Process) int {
	problem := peerURLProblem(r.cluster.Members())
	r.watch(func() bool { return peerURLProblem(r.cluster.Members()) != problem })
	if problem == "" {
		return 0
	}
	return r.finish(errors.New(problem))
}

// peerURLProblem describes the first member that its peers cannot dial, or returns "".
func peerURLProblem(members []Member) string {
	for _, m := range members {
		if !m.Running || len(m.Members()) == 1 { // no peer dials it, and a restore without flags leaves http://localhost:2380
			continue
		}
		listening := m.Inspect().PeerURLs()
		isServed := func(url string) bool {
			return slices.ContainsFunc(listening, func(listen string) bool { return sameSchemeAndPort(url, listen) })
		}
		for _, listed := range m.Members() {
			if listed.ID == m.ID() && !slices.ContainsFunc(listed.PeerURLs, isServed) {
				return fmt.Sprintf("The peer URL of %s is %s, but it listens for peers on %s",
					m.Name, strings.Join(listed.PeerURLs, ","), strings.Join(listening, ","))
			}
		}
	}
	return ""
}

func sameSchemeAndPort(a, b string) bool {
	_, portA := member.BindAddress(a)
	_, portB := member.BindAddress(b)
	return portA == portB && strings.HasPrefix(a, "https:") == strings.HasPrefix(b, "https:")
}
