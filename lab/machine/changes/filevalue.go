package changes

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// maxShownBytes is the size of the largest file whose content the journal has. A kubeconfig takes about 6 KB.
const maxShownBytes = 16 << 10

// Altering is called before a command changes anything about a path. Call the result if that succeeds.
func (r *Record) Altering(by shell.Author, host string, disk *files.FS, file string) (done func()) {
	subject := Subject{Kind: File, Host: host, Name: file}
	r.mu.Lock()
	unsettled := func(e Entry) bool { return e.disk != nil && e.Subject == subject }
	wanted := by.Line != "" && by.Unit == "" || slices.ContainsFunc(r.journal, unsettled)
	r.mu.Unlock()
	if !wanted {
		return func() {}
	}
	before := fileValue(disk, file)
	return func() {
		r.mu.Lock()
		if i := slices.IndexFunc(r.journal, unsettled); i >= 0 {
			r.journal[i].New = before
			r.journal[i].disk = nil
			if r.journal[i].Old == before {
				r.journal = slices.Delete(r.journal, i, i+1)
			}
		}
		r.mu.Unlock()
		r.journalize(Entry{Origin: Origin{By: by}, Subject: subject, Old: before, disk: disk})
	}
}

// fileValue returns the present state of a path. Certificates, keys, binary files and large files have only a digest.
func fileValue(disk *files.FS, file string) Value {
	entry, err := disk.Lstat(file)
	switch {
	case err != nil:
		return Value{}
	case entry.Mode&fs.ModeSymlink != 0:
		return Value{Exists: true, Attributes: "a link to " + entry.Target}
	}
	value := Value{Exists: true, Attributes: "mode " + entry.Mode.String()}
	if owner, _, _ := strings.Cut(entry.Owner, ":"); owner != "" && owner != "root" {
		value.Attributes += " and owner " + owner
	}
	if entry.IsDir() {
		return value
	}
	if entry.Bytes > maxShownBytes {
		value.Digest = fmt.Sprint(entry.Bytes, entry.Time.UnixNano())
		return value
	}
	content, _ := disk.ReadFile(file) // an unreadable file counts as empty
	if utf8.Valid(content) && !bytes.Contains(content, []byte{0}) && !bytes.HasPrefix(content, []byte("-----BEGIN")) {
		value.Text = string(content)
		return value
	}
	value.Digest = Digest(content)
	return value
}

// Digest returns the Digest of a Value with some content.
func Digest(content []byte) string {
	hash := fnv.New64a()
	hash.Write(content)
	return string(hash.Sum(nil))
}
