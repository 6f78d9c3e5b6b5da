//go:build unsafeleases

package member

import "time"

const leaseCheck = false

// promotedExtra makes a new leader take leases to have begun long before its own election.
func promotedExtra(time.Duration) time.Duration { return -10 * ElectionTimeout }
