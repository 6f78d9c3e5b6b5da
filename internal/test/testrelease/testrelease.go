// Package testrelease gives tests the exercise files of every release.
package testrelease

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"quorumlab/internal/test/built"
	"quorumlab/server/released"
)

// Sources is the directory exercises/ of a release.
type Sources struct {
	Release string // the first seven digits of its commit
	Files   fstest.MapFS
}

// All returns the sources of every release, newest first.
func All(t testing.TB) (all []Sources) {
	t.Helper()
	for _, release := range released.All() {
		name := release.Commit[:7]
		files, err := read(filepath.Join(built.Repository(t), "server/released", name, released.SourcesFile))
		if err != nil {
			t.Fatalf("release %s: %v", name, err)
		}
		all = append(all, Sources{name, files})
	}
	return all
}

func read(name string) (fstest.MapFS, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	files := fstest.MapFS{}
	lines := json.NewDecoder(brotli.NewReader(file))
	for {
		var source released.Source
		if err := lines.Decode(&source); err == io.EOF {
			return files, nil
		} else if err != nil {
			return nil, err
		}
		if strings.Contains(source.Path, "/") {
			files[source.Path] = &fstest.MapFile{Data: []byte(source.Text)}
		}
	}
}
