package controlplane

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab"
)

// virtualRouters are the running VRRP instances of a simulation. They read each other's state instead of exchanging
// advertisements, but only across working links.
type virtualRouters struct {
	mu  sync.Mutex
	all []*virtualRouter
}

// virtualRouter is one vrrp_instance. The state is guarded by virtualRouters.mu.
type virtualRouter struct {
	node    *Node
	config  *block
	scripts []*trackedScript
	log     func(string)
	state   string
}

// missedAdverts is how many intervals a backup waits for a master.
const missedAdverts = 3

func (r *virtualRouter) run(ctx context.Context) {
	routers := &r.node.rt.routers
	routers.mu.Lock()
	defer routers.mu.Unlock()
	routers.all = append(routers.all, r)
	for missed := 0; ctx.Err() == nil; missed++ {
		switch {
		case r.priority() == 0:
			missed = 0
			r.enter("FAULT")
		case slices.ContainsFunc(routers.all, r.yieldsTo):
			missed = 0
			r.enter("BACKUP")
		case missed < missedAdverts:
			r.enter("BACKUP")
		default:
			r.enter("MASTER")
		}
		routers.mu.Unlock()
		lab.Sleep(ctx, time.Duration(max(1, r.config.number("advert_int", 1)))*time.Second)
		routers.mu.Lock()
	}
	r.enter("STOP")
	routers.all = slices.DeleteFunc(routers.all, func(other *virtualRouter) bool { return other == r })
}

// priority includes the weights of the tracked scripts. It is 0 if a script without a weight is failing.
func (r *virtualRouter) priority() int {
	priority := r.config.number("priority", 100)
	for _, script := range r.scripts {
		switch weight, failing := script.config.number("weight", 0), script.failing.Load(); {
		case weight == 0 && failing:
			return 0
		case failing == (weight < 0):
			priority += weight
		}
	}
	return max(1, priority)
}

// yieldsTo reports whether other is a master that r can hear and must not replace.
func (r *virtualRouter) yieldsTo(other *virtualRouter) bool {
	const id = "virtual_router_id"
	reachable, _ := r.node.Host.Probe(other.node.Address(), 0)
	if other == r || other.state != "MASTER" || other.config.get(id).value != r.config.get(id).value || !reachable {
		return false
	}
	return other.priority() >= r.priority() || r.state != "MASTER" && r.config.get("nopreempt").name != ""
}

// enter changes the state. A master claims its addresses each time, because the previous one may still have held them.
func (r *virtualRouter) enter(state string) {
	for _, address := range r.config.get("virtual_ipaddress").children {
		ip, bits, _ := strings.Cut(address.name, "/")
		if prefix, err := netip.ParsePrefix(ip + "/" + cmp.Or(bits, "32")); err == nil && state == "MASTER" {
			r.node.AddAddress(prefix)
		} else if r.state == "MASTER" {
			r.node.RemoveAddress(ip)
		}
	}
	if state != r.state {
		r.state = state
		r.log(fmt.Sprintf("(%s) Entering %s STATE", r.config.value, state))
	}
}
