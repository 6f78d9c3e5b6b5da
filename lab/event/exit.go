package event

import "errors"

// The causes of an etcd process's exit, in addition to CauseAddress, CauseNoSpace and CauseCorrupt.
const (
	CauseUnknownFlag  Cause = "unknown-flag" // or one whose value cannot be parsed
	CauseConfig       Cause = "config"
	CausePermissions  Cause = "permissions"
	CauseVersion      Cause = "version"
	CauseLogLost      Cause = "log-lost" // it lacks entries that it had acknowledged
	CauseNoWAL        Cause = "no-wal"
	CauseDamagedWAL   Cause = "damaged-wal"
	CauseDamagedDB    Cause = "damaged-db"   // or one that is missing, or older than its Raft snapshot
	CauseBootstrapped Cause = "bootstrapped" // it has no data, but the cluster knows that it has started before
	CauseNotListed    Cause = "not-listed"   // its --initial-cluster differs from the member list
	CauseNoPeers      Cause = "no-peers"     // it has no data, and reaches no member to join
)

type causedError struct {
	error
	cause Cause
}

func (e causedError) Unwrap() error { return e.error }

// Wrap attaches the cause to an error without changing its text. It returns nil for nil.
func (c Cause) Wrap(err error) error {
	if err == nil {
		return nil
	}
	return causedError{err, c}
}

// CauseOf returns the cause that [Cause.Wrap] attached to an error, or "".
func CauseOf(err error) Cause {
	caused, _ := errors.AsType[causedError](err)
	return caused.cause
}
