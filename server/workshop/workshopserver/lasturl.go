package workshopserver

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/internal/console"
	"quorumlab/internal/datadir"
)

// urlFile, in the data directory, tells `class link` the URL of the server that last used the directory.
const urlFile = "server-url"

func saveURL(dir, url string) error {
	path := filepath.Join(dir, urlFile)
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return datadir.Write(path, strings.NewReader(url+"\n"))
}

// LastURL returns the saved URL, or that of the default --addr.
func LastURL(dir string) string {
	if text, err := os.ReadFile(filepath.Join(dir, urlFile)); err == nil && len(text) > 0 {
		return strings.TrimSpace(string(text))
	}
	return console.DefaultURL
}
