package dev

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// TestChangesOfOneMomentAreOne, by a clock of the test's own.
func TestChangesOfOneMomentAreOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		names, changes := make(chan string), make(chan []string)
		watched := 0
		go settle(names, changes, 60*time.Millisecond, func() { watched++ })
		go func() {
			defer close(names)
			for _, wait := range []time.Duration{0, 50, 59, 61, 1000} {
				time.Sleep(wait * time.Millisecond)
				names <- "b"
				names <- "a"
			}
			time.Sleep(time.Second)
		}()
		var at []time.Duration
		begin := time.Now()
		for change := range changes {
			at = append(at, time.Since(begin)/time.Millisecond)
			if !reflect.DeepEqual(change, []string{"a", "b"}) {
				t.Errorf("got %q", change)
			}
		}
		if want := []time.Duration{169, 230, 1230}; !reflect.DeepEqual(at, want) {
			t.Errorf("changes after %v ms, expected %v", at, want)
		}
		if watched != 3 {
			t.Errorf("folders were watched again %d times, expected before each change", watched)
		}
	})
}

// TestWatch: files of folders, and of folders that come later; not that one was
// touched.
func TestWatch(t *testing.T) {
	root := t.TempDir()
	write := func(name string) string {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte("text"), 0o666); err != nil {
			t.Fatal(err)
		}
		return file
	}
	touched := write("one/touched.md")
	changes, err := Watch(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(touched, time.Time{}, time.Unix(1e9, 0)); err != nil {
		t.Fatal(err)
	}
	hear := func(want string) {
		t.Helper()
		for change := range changes {
			for _, name := range change {
				if name == touched {
					t.Error("a time that is another is no change")
				}
				if name == want {
					return
				}
			}
		}
	}
	hear(write("one/lesson.md"))
	if err := os.Mkdir(filepath.Join(root, "two"), 0o777); err != nil {
		t.Fatal(err)
	}
	hear(filepath.Join(root, "two"))
	hear(write("two/lesson.md"))
	if err := os.Rename(filepath.Join(root, "two"), filepath.Join(root, "three")); err != nil {
		t.Fatal(err)
	}
	hear(filepath.Join(root, "three"))
	other := write("three/other.md")
	for change := range changes {
		if slices.Contains(change, other) {
			break
		}
		write("three/other.md") // the end of the old name is a change of its own
	}
	if _, err := Watch(t.Context(), filepath.Join(root, "none")); err == nil {
		t.Error("a folder that is not there is watched")
	}
}
