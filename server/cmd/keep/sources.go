package main

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/released"
)

// sources are the commit's exercises as their authors wrote them, a file a line.
func (t *tree) sources() ([]byte, error) {
	root := os.DirFS(filepath.Join(t.dir, "exercises"))
	var all []byte
	err := fs.WalkDir(root, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !isSource(path) {
			return err
		}
		text, err := fs.ReadFile(root, path)
		if err != nil {
			return err
		}
		line, err := json.Marshal(released.Source{Path: path, Text: string(text)})
		all = append(append(all, line...), '\n')
		return err
	})
	return all, err
}

// isSource reports whether a file under exercises/ is part of an exercise. A program can be in any language.
func isSource(path string) bool {
	stem, _, _ := strings.Cut(filepath.Base(path), ".")
	if strings.Contains(path, "/") && (stem == "starter" || stem == "solution") {
		return true
	}
	return path != "README.md" && slices.Contains([]string{".yaml", ".md", ".sh"}, filepath.Ext(path))
}
