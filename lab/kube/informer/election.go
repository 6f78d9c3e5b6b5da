package informer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// This file lets one of several programs work: the one that holds a lease of the API
// and renews it. One that cannot renew it ends, since another may have it.

// ElectionTiming is the pace of an election.
type ElectionTiming struct {
	LeaseDuration time.Duration // others may take a lease that has not been renewed for this long
	RenewDeadline time.Duration // the leader gives up after failing to renew for this long
	RetryPeriod   time.Duration
}

// defaultTiming is that of kube-controller-manager and kube-scheduler.
var defaultTiming = ElectionTiming{15 * time.Second, 10 * time.Second, 2 * time.Second}

// Validate returns the error with which client-go rejects a timing.
func (t ElectionTiming) Validate() error {
	switch {
	case t.LeaseDuration <= t.RenewDeadline:
		return errors.New("leaseDuration must be greater than renewDeadline")
	case t.RenewDeadline <= t.RetryPeriod+t.RetryPeriod/5:
		return errors.New("renewDeadline must be greater than retryPeriod*JitterFactor")
	case t.RetryPeriod <= 0:
		return errors.New("retryPeriod must be greater than zero")
	}
	return nil
}

// electionPatience is the timeout of one request.
const electionPatience = 5 * time.Second

var leaseType = resource.Of("coordination.k8s.io", "leases")

// Candidate is a program that wants to work.
type Candidate struct {
	API  rest.Client
	Name string // of the lease, and of the program
	Host string
	Log  func(level, where, text string)

	// The remaining exported fields are optional. Their defaults are those of kube-controller-manager.
	Namespace string
	Identity  string // Host with a random suffix by default
	Server    string // the URL of API, for error messages
	Timing    ElectionTiming
	NoEvents  bool
	NewLeader func(identity string) // called whenever the candidate sees another holder, including itself

	lease object.Object // as it was last seen
	since time.Time     // of its last change, by our own clock
	first bool          // nobody has ever had it
}

// Hold waits until the program may work and does lead, whose context ends with the lease; first
// says that nobody has done so before. It returns when the lease is lost, or with ctx.
func (c *Candidate) Hold(ctx context.Context, lead func(ctx context.Context, first bool)) {
	if c.Identity == "" {
		c.Identity = c.Host + "_" + object.NewUID()
	}
	c.Namespace, c.Server = cmp.Or(c.Namespace, "kube-system"), cmp.Or(c.Server, "https://127.0.0.1:6443")
	c.Timing = cmp.Or(c.Timing, defaultTiming)
	c.Log("I", "leaderelection.go:258", fmt.Sprintf(`"Attempting to acquire leader lease..." lock="%s/%s"`, c.Namespace, c.Name))
	for !c.try(ctx) {
		lab.Sleep(ctx, c.Timing.RetryPeriod)
		if ctx.Err() != nil {
			return
		}
	}
	c.Log("I", "leaderelection.go:272", fmt.Sprintf(`"Successfully acquired lease" lock="%s/%s"`, c.Namespace, c.Name))
	working, stop := context.WithCancel(ctx)
	defer stop()
	go lead(working, c.first)
	if !c.first && !c.NoEvents {
		r := Recorder{API: c.API, Source: c.Name}
		r.Tell(ctx, c.lease, object.Happening{Reason: "LeaderElection", Message: c.Identity + " became leader"})
	}
	for renewed := time.Now(); ; {
		lab.Sleep(ctx, c.Timing.RetryPeriod)
		if ctx.Err() != nil {
			return
		}
		limited, cancel := context.WithDeadline(ctx, renewed.Add(c.Timing.RenewDeadline))
		if c.try(limited) {
			renewed = time.Now()
		}
		cancel()
		if time.Since(renewed) >= c.Timing.RenewDeadline {
			return
		}
	}
}

