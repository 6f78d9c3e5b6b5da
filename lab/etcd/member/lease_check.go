//go:build !unsafeleases

package member

import "time"

// leaseCheck is whether a leader that was held up makes sure of its quorum before it renews or revokes a lease. Without
// it and promotedExtra (-tags unsafeleases) leases end too soon: the proof that `quorumlab prove` would notice.
const leaseCheck = true

// promotedExtra is what a new leader gives leases on top of their whole time.
func promotedExtra(electionTimeout time.Duration) time.Duration { return electionTimeout }
