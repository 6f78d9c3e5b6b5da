package realetcd

import (
	"slices"
	"strings"
)

// knownToDiffer lists the scripts on which the lab, or a lesson's expected output, is still wrong. It only shrinks.
const knownToDiffer = `
lessons/consistency
lessons/elections
lessons/failure-scenarios
lessons/leader-and-followers
lessons/ports
lessons/slow-disks
lessons/space
scenarios/add-right-after-partition
scenarios/firewall-inbound-follower
scenarios/firewall-leader
scenarios/follower-cannot-dial-leader
scenarios/forced-start-of-learner
scenarios/kill-leader-http-read
scenarios/kill-leader-put
scenarios/late-write-overwrites
scenarios/learner-keeps-dead-leader
scenarios/lock-after-kill-leader
scenarios/member-update-keeps-streams
scenarios/move-leader-to-dead
scenarios/one-way-from-follower
scenarios/pause-leader-read
scenarios/promote-dead-learner
scenarios/remove-leader-put
scenarios/repeated-failovers
scenarios/restore-old-member
scenarios/stalled-leader-lease
scenarios/stalled-leader-put
scenarios/transfer-drops-writes
scenarios/votes-ignored
scenarios/write-after-leader-dies
`

// KnownToDiffer reports whether tests skip the comparison of a script with its record.
func KnownToDiffer(name string) bool { return slices.Contains(strings.Fields(knownToDiffer), name) }
