package event

// Changed is the kind of a change that a command made. It is the What of a change event. The comments name the Key.
type Changed string

// The kinds of change.
const (
	ChangedFile    Changed = "file"  // a path that was written, moved or removed
	ChangedOwner   Changed = "owner" // a path
	ChangedStart   Changed = "start" // a program or service
	ChangedStop    Changed = "stop"  // a program or service that was told to exit
	ChangedPause   Changed = "pause" // a program
	ChangedPower   Changed = "power" // the machine was switched off or rebooted
	ChangedClock   Changed = "clock"
	ChangedNetwork Changed = "network" // a new rule, route or fault of a link
	ChangedDisk    Changed = "disk"    // slow, busy, full, corrupt or bitrot
	ChangedUndone  Changed = "undone"  // a network rule that was removed, or "full" for a disk that has room again
	ChangedData    Changed = "data"    // deleted or moved, of a member's data directory
	ChangedRestore Changed = "restore" // the data directory that was created from a snapshot
	ChangedAdded   Changed = "added"   // to the member list
	ChangedRemoved Changed = "removed" // from the member list
	ChangedCompact Changed = "compact" // the revision; it has no member
)
