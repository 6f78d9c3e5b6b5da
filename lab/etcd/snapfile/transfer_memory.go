package snapfile

import (
	"fmt"
	"runtime/debug"

	"quorumlab/lab/recording"
)

// Hosts allow a run 1 GiB. The collector's soft limit keeps a run with a large file within that, but a live heap near
// the limit is collected without end, because the runtime caps the collector's share by a clock that is virtual here.
const (
	softMemoryBytes = 700 << 20
	maxLiveBytes    = 720 << 20
	garbageBytes    = 128 << 20 // that the soft limit must leave room for
)

// What a restored cluster keeps in memory, in bytes, besides the file. See docs/reference/measurements.md.
const (
	idleBytes = 16 << 20
	// All members share these.
	revisionBytes = 133
	keyBytes      = 93
	// Each member has its own of these.
	logBytes       = 10
	leaseBytes     = 450
	leasedKeyBytes = 80 // and the key itself
)

// liveBytes estimates the live heap of a cluster that was restored from a file.
func liveBytes(f *File, fileBytes, members int) int64 {
	shared := idleBytes + int64(fileBytes) + int64(f.Entries)*revisionBytes + f.StoredKeys*keyBytes
	own := int64(f.Entries)*logBytes + int64(len(f.Leases))*leaseBytes + f.LeasedKeys*leasedKeyBytes + f.LeasedKeyBytes
	return shared + int64(members)*own
}

// tooMany returns the smallest number of members whose restore does not fit in memory, or 0 if every cluster's does.
func tooMany(f *File, fileBytes int) int {
	for members := 1; members <= recording.MaxMembers; members++ {
		if liveBytes(f, fileBytes, members) > maxLiveBytes {
			return members
		}
	}
	return 0
}

// ReserveMemory makes room for the restore of a cluster from a file, or returns an error that says what to do instead.
func ReserveMemory(f *File, fileBytes, members int) error {
	members = min(members, recording.MaxMembers) // no more of them can be started
	live := liveBytes(f, fileBytes, members)
	if live <= maxLiveBytes {
		if live+garbageBytes > softMemoryBytes {
			debug.SetMemoryLimit(live + garbageBytes)
		}
		return nil
	}
	fewer := ""
	if n := tooMany(f, fileBytes) - 1; n > 0 {
		fewer = fmt.Sprintf("restore a cluster of at most %d, or ", n)
	}
	return fmt.Errorf("the restored members would need %d MiB, and the lab has %d MiB for them: %scompact and defragment "+
		"the original cluster and save a new snapshot", live>>20, maxLiveBytes>>20, fewer)
}
