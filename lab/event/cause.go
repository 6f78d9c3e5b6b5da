package event

// Cause is why a request or a process failed. It is the Why of a reply event, so nobody has to read an error's text.
type Cause string

// The request was never sent. The reply's Port is the one that the client tried.
const (
	CauseAddress  Cause = "address"   // the endpoint is malformed, or its name does not resolve
	CauseRefused  Cause = "refused"   // nothing listens on the port
	CausePeerPort Cause = "peer-port" // the port is the one for peers
	CauseTLS      Cause = "tls"       // one side rejected the other, or only one side uses TLS
	CauseNoAnswer Cause = "no-answer" // packets are dropped, or the member does not serve clients yet
)

// The request reached a member, but the state of the cluster prevented it.
const (
	CauseTimeout      Cause = "timeout"
	CauseNoLeader     Cause = "no-leader" // or the leader changed
	CauseDisconnected Cause = "disconnected"
	CauseDropped      Cause = "dropped" // by a leader that is transferring its leadership
	CauseNoSpace      Cause = "no-space"
	CauseCorrupt      Cause = "corrupt"
	CauseUnhealthy    Cause = "unhealthy" // a health check over HTTP failed
)

// The member understood the request, and rejected it.
const (
	CauseCompacted    Cause = "compacted"
	CauseFuture       Cause = "future-revision"
	CauseNoLease      Cause = "no-lease"
	CauseLearner      Cause = "learner"
	CauseUnsafeChange Cause = "unsafe-change" // of the membership
	CauseAuth         Cause = "auth"
	CauseRejected     Cause = "rejected" // for any other reason
)

// CauseCanceled means that the client gave up the request itself, as after Ctrl-C.
const CauseCanceled Cause = "canceled"

// Unsent reports whether the request never reached etcd.
func (c Cause) Unsent() bool {
	return c == CauseAddress || c == CauseRefused || c == CausePeerPort || c == CauseTLS || c == CauseNoAnswer
}

// Rejected reports whether a member understood the request, and rejected it.
func (c Cause) Rejected() bool {
	return c == CauseCompacted || c == CauseFuture || c == CauseLearner || c == CauseUnsafeChange || c == CauseAuth ||
		c == CauseNoLease || c == CauseRejected
}
