package condition

import (
	"cmp"
	"path"
	"slices"

	"quorumlab/lab/event"
)

// home is where the learner's relative paths begin.
const home = "/home/learner"

// files are the snapshots the learner made.
type files struct {
	byPath   map[string]*snapshot
	byHash   map[string]*snapshot // also of files that are gone
	restores int64

	// These outlive the files, so that a rule can tell that it is too late for any snapshot. 0 means not yet.
	firstSavedMicros, firstVerifiedMicros int64
}

// snapshot is a file that `etcdctl snapshot save` wrote, or a copy of one.
type snapshot struct {
	path           string
	hash           string
	rev            int64
	keys           int64
	bytes          int64
	atMicros       int64
	verifiedMicros int64 // when etcdutl snapshot status first read it whole; 0 if it has not
	restoredMicros int64 // when etcdutl snapshot restore first made a data directory from it; 0 if it has not
}

func absolute(p string) string {
	if !path.IsAbs(p) {
		p = path.Join(home, p)
	}
	return path.Clean(p)
}

func (m *Model) observeFile(e *event.Event) {
	p := absolute(e.Path)
	switch e.What {
	case "saved":
		if m.ready { // a backup that the setup provides is not the learner's
			m.files.firstSavedMicros = cmp.Or(m.files.firstSavedMicros, e.T, 1)
		}
		m.saveFile(p, e)
	case "verified":
		m.files.firstVerifiedMicros = cmp.Or(m.files.firstVerifiedMicros, e.T, 1)
		m.verifyFile(p, e)
	case "copied", "moved":
		m.copyFile(p, e)
	case "restored":
		m.files.restores++
		m.files.firstVerifiedMicros = cmp.Or(m.files.firstVerifiedMicros, e.T, 1)
		if s := m.saved(e.From); s != nil {
			s.restoredMicros = cmp.Or(s.restoredMicros, e.T, 1)
		}
	case "removed":
		m.removeFile(p)
	}
}

// removeFile forgets a snapshot. Its copies inherit its verification, because copying and removing a file moves it.
func (m *Model) removeFile(p string) {
	removed := m.files.byPath[p]
	delete(m.files.byPath, p)
	if removed == nil {
		return
	}
	for _, s := range m.files.byPath {
		if s.hash == removed.hash {
			s.verifiedMicros = cmp.Or(s.verifiedMicros, removed.verifiedMicros)
		}
	}
}

// copyFile puts a snapshot at another path. One that is moved was read as it is; a copy
// has to be read itself.
func (m *Model) copyFile(p string, e *event.Event) {
	original := m.files.byHash[e.Hash]
	if original == nil {
		return
	}
	duplicate := *original
	duplicate.path = p
	if e.What != "moved" {
		duplicate.verifiedMicros, duplicate.restoredMicros = 0, 0
	}
	m.files.byPath[p] = &duplicate
}

func (m *Model) saveFile(p string, e *event.Event) {
	if m.files.byPath == nil {
		m.files.byPath, m.files.byHash = map[string]*snapshot{}, map[string]*snapshot{}
	}
	s := &snapshot{path: p, hash: e.Hash, rev: e.Rev, keys: e.Keys, bytes: e.Bytes, atMicros: e.T}
	m.files.byPath[p], m.files.byHash[e.Hash] = s, s
}

// verifyFile marks a snapshot as verified. A path nobody saved to is a copy if
// its hash is that of a snapshot; otherwise it is none of ours.
func (m *Model) verifyFile(p string, e *event.Event) {
	original := m.files.byHash[e.Hash]
	if s := m.files.byPath[p]; s != nil && (s.hash == e.Hash || e.Hash == "") {
		s.verifiedMicros = cmp.Or(s.verifiedMicros, e.T, 1)
		return
	}
	if original == nil || e.Hash == "" || e.Bytes > original.bytes { // with more bytes, its checksum is not at its end
		return
	}
	duplicate := *original
	duplicate.path, duplicate.verifiedMicros = p, max(e.T, 1)
	m.files.byPath[p] = &duplicate
}

func (m *Model) saved(p string) *snapshot { return m.files.byPath[absolute(p)] }

// snapshots are the files that are there, oldest first.
func (m *Model) snapshots() []*snapshot {
	var all []*snapshot
	for _, s := range m.files.byPath {
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b *snapshot) int {
		if a.atMicros != b.atMicros {
			return int(a.atMicros - b.atMicros)
		}
		if a.path < b.path {
			return -1
		}
		return 1
	})
	return all
}
