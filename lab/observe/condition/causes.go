package condition

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// causeWords follow the name of a failed request.
var causeWords = map[event.Cause]string{
	event.CauseAddress:      "went to an address or port on which no member serves clients",
	event.CauseRefused:      "failed, because the connection was refused",
	event.CausePeerPort:     "went to the peer port, 2380, instead of the client port, 2379",
	event.CauseTLS:          "failed in the TLS handshake",
	event.CauseNoAnswer:     "timed out while connecting",
	event.CauseTimeout:      "timed out",
	event.CauseNoLeader:     "failed, because the member had lost its leader",
	event.CauseDisconnected: "lost its connection",
	event.CauseDropped:      "was dropped by the leader",
	event.CauseNoSpace:      "was rejected because of the storage quota",
	event.CauseCorrupt:      "was rejected because of the CORRUPT alarm",
	event.CauseUnhealthy:    "found the member unhealthy",
	event.CauseCompacted:    "asked for a compacted revision",
	event.CauseFuture:       "asked for a future revision",
	event.CauseNoLease:      "named a lease that does not exist",
	event.CauseLearner:      "was rejected by a learner",
	event.CauseUnsafeChange: "was rejected to protect the quorum",
	event.CauseAuth:         "failed authentication or authorization",
	event.CauseRejected:     "was rejected as invalid",
	event.CauseCanceled:     "was canceled",
}

// causeNames lists the values of request.cause for the reference.
func causeNames() string {
	var quoted []string
	for cause := range causeWords {
		quoted = append(quoted, strconv.Quote(string(cause)))
	}
	slices.Sort(quoted)
	return strings.Join(quoted, ", ")
}

// causeOf refines the cause of a reply. A client cannot tell a member that is down from a mistyped endpoint, but the
// model knows where the members are.
func (m *Model) causeOf(reply *event.Event) event.Cause {
	cause, target := event.Cause(reply.Why), m.byName[reply.Member]
	unanswered := cause == event.CauseRefused || cause == event.CauseNoAnswer || cause == event.CauseCanceled
	switch {
	case unanswered && (target == nil || reply.Port != recording.ClientPort):
		return event.CauseAddress
	case cause == event.CauseRejected && reply.Unknown: // a server error whose message the client discarded
		return event.CauseTimeout
	}
	return cause
}

// misdirected reports whether the request failed because of its endpoint.
func (d *deed) misdirected() bool {
	return d.cause == event.CauseAddress || d.cause == event.CausePeerPort
}

// unserved reports whether the request failed because of the state of the cluster. A request that the user canceled
// counts, because pressing Ctrl-C is a fair response to one that hangs.
func (d *deed) unserved() bool {
	return d.failed() && !d.misdirected() && d.cause != event.CauseTLS && !d.cause.Rejected()
}
