package shell

import (
	"slices"
	"sync"
)

// OpenFile is what the descriptors that stem from one redirection share, like an open file description in Linux.
type OpenFile struct {
	// Path is absolute, on the host of the shell that opened it.
	Path string

	opener *runner
	mu     sync.Mutex
	unlock func()
}

// Descriptor returns the file that a descriptor was redirected to, or nil.
func (p *Process) Descriptor(number int) *OpenFile {
	if number < 0 || number >= len(p.runner.fds) {
		return nil
	}
	return p.runner.fds[number].file
}

// IsLocked reports whether the file holds a lock.
func (f *OpenFile) IsLocked() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.unlock != nil
}

// HoldLock makes the file call unlock when it is closed.
func (f *OpenFile) HoldLock(unlock func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.unlock = unlock
}

// Unlock releases the file's lock, if it has one.
func (f *OpenFile) Unlock() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.unlock != nil {
		f.unlock()
		f.unlock = nil
	}
}

// unlockReplaced is called after `exec` has changed the descriptors. A file that a parent shell opened stays open there.
func (r *runner) unlockReplaced(before []stream) {
	for _, old := range before {
		isOpen := slices.ContainsFunc(r.fds[:], func(now stream) bool { return now.file == old.file })
		if old.file != nil && old.file.opener == r && !isOpen {
			old.file.Unlock()
		}
	}
}
