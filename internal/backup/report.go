package backup

import (
	"cmp"
	"slices"

	"quorumlab/internal/etcdversion"
)

// Report is the result of a check, and its JSON is the output of `quorumlab snapshot check --json`. It contains no
// values. All its text is printable, and its lists are not nil.
type Report struct {
	Intact    bool      `json:"intact"`
	FileBytes int64     `json:"fileBytes"`
	Checksum  string    `json:"checksum"`
	Problems  []Finding `json:"problems"` // why it is not intact
	Warnings  []Finding `json:"warnings"`
	*Contents           // nil if the pages cannot be read

	otherEntries nameList // of the archive
}

// Values of Report.Checksum.
const (
	ChecksumValid    = "valid"
	ChecksumAbsent   = "absent" // as in a copy of member/snap/db
	ChecksumMismatch = "mismatch"
	ChecksumUnusable = "unusable" // it matches, but etcdutl misses it: it is incomplete, or not at the end
	ChecksumUnknown  = "unknown"  // the file is truncated, or not a database
)

// Finding is a problem or a warning, in complete sentences.
type Finding struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
	Advice  string `json:"advice"`
}

// Kinds of problems.
const (
	KindNotDatabase = "not-a-database"
	KindUnchecked   = "unchecked"
	KindArchive     = "archive"
	KindTruncated   = "truncated"
	KindLength      = "length"
	KindChecksum    = "checksum"
	KindPages       = "pages"
	KindRecords     = "records"
)

// Kinds of warnings.
const (
	KindNoChecksum    = "no-checksum"
	KindNoKeys        = "no-keys"
	KindMetaPage      = "meta-page"
	KindAlarm         = "alarm"
	KindVersion       = "version"
	KindUnknownBucket = "unknown-bucket"
	KindSecrets       = "unencrypted-secrets"
	KindAuth          = "auth"
	KindMissingData   = "missing-data"
	KindIndex         = "index"
	KindQuota         = "quota"
	KindWAL           = "wal"
	KindEncryptionKey = "encryption-key"
	KindPrivateKey    = "private-key"
)

// DamageKinds are the warnings about damage that no checksum reveals, because the member's own database had it.
var DamageKinds = []string{KindIndex, KindMetaPage, KindMissingData}

// WarningKinds lists every kind of warning, with its meaning. KindArchive is also a kind of problem.
var WarningKinds = []struct{ Kind, Meaning string }{
	{KindAlarm, "a NOSPACE or CORRUPT alarm, so writes are rejected"},
	{KindArchive, "an entry that was not checked, or is a failed backup"},
	{KindAuth, "root cannot log in, or a user's role has an invalid name"},
	{KindEncryptionKey, "the archive has the key that decrypts the Secrets"},
	{KindIndex, "a wrong key in bbolt's index, which can crash etcd"},
	{KindMetaPage, "one of bbolt's two meta pages is invalid"},
	{KindMissingData, "a bucket or a part of the history is lost"},
	{KindNoChecksum, "a restore needs --skip-hash-check"},
	{KindNoKeys, "the database is empty"},
	{KindPrivateKey, "the archive has a private key or a kubeconfig with one"},
	{KindQuota, "the database fills etcd's default quota of 2 GiB"},
	{KindSecrets, "readable Secrets: live, old, or in another entry"},
	{KindUnknownBucket, "a bucket that etcd does not use"},
	{KindVersion, "an unknown version of etcd"},
	{KindWAL, "the archive has WAL files, which are not replayed"},
}

// Strict is the result of a check, from which the exit status, the JSON and the first section all follow. Its lists have
// kinds of findings, and are not nil.
type Strict struct {
	Passed  bool     `json:"passed"`
	Failed  []string `json:"failed"`  // every problem, and every warning that is not allowed
	Allowed []string `json:"allowed"` // the other warnings
}

// Strict passes a file that is intact, and has only warnings of the allowed kinds.
func (r *Report) Strict(allowed []string) Strict {
	s := Strict{Failed: []string{}, Allowed: []string{}}
	for _, p := range r.Problems {
		s.Failed = appendOnce(s.Failed, p.Kind)
	}
	for _, w := range r.Warnings {
		if slices.Contains(allowed, w.Kind) {
			s.Allowed = appendOnce(s.Allowed, w.Kind)
		} else {
			s.Failed = appendOnce(s.Failed, w.Kind)
		}
	}
	s.Passed = len(s.Failed) == 0
	return s
}

