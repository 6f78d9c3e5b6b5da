package etcdproc

import (
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/event"
	"quorumlab/lab/machine"
)

// snapshots are the snapshot files that were saved, wherever they are by now: who
// saves one and then moves it to where it was asked for has done what was asked.
type snapshots struct {
	mu      sync.Mutex
	saved   map[content]event.FileEvent // what was told of each when it was saved
	sizes   map[int]bool
	told    map[string]content // where one was saved since paths was made
	paths   map[string]content // where they are, but for those in a member's own directory
	changes uint64             // of the filesystem, when paths was made
}

// content tells files apart.
type content struct {
	bytes int
	sum   uint32
}

func contentOf(data []byte) content { return content{len(data), crc32.ChecksumIEEE(data)} }

// learn remembers what a snapshot file is like.
func (s *snapshots) learn(saved event.FileEvent, data []byte) {
	if len(data) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.saved == nil {
		s.saved, s.sizes, s.told = map[content]event.FileEvent{}, map[int]bool{}, map[string]content{}
	}
	one := contentOf(data)
	s.saved[one], s.sizes[one.bytes], s.told[saved.Path] = saved, true, one
	s.changes = 0 // the last look may have seen the file, but could not recognize it
}

// FollowSnapshots tells where snapshot files were copied or moved to, and which are gone.
func (rt *Runtime) FollowSnapshots() {
	for _, e := range rt.snapshots.look(rt) {
		rt.Emit(e.Flat())
	}
}

func (s *snapshots) look(rt *Runtime) []event.FileEvent {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.saved) == 0 {
		return nil
	}
	changes := rt.files.Changes()
	if changes == s.changes {
		return nil
	}
	s.changes = changes
	now := map[string]content{}
	for _, file := range rt.files.OfSize(s.sizes) {
		one := contentOf(file.Data)
		at := onItsMachine(file.Path)
		if _, known := s.saved[one]; known && (now[at] == content{} || s.paths[at] == one) {
			now[at] = one
		}
	}
	var told []event.FileEvent
	gone := map[content]bool{}
	for _, at := range slices.Sorted(maps.Keys(s.paths)) {
		if (now[at] == content{}) {
			gone[s.paths[at]] = true
			told = append(told, event.FileEvent{Action: "removed", Path: at})
		}
	}
	for _, at := range slices.Sorted(maps.Keys(now)) {
		one := now[at]
		if s.paths[at] == one || s.told[at] == one {
			continue
		}
		e := s.saved[one]
		e.Action, e.Path, e.Member = "copied", at, ""
		if gone[one] {
			e.Action = "moved"
		}
		told = append(told, e)
	}
	clear(s.told)
	s.paths = now
	return told
}

// SavedSnapshot returns the saved snapshot that is at a path on any machine, or nil.
func (rt *Runtime) SavedSnapshot(at string) []byte {
	s := &rt.snapshots
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, file := range rt.files.OfSize(s.sizes) {
		if onItsMachine(file.Path) == at && contentOf(file.Data) == s.paths[at] {
			return slices.Clone(file.Data)
		}
	}
	return nil
}

// onItsMachine is the path that a file of the world's filesystem has for whoever works
// on its machine.
func onItsMachine(whole string) string {
	rest, ok := strings.CutPrefix(whole, machine.Root+"/")
	if !ok {
		return whole
	}
	_, rest, _ = strings.Cut(rest, "/") // behind the machine's name
	return "/" + rest
}
