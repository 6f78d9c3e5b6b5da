// Package saved reads files as people's editors, spreadsheets and shells save them: with a byte order mark, in UTF-16,
// or with the line endings of Windows. If it cannot know what a file means, it names the line and the cause.
package saved

import (
	"errors"
	"io/fs"

	"quorumlab/internal/coursefs"
	"quorumlab/internal/savedtext"
)

// Error is text that cannot be read, at a line.
type Error struct {
	Line  int
	Cause string
}

func (e *Error) Error() string { return (*savedtext.Error)(e).Error() }

// Text returns a file's text in UTF-8, with "\n" at the end of lines.
func Text(data []byte) ([]byte, error) {
	text, err := savedtext.Text(data)
	if at, ok := errors.AsType[*savedtext.Error](err); ok {
		return nil, (*Error)(at)
	}
	return text, err
}

// Folder is a directory whose text files read as [Text] returns them. Its listings omit the files that editors and
// operating systems leave behind. An error names the file.
func Folder(dir string) fs.FS { return coursefs.Dir(dir) }

// Misnamed lists the files one directory down that are meant to be called name and are not, such as Lesson.md,
// exercise.yml or lesson.md.txt.
func Misnamed(files fs.FS, name string) (found []string) {
	dirs, _ := fs.ReadDir(files, ".")
	for _, dir := range dirs {
		found = append(found, coursefs.Lookalikes(files, dir.Name(), name)...)
	}
	return found
}
