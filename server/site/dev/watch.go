package dev

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/fsnotify/fsnotify"
)

// settles is how long it stays quiet after a change until it counts: an editor
// writes a file in several steps, git changes many at once.
const settles = 60 * time.Millisecond

// Watch tells which files below some folders have changed, those of one moment
// together, until the context ends; folders that come are watched as well.
func Watch(ctx context.Context, folders ...string) (<-chan []string, error) {
	for _, folder := range folders {
		if _, err := os.Stat(folder); err != nil {
			return nil, err
		}
	}
	return WatchOptional(ctx, folders...)
}

// WatchOptional is [Watch] for directories that need not exist yet. It reports their creation as a change.
func WatchOptional(ctx context.Context, folders ...string) (<-chan []string, error) {
	watcher, err := fsnotify.NewWatcher()
	if err != nil {
		return nil, err
	}
	roots := map[string]fs.FileInfo{}
	for _, folder := range folders {
		roots[folder], _ = os.Stat(folder)
		if err := watchBelow(watcher, folder); err != nil && !errors.Is(err, fs.ErrNotExist) {
			_ = watcher.Close()
			return nil, err
		}
	}
	names := make(chan string)
	go func() {
		defer close(names)
		defer watcher.Close()
		forward(ctx, watcher, roots, names)
	}()
	changes := make(chan []string)
	go settle(names, changes, settles, func() {
		for _, folder := range folders {
			_ = watchBelow(watcher, folder) // what is gone meanwhile is told as a change
		}
	})
	return changes, nil
}

// watchBelow watches a folder and all that are in it; those that are watched
// already stay so.
func watchBelow(watcher *fsnotify.Watcher, root string) error {
	root += string(filepath.Separator) // follows a symbolic link
	return filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type() == fs.ModeSymlink {
			_ = watcher.Add(name) // an editor's lock file is a dangling link
		}
		if err != nil || !entry.IsDir() {
			return err
		}
		return watcher.Add(name)
	})
}

// forward gives the names of what changes. It polls the roots, because no event
// reports that one was created or that its parent was replaced.
func forward(ctx context.Context, watcher *fsnotify.Watcher, roots map[string]fs.FileInfo, names chan<- string) {
	poll := time.Tick(250 * time.Millisecond)
	for {
		select {
		case <-poll:
			for root, before := range roots {
				now, _ := os.Stat(root)
				roots[root] = now
				if replaced(watcher, root, before, now) {
					tell(ctx, names, root)
				}
			}
		case <-ctx.Done():
			return
		case event, open := <-watcher.Events:
			if !open {
				return
			}
			if event.Op != fsnotify.Chmod { // then no byte of it is another
				tell(ctx, names, event.Name)
			}
		case <-watcher.Errors: // more happened than the system remembers
			for _, folder := range watcher.WatchList() {
				tell(ctx, names, folder)
			}
		}
	}
}

// replaced reports whether root is another directory than before. A missing one is nil.
func replaced(watcher *fsnotify.Watcher, root string, before, now fs.FileInfo) bool {
	if !os.SameFile(before, now) {
		return before != nil || now != nil
	}
	// A new directory can reuse the inode of a deleted one, but not its watch.
	return !now.ModTime().Equal(before.ModTime()) && !slices.Contains(watcher.WatchList(), filepath.Clean(root))
}

func tell(ctx context.Context, names chan<- string, name string) {
	select {
	case names <- name:
	case <-ctx.Done():
	}
}

// settle gathers names until none comes for a while, and gives them together.
// Before, it has all folders watched again: one that came, and one that was
// renamed, whose watch the system ends some time after it told of the new name.
// What happened in it meanwhile belongs to this change.
func settle(names <-chan string, changes chan<- []string, quiet time.Duration, watchAgain func()) {
	defer close(changes)
	for first := range names {
		all := []string{first}
		timer := time.NewTimer(quiet)
		for waiting := true; waiting; {
			select {
			case name, open := <-names:
				if !open {
					timer.Stop()
					return
				}
				all = append(all, name)
				timer.Reset(quiet)
			case <-timer.C:
				waiting = false
			}
		}
		watchAgain()
		slices.Sort(all)
		changes <- slices.Compact(all)
	}
}
