package saved

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// texts are the endings of files that Folder reads as text.
var texts = []string{".md", ".yaml", ".yml", ".json", ".sh", ".txt", ".csv"}

// Folder is a folder whose text files read as [Text] gives them. An error names
// the file.
func Folder(dir string) fs.FS { return folder{os.DirFS(dir), dir} }

type folder struct {
	fs.FS
	dir string
}

// Lstat and ReadLink implement [fs.ReadLinkFS], so that readers can recognize symbolic links.
func (f folder) Lstat(name string) (fs.FileInfo, error) { return fs.Lstat(f.FS, name) }
func (f folder) ReadLink(name string) (string, error)   { return fs.ReadLink(f.FS, name) }

func (f folder) ReadFile(name string) ([]byte, error) {
	data, err := fs.ReadFile(f.FS, name)
	if err != nil || !slices.Contains(texts, path.Ext(name)) {
		return data, err
	}
	text, err := Text(data)
	var at *Error
	switch file := filepath.Join(f.dir, name); {
	case errors.As(err, &at):
		return nil, fmt.Errorf("%s:%d: %s", file, at.Line, at.Cause)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return text, nil
}

// Misnamed lists the files one folder down that are meant to be called name and
// are not, so that nobody reads them: Lesson.md, exercise.yml, lesson.md.txt.
func Misnamed(files fs.FS, name string) []string {
	var found []string
	folders, _ := fs.ReadDir(files, ".")
	for _, folder := range folders {
		entries, _ := fs.ReadDir(files, folder.Name())
		if slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return entry.Name() == name }) {
			continue
		}
		for _, entry := range entries {
			if !entry.IsDir() && alike(entry.Name(), name) {
				found = append(found, path.Join(folder.Name(), entry.Name()))
			}
		}
	}
	return found
}

// alike compares without case, and with the endings that editors and browsers add or change.
func alike(name, wanted string) bool {
	plain := func(name string) string {
		name = strings.ToLower(strings.TrimSpace(name))
		name = strings.TrimSuffix(name, ".txt")
		name = strings.Replace(name, ".markdown", ".md", 1)
		return strings.Replace(name, ".yml", ".yaml", 1)
	}
	return plain(name) == wanted
}
