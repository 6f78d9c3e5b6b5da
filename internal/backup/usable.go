package backup

import (
	"slices"
	"strconv"

	"quorumlab/internal/readable"
)

// This file finds what keeps a restored cluster from working, although every page and record is valid.

func (r *Report) warnOfAlarms() {
	for _, a := range r.Alarms {
		advice := "After a restore, compact and defragment or raise `--quota-backend-bytes`, then run `etcdctl alarm disarm`."
		if a.Type != "NOSPACE" {
			advice = "The members' data differed. Prefer a backup from before the alarm, or from a member that has none. " +
				"After a restore, run `etcdctl alarm disarm`."
		}
		r.warn(KindAlarm, advice, "Member %s has a %s alarm. A restored cluster has it too, and rejects writes.", a.Member, a.Type)
	}
}

const (
	defaultQuota = 2 << 30
	// quotaMargin covers what a restore adds to the database, and a write of etcd's largest default size.
	quotaMargin = 8 << 20
)

// warnOfQuota counts free pages too, as etcd does. A database does not record the quota of its cluster.
func (r *Report) warnOfQuota() {
	size := r.Space.DatabaseBytes
	if size < defaultQuota-quotaMargin {
		return
	}
	advice := "Start the restored members with a larger `--quota-backend-bytes`."
	if size-r.Space.FreeBytes-r.Space.HistoryBytes < defaultQuota-quotaMargin {
		advice += " Or compact, run `etcdctl defrag`, and take a new snapshot."
	}
	r.warn(KindQuota, advice, "The database has %s, which fills etcd's default quota of 2 GiB. "+
		"With that quota, a restored cluster raises a NOSPACE alarm and rejects writes.", readable.Bytes(size))
}

// warnOfMissingData reports losses that etcd accepts without an error: it creates a bucket that is missing, and serves
// whichever revisions it finds. Only a compaction may leave gaps.
func (r *Report) warnOfMissingData(buckets *buckets, records *records) {
	const advice = "Take a snapshot from another member, or use an earlier backup."
	if missing := buckets.missing(); missing != "" && !r.has(KindRecords) {
		r.warn(KindMissingData, advice, "The database lacks the bucket `%s`. etcd starts without its contents.", missing)
	}
	if records.lastGap > r.CompactedRevision && !r.has(KindRecords) {
		r.warn(KindMissingData, advice, "The history has a gap at revision %d that no compaction explains. "+
			"etcd starts, but keys may be missing or have old values.", records.lastGap)
	}
}

func (r *Report) warnOfAuth(records *records) {
	if records.hasBinaryRole {
		r.warn(KindAuth, "Revoke that role, and take a new snapshot.",
			"A user has a role whose name is not valid UTF-8. etcd 3.7 does not start with it.")
	}
	if r.AuthEnabled && !records.hasRoot {
		r.warn(KindAuth, "Take a snapshot from another member, or use an earlier backup.",
			"Authentication is enabled, but the user `root` is missing, lacks the role `root`, or has an unusable password "+
				"hash. You could be locked out of a restored cluster.")
	}
}

// Fields of authpb.User.
const passwordField, rolesField, optionsField = 2, 3, 4

// rolesOf takes a valid authpb.User.
func rolesOf(message []byte) (roles []string) {
	decode(message, "bbbb", func(tag int, body []byte) bool {
		if tag == rolesField {
			roles = append(roles, string(body))
		}
		return true
	})
	return roles
}

// isAdministrator reports whether a user has the role root, and can log in.
func isAdministrator(user [7]field, roles []string) bool {
	options, _ := decode(user[optionsField].body, "v", nil)
	usesCertificate := options[1].number != 0
	_, hasRole := slices.BinarySearch(roles, "root") // as etcd searches
	return hasRole && (usesCertificate || isPasswordHash(user[passwordField].body))
}

// maxBcryptCost is 256 times the work of etcd's default. Beyond it, a login outlasts any client's timeout.
const maxBcryptCost = 18

// isPasswordHash recognizes bcrypt's $2a$COST$ and 53 characters of salt and hash.
func isPasswordHash(hash []byte) bool {
	if len(hash) != 60 || !hasPrefix(hash, "$2") || hash[3] != '$' || hash[6] != '$' {
		return false
	}
	cost, err := strconv.Atoi(string(hash[4:6]))
	invalid := func(c byte) bool { return !isLetter(c) && !isDigit(c) && c != '.' && c != '/' }
	return err == nil && cost >= 4 && cost <= maxBcryptCost && !slices.ContainsFunc(hash[7:], invalid)
}
