package backup

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/backup/bolt"
)

// Others collects what an archive has in addition to the snapshot. An entry causes a warning unless it is known to be
// harmless, because a failed backup or a bare key can have any name and content. Its zero value is ready to use.
type Others struct {
	scan scanner

	all, unknown, truncated, changed, wal nameList
	secrets, encryptionKeys, privateKeys  nameList
}

// traits is what the search of one entry found.
type traits struct {
	bytes, databaseBytes               int64
	binary                             bool
	secrets, encryptionKey, privateKey bool
}

// Inspect is for ExtractOptions.
func (o *Others) Inspect(e OtherFile) {
	var t traits
	sum := sha256.New()
	var storedSum []byte
	o.scan.each(e.Content, func(window []byte, from, to int) {
		if t.bytes == 0 && e.Snapshot {
			if db, err := bolt.Open(window); err == nil {
				t.databaseBytes = db.Size()
			}
		}
		if t.databaseBytes > 0 {
			part := window[from:to]
			inDatabase := min(int64(len(part)), max(0, t.databaseBytes-t.bytes))
			sum.Write(part[:inDatabase])
			rest := part[inDatabase:]
			storedSum = append(storedSum, rest[:min(len(rest), sha256.Size-len(storedSum))]...)
		}
		t.bytes += int64(to - from)
		t.secrets = t.secrets || countPlainSecrets(window, from, to) > 0
		t.binary = t.binary || bytes.IndexByte(window, 0) >= 0
		if !t.binary { // in a database or a WAL, such text is a part of some value
			t.searchText(window)
		}
	})
	name := strings.ToLower(strings.ReplaceAll(e.Name, `\`, "/"))
	if isMetadata(name) && !t.exposes() {
		return
	}
	o.all.add(e.ArchiveEntry)
	o.secrets.addIf(t.secrets, e.ArchiveEntry)
	o.encryptionKeys.addIf(t.encryptionKey, e.ArchiveEntry)
	o.privateKeys.addIf(t.privateKey, e.ArchiveEntry)
	switch {
	case e.Snapshot:
		o.truncated.addIf(t.bytes < t.databaseBytes, e.ArchiveEntry)
		endsWithSum := t.bytes == t.databaseBytes+sha256.Size
		o.changed.addIf(endsWithSum && !bytes.Equal(sum.Sum(nil), storedSum), e.ArchiveEntry)
	case isRaftLog(name):
		o.wal.add(e.ArchiveEntry)
	case e.Reported || t.exposes():
	case t.binary || !isDocument(name):
		o.unknown.add(e.ArchiveEntry)
	}
}

func (t *traits) exposes() bool { return t.secrets || t.encryptionKey || t.privateKey }

func (t *traits) searchText(text []byte) {
	has := func(part string) bool { return bytes.Contains(text, []byte(part)) }
	// The providers of an EncryptionConfiguration, as YAML or JSON, also within the state file of RKE.
	hasProviderKey := has("secret") && has("keys") && (has("aescbc") || has("aesgcm") || has("secretbox"))
	// k3s's server token decrypts the copy of its EncryptionConfiguration that the database has.
	hasServerToken := has("K10") && has("::server:")
	hasTalosKey := has("EncryptionSecret:")
	t.encryptionKey = t.encryptionKey || hasProviderKey || hasServerToken || hasTalosKey
	t.privateKey = t.privateKey || slices.ContainsFunc(privateKeyMarks, has)
	t.secrets = t.secrets || hasSecretManifest(text) || hasDumpedSecret(text)
}

// privateKeyMarks ends with "PRIVATE KEY" in base64, at each of the three offsets.
var privateKeyMarks = []string{"PRIVATE KEY-----", "client-key-data", "UFJJVkFURSBLRV", "BSSVZBVEUgS0VZ", "QUklWQVRFIEtFW"}

// The key of a Secret and the start of its value, as `etcdctl get` prints them: as text, and with -w json in base64.
var (
	dumpedText = regexp.MustCompile(`(?m)^/registry/secrets/\S+\r?\n([^/\s].{0,7})`)
	dumpedJSON = regexp.MustCompile(`"L3JlZ2lzdHJ5L3NlY3JldHMv[^{}]*?"value": *"([^"]{1,10})`)
)

func hasDumpedSecret(text []byte) bool {
	const encryptedInBase64 = "azhzOmVuYz"
	for pattern, encrypted := range map[*regexp.Regexp]string{dumpedText: encryptedMagic, dumpedJSON: encryptedInBase64} {
		for _, match := range pattern.FindAllSubmatch(text, -1) {
			if !strings.HasPrefix(encrypted, string(match[1])) { // the window can end within the value
				return true
			}
		}
	}
	return false
}

// hasSecretManifest recognizes the YAML or JSON of a Secret that has data, and not a mere reference to one.
func hasSecretManifest(text []byte) bool {
	return hasField(text, "kind", "Secret", "SecretList") && (hasField(text, "data") || hasField(text, "stringData"))
}

// hasField reports whether YAML or JSON has a field with one of the values, or with any if none is given.
func hasField(text []byte, field string, values ...string) bool {
	for {
		before, after, found := bytes.Cut(text, []byte(field))
		if !found {
			return false
		}
		text = after
		value, isField := bytes.CutPrefix(bytes.TrimLeft(after, `"' `), []byte(":"))
		if !isField || len(before) > 0 && isKeyNameByte(before[len(before)-1]) { // such as "metadata"
			continue
		}
		value = bytes.TrimLeft(value, `"' `)
		end := 0
		for end < len(value) && isKeyNameByte(value[end]) && end < 16 {
			end++
		}
		if len(values) == 0 || slices.Contains(values, string(value[:end])) {
			return true
		}
	}
}

// isMetadata recognizes what macOS and k3s store about other files.
func isMetadata(name string) bool {
	base := path.Base(name)
	return strings.HasPrefix(base, "._") || base == ".ds_store" || path.Base(path.Dir(name)) == ".metadata"
}

// isRaftLog recognizes the files of a data directory that a restore of its database does not read.
func isRaftLog(name string) bool {
	dir, extension := path.Base(path.Dir(name)), path.Ext(name)
	return extension == ".wal" || dir == "wal" && extension == ".tmp" || dir == "snap" && extension == ".snap"
}

var documentExtensions = strings.Fields(`.txt .md .log .json .yaml .yml .toml .conf .service .sh .crt .pem .pub .csr
	.md5 .sha1 .sha256 .sha512 .sha256sum .sum`)

// isDocument reports whether a text file has a name that neither a backup nor a bare key would have.
func isDocument(name string) bool {
	base := strings.TrimSuffix(path.Base(name), ".gz")
	for _, word := range []string{"key", "secret", "token", "pass", "encrypt"} {
		if strings.Contains(base, word) {
			return false
		}
	}
	isNote := slices.Contains([]string{"readme", "notes", "version", "license"}, base) || strings.HasSuffix(base, "sums")
	return isNote || slices.Contains(documentExtensions, path.Ext(base))
}

// AddArchive adds the warnings about the archive that the snapshot was in, if any.
func (r *Report) AddArchive(found Found, o *Others) {
	const checkJob = "If an entry should be a backup, check it separately, and check the job that wrote it."
	r.otherEntries = o.all
	if found.Note != "" {
		r.warn(KindArchive, checkJob, "Not every entry was checked: %s.", found.Note)
	}
	for _, w := range []struct {
		entries               nameList
		kind, message, advice string
	}{
		{o.truncated, KindArchive, "The archive also has a truncated snapshot: %s.", checkJob},
		{o.changed, KindArchive, "The archive also has a snapshot whose checksum does not match: %s.", checkJob},
		{o.unknown, KindArchive, "Not every entry was checked. These are not etcd snapshots, and could be failed backups " +
			"or contain Secrets or keys: %s.", checkJob},
		{o.wal, KindWAL, "The data directory's Raft log was not checked: %s. It can have later writes than the database, " +
			"and old values that a compaction and a defrag do not remove.", "Prefer `etcdctl snapshot save` for backups."},
		{o.secrets, KindSecrets, "Anyone with this archive can read unencrypted Secrets in %s.",
			"Leave such files out of the backup, or store it encrypted."},
		{o.encryptionKeys, KindEncryptionKey, "Anyone with this archive can decrypt Secrets with the key in %s.",
			"Store the key apart from the backup."},
		{o.privateKeys, KindPrivateKey, "The archive has a private key, which may give access to the cluster and its " +
			"Secrets: %s.", "Store private keys apart from the backup, or store it encrypted."},
	} {
		if w.entries.total > 0 {
			r.warn(w.kind, w.advice, w.message, w.entries)
		}
	}
}

// nameList counts entries, and retains the newest few. Where times are equal, names usually end in a time.
type nameList struct {
	newest []ArchiveEntry
	total  int64
}

const maxNames = 10

func (l *nameList) add(e ArchiveEntry) {
	l.total++
	l.newest = append(l.newest, e)
	slices.SortFunc(l.newest, func(a, b ArchiveEntry) int {
		return cmp.Or(cmp.Compare(b.Modified, a.Modified), cmp.Compare(b.Name, a.Name))
	})
	l.newest = l.newest[:min(len(l.newest), maxNames)]
}

func (l *nameList) addIf(condition bool, e ArchiveEntry) {
	if condition {
		l.add(e)
	}
}

func (l nameList) String() string {
	var names []string
	for _, e := range l.newest {
		names = append(names, e.Name)
	}
	if more := l.total - int64(len(names)); more > 0 {
		names = append(names, fmt.Sprintf("and %s more", number(more)))
	}
	return strings.Join(names, ", ")
}
