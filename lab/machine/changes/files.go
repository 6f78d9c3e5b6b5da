package changes

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// These bound the earlier contents that the record keeps.
const (
	maxVersionedFiles = 512
	maxVersions       = 8
	maxVersionBytes   = 8 << 10
)

// version is a change of a configuration file.
type version struct {
	Origin
	before []byte // nil if the file was missing or empty
}

func isConfiguration(file string) bool {
	return strings.HasPrefix(file, "/etc/") || strings.HasPrefix(file, "/var/spool/cron/")
}

// Editing is called before a command modifies a file on a machine's disk. Call the result if that succeeds.
func (r *Record) Editing(by shell.Author, host string, disk *files.FS, file string) (done func()) {
	versioned := isConfiguration(file) && path.Ext(file) != ".key"
	var before []byte
	if versioned {
		entry, _ := disk.Stat(file) // it need not exist
		if versioned = entry.Bytes <= maxVersionBytes; versioned && entry.Bytes > 0 {
			before, _ = disk.ReadFile(file)
		}
	}
	altered := r.Altering(by, host, disk, file)
	return func() {
		altered()
		r.mu.Lock()
		if r.versions == nil {
			r.versions = map[subject][]version{}
		}
		s := subject{host, file}
		if all := r.versions[s]; !versioned {
			delete(r.versions, s)
		} else if all != nil || len(r.versions) < maxVersionedFiles {
			if len(all) == maxVersions {
				all = all[1:]
				all[0].Origin = Origin{} // what came before it is no longer known
			}
			r.versions[s] = append(all, version{Origin{r.Micros(), by}, before})
		}
		r.mu.Unlock()
		r.Add(by, host, event.ChangedFile, file)
	}
}

// OfFile returns the latest change of a file, or of a directory that took it along.
func (r *Record) OfFile(host, file string) (latest Origin) {
	for ; len(file) > 1; file = path.Dir(file) {
		latest = Later(latest, r.Latest(host, event.ChangedFile, file))
	}
	return latest
}

// OfText is OfState for a file that contains a text.
func (r *Record) OfText(host, file, text string) Origin {
	return r.OfState(host, file, func(content []byte) bool { return bytes.Contains(content, []byte(text)) })
}

// OfState returns the change that put a configuration file into a state that it is in now. Another edit of the file does
// not count, nor does moving the file away and back.
func (r *Record) OfState(host, file string, holds func(content []byte) bool) (introduced Origin) {
	if r == nil {
		return Origin{}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, v := range slices.Backward(r.versions[subject{host, file}]) {
		switch {
		case v.before == nil:
			introduced = Later(introduced, v.Origin)
		case holds(v.before):
			introduced = Origin{}
		default:
			return Later(introduced, v.Origin)
		}
	}
	return introduced
}