// Release gives the lease up if the program had it, so that the next one need not wait until
// it is over.
func (c *Candidate) Release() {
	if !c.mine() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), electionPatience)
	defer cancel()
	o, err := c.API.Get(ctx, leaseType, c.Namespace, c.Name)
	if err != nil {
		c.fails("leaderelection.go:318", "error retrieving resource lock", "Get", err)
		return
	}
	if c.lease = o; !c.mine() {
		return
	}
	o, now := o.Clone(), object.Micros(time.Now())
	o.Set("", "spec", "holderIdentity")
	o.Set(int64(1), "spec", "leaseDurationSeconds")
	o.Set(now, "spec", "acquireTime")
	o.Set(now, "spec", "renewTime")
	_, _ = c.API.Update(ctx, leaseType, o, "") // if it fails, the lease ends by itself
}

// try takes the lease or renews it, and tells whether the program has it now.
func (c *Candidate) try(ctx context.Context) bool {
	if c.mine() {
		if err := c.write(ctx, c.lease.Clone()); err == nil {
			return true
		} else if ctx.Err() == nil {
			c.fails("leaderelection.go:445", "Failed to update lease optimistically, falling back to slow path", "Put", err)
		}
	}
	limited, cancel := context.WithTimeout(ctx, electionPatience)
	defer cancel()
	now, err := c.API.Get(limited, leaseType, c.Namespace, c.Name)
	switch {
	case object.IsReason(err, "NotFound"):
		now = object.Object{"kind": leaseType.Kind, "apiVersion": leaseType.APIVersion(), "metadata": object.Map{"name": c.Name, "namespace": c.Namespace}, "spec": object.Map{}}
	case err != nil:
		c.fails("leaderelection.go:452", "Error retrieving lease lock", "Get", err)
		return false
	case c.lease == nil || c.lease.Version() != now.Version():
		c.observe(now)
	}
	if holder := now.Text("spec", "holderIdentity"); holder != "" && holder != c.Identity && time.Since(c.since) < c.Timing.LeaseDuration {
		return false
	}
	return c.write(ctx, now.Clone()) == nil
}

// observe records a new version of the lease.
func (c *Candidate) observe(lease object.Object) {
	holder := lease.Text("spec", "holderIdentity")
	if c.NewLeader != nil && holder != "" && holder != c.lease.Text("spec", "holderIdentity") {
		c.NewLeader(holder)
	}
	c.lease, c.since = lease, time.Now()
}

func (c *Candidate) mine() bool {
	return c.lease.Text("spec", "holderIdentity") == c.Identity
}

// write puts the program's name and the time into the lease.
func (c *Candidate) write(ctx context.Context, o object.Object) error {
	limited, cancel := context.WithTimeout(ctx, electionPatience)
	defer cancel()
	now := object.Micros(time.Now())
	if holder := o.Text("spec", "holderIdentity"); holder != c.Identity {
		if c.first = o.UID() != "" && o.At("spec", "acquireTime") == nil; o.UID() != "" && !c.first {
			o.Set(o.Int("spec", "leaseTransitions")+1, "spec", "leaseTransitions")
		}
		o.Set(now, "spec", "acquireTime")
	}
	o.Set(c.Identity, "spec", "holderIdentity")
	o.Set(int64(c.Timing.LeaseDuration/time.Second), "spec", "leaseDurationSeconds")
	o.Set(now, "spec", "renewTime")
	var err error
	if o.UID() == "" {
		o, err = c.API.Create(limited, leaseType, o)
	} else {
		o, err = c.API.Update(limited, leaseType, o, "")
	}
	if err == nil {
		c.observe(o)
	}
	return err
}

func (c *Candidate) fails(where, what, verb string, err error) {
	text := err.Error()
	if _, refused := err.(*object.Status); !refused {
		text = fmt.Sprintf("%s %q: %v", verb, c.Server+leaseType.Path(c.Namespace, c.Name)+"?timeout=5s", err)
	}
	c.Log("E", where, fmt.Sprintf("%q err=%q lock=%q", what, text, c.Namespace+"/"+c.Name))
}