func appendOnce(list []string, item string) []string {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// Readable reports whether all pages and records can be read. The checksum may still be wrong or absent.
func (r *Report) Readable() bool { return r.Contents != nil && !r.has(KindRecords) }

// Damage returns the warnings of [DamageKinds].
func (r *Report) Damage() []Finding {
	return slices.DeleteFunc(slices.Clone(r.Warnings), func(w Finding) bool { return !slices.Contains(DamageKinds, w.Kind) })
}

func (r *Report) has(kind string) bool {
	return slices.ContainsFunc(r.Problems, func(f Finding) bool { return f.Kind == kind })
}

// Contents describes the data. Revision, Hash and Keys are what `etcdutl snapshot status` of etcd 3.6 prints.
type Contents struct {
	Revision          int64    `json:"revision"`          // of the last record
	CompactedRevision int64    `json:"compactedRevision"` // 0 if never compacted
	Hash              string   `json:"hash"`
	Keys              int64    `json:"keys"`
	Revisions         int64    `json:"revisions"` // records of keys: live ones, history and tombstones
	Leases            int64    `json:"leases"`
	Users             int64    `json:"users"`
	AuthEnabled       bool     `json:"authEnabled"`
	StorageVersion    string   `json:"storageVersion"` // empty before etcd 3.6
	ClusterVersion    string   `json:"clusterVersion"`
	Members           []Member `json:"members"`
	Alarms            []Alarm  `json:"alarms"`
	Space             Space    `json:"space"`
	Kubernetes        bool     `json:"kubernetes"`
	Secrets           Secrets  `json:"secrets"`
}

// Member is a member of the cluster that the file came from.
type Member struct {
	ID         string   `json:"id"`
	Name       string   `json:"name"`
	PeerURLs   []string `json:"peerURLs"`
	ClientURLs []string `json:"clientURLs"`
	Learner    bool     `json:"learner"`
}

// Alarm is an active alarm.
type Alarm struct {
	Member string `json:"member"`
	Type   string `json:"type"`
}

// Space divides the database's size into four parts.
type Space struct {
	DatabaseBytes int64   `json:"databaseBytes"`
	LiveBytes     int64   `json:"liveBytes"`     // the current revision of each key
	HistoryBytes  int64   `json:"historyBytes"`  // earlier revisions and tombstones
	FreeBytes     int64   `json:"freeBytes"`     // whole pages
	OverheadBytes int64   `json:"overheadBytes"` // the index, the unused parts of pages, and the other buckets
	Groups        []Group `json:"groups"`        // largest first; each key is in exactly one
}

// Group is the keys of a Kubernetes resource, or those with a prefix that are in no more specific group.
type Group struct {
	Prefix           string `json:"prefix"` // or "(no prefix)" or "(other prefixes)"
	Resource         string `json:"resource,omitempty"`
	Keys             int64  `json:"keys"`
	LiveBytes        int64  `json:"liveBytes"`
	HistoryRevisions int64  `json:"historyRevisions"`
	HistoryBytes     int64  `json:"historyBytes"`
}

// Secrets says how Kubernetes Secrets are stored.
type Secrets struct {
	Status                 string     `json:"status"` // of the live ones: "none", "unencrypted", "encrypted" or "mixed"
	Unencrypted            int64      `json:"unencrypted"`
	Encrypted              int64      `json:"encrypted"`
	Providers              []Provider `json:"providers"`
	UnencryptedInHistory   int64      `json:"unencryptedInHistory"`
	UnencryptedInFreePages int64      `json:"unencryptedInFreePages"` // also after the last page
}

// Provider counts the live Secrets that were encrypted with one key of an EncryptionConfiguration.
type Provider struct {
	Provider string `json:"provider"`
	Key      string `json:"key"` // the name of the key or of the KMS plugin
	Secrets  int64  `json:"secrets"`
}

// NeedsEtcd returns the oldest version that a simulation can run and that opens the database. It is the default if
// the pages cannot be read.
func (r *Report) NeedsEtcd() etcdversion.Version {
	if r.Contents == nil {
		return etcdversion.Default
	}
	return etcdversion.ForStorage(r.version())
}

// version is the newer of the two recorded versions. They differ during an upgrade or a downgrade, and etcd refuses to
// start if either is newer than itself.
func (c *Contents) version() string {
	storageMajor, storageMinor, _ := parseVersion(c.StorageVersion)
	clusterMajor, clusterMinor, _ := parseVersion(c.ClusterVersion)
	if cmp.Or(cmp.Compare(clusterMajor, storageMajor), cmp.Compare(clusterMinor, storageMinor)) > 0 {
		return c.ClusterVersion
	}
	return c.StorageVersion
}
