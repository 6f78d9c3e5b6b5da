package backup

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/readable"
)

// Section is a part of the report as a person reads it. The command and the page only lay it out.
type Section struct {
	Title   string     `json:"title"`
	Level   string     `json:"level,omitempty"`   // "ok", "warning" or "error"
	Lines   []string   `json:"lines,omitempty"`   // paragraphs before the rows; backticks enclose commands
	Columns []Column   `json:"columns,omitempty"` // if absent, each row is a label and a value
	Rows    [][]string `json:"rows,omitempty"`
}

// Column is the heading of a table's column.
type Column struct {
	Title  string `json:"title"`
	Number bool   `json:"number,omitempty"`
}

// Sections returns the report as text. The first section is the result, with the given kinds of warnings allowed.
func (r *Report) Sections(allowed ...string) []Section {
	sections := []Section{r.result(allowed)}
	if lines := r.warningLines(false); len(lines) > 0 {
		sections = append(sections, Section{Title: "Warnings", Level: "warning", Lines: lines})
	}
	if r.otherEntries.total > 0 {
		sections = append(sections, Section{Title: "Other entries", Lines: []string{
			"These were not checked, but only searched for unencrypted Secrets and keys: " + r.otherEntries.String() + ".",
		}})
	}
	if r.Contents == nil {
		return sections
	}
	sections = append(sections, r.summary())
	if r.Kubernetes {
		sections = append(sections, r.secrets())
	}
	sections = append(sections, r.members(), r.space())
	if len(r.Space.Groups) > 0 {
		sections = append(sections, r.groups())
	}
	return sections
}

func (r *Report) result(allowed []string) Section {
	if !r.Intact {
		return r.problems()
	}
	s := Section{Title: "Passed", Level: "ok", Lines: []string{"All pages and records are valid."}}
	if r.Checksum == ChecksumValid {
		s.Lines[0] = "The checksum matches, and all pages and records are valid."
	}
	result := r.Strict(allowed)
	if !result.Passed {
		s.Title, s.Level = "Failed", "error"
		s.Lines = slices.Insert(s.Lines, 0, "Warnings: "+strings.Join(result.Failed, ", ")+". Fix their causes, which are "+
			"described below, or accept one with `quorumlab snapshot check --allow NAME`.")
	}
	if len(result.Allowed) > 0 {
		s.Lines = append(s.Lines, "Allowed warnings: "+strings.Join(result.Allowed, ", ")+".")
	}
	return s
}

func (r *Report) problems() Section {
	s := Section{Title: "Damaged", Level: "error"}
	if r.has(KindNotDatabase) {
		s.Title = "Not an etcd database"
	}
	for _, p := range r.Problems {
		s.Lines = append(s.Lines, p.Message)
	}
	s.Lines = append(s.Lines, r.Problems[len(r.Problems)-1].Advice)
	return s
}

// warningLines returns the warnings for the section on Secrets, or all others.
func (r *Report) warningLines(forSecrets bool) (lines []string) {
	hasSection := r.Contents != nil && r.Kubernetes
	for _, w := range r.Warnings {
		aboutSecrets := w.Kind == KindSecrets || w.Kind == KindEncryptionKey || w.Kind == KindWAL
		if (hasSection && aboutSecrets) == forSecrets {
			lines = append(lines, w.Message+" "+w.Advice)
		}
	}
	return lines
}

func (r *Report) summary() Section {
	compacted, auth, alarms := "never", "off", []string{}
	if r.CompactedRevision > 0 {
		compacted = fmt.Sprint("at revision ", r.CompactedRevision)
	}
	if r.AuthEnabled {
		auth = "on, " + count(r.Users, "user")
	}
	for _, a := range r.Alarms {
		alarms = append(alarms, a.Type+" on "+a.Member)
	}
	return Section{Title: "Contents", Rows: [][]string{
		{"Revision", fmt.Sprint(r.Revision)},
		{"Compacted", compacted},
		{"Hash", r.Hash},
		{"Keys", number(r.Keys)},
		{"Leases", number(r.Leases)},
		{"etcd version", cmp.Or(strings.TrimSuffix(r.version(), ".0"), "not recorded")},
		{"Authentication", auth},
		{"Alarms", cmp.Or(strings.Join(alarms, ", "), "none")},
	}}
}

func (r *Report) secrets() Section {
	s := Section{Title: "Secrets", Level: "warning", Lines: r.warningLines(true)}
	if len(s.Lines) == 0 {
		s.Level = "ok"
	}
	switch r.Secrets.Status {
	case "none":
		s.Lines = append(s.Lines, "The database has no live Secrets.")
		return s
	case "encrypted":
		all := "All live Secrets are encrypted."
		if r.otherEntries.total > 0 || slices.ContainsFunc(r.Warnings, isAboutArchive) {
			all = "The live Secrets in the database are encrypted, which says nothing about the rest of the archive."
		}
		s.Lines = append(s.Lines, all+" After a restore, kube-apiserver needs the same keys.")
	}
	s.Columns = []Column{{"Stored as", false}, {"Secrets", true}}
	row := func(name string, n int64) {
		if n > 0 {
			s.Rows = append(s.Rows, []string{name, number(n)})
		}
	}
	row("Unencrypted", r.Secrets.Unencrypted)
	for _, p := range r.Secrets.Providers {
		row(strings.TrimSuffix("Encrypted with "+p.Provider+", "+p.Key, ", "), p.Secrets)
	}
	row("Unencrypted, in the history", r.Secrets.UnencryptedInHistory)
	row("Unencrypted, in free pages", r.Secrets.UnencryptedInFreePages)
	return s
}

func isAboutArchive(f Finding) bool { return f.Kind == KindArchive }

func (r *Report) members() Section {
	s := Section{Title: "Members", Columns: []Column{{Title: "Name"}, {Title: "ID"}, {Title: "Peer URLs"}}}
	for _, m := range r.Members {
		name := cmp.Or(m.Name, "(unstarted)")
		if m.Learner {
			name += " (learner)"
		}
		s.Rows = append(s.Rows, []string{name, m.ID, strings.Join(m.PeerURLs, ", ")})
	}
	if len(s.Rows) == 0 {
		return Section{Title: s.Title, Lines: []string{"The database lists no members."}}
	}
	return s
}

func (r *Report) space() Section {
	row := func(name string, bytes int64) []string {
		return []string{name, readable.Bytes(bytes), fmt.Sprintf("%.0f%%", 100*float64(bytes)/float64(r.Space.DatabaseBytes))}
	}
	return Section{Title: "Space", Columns: []Column{{"Used for", false}, {"Size", true}, {"Share", true}}, Rows: [][]string{
		row("Live data", r.Space.LiveBytes),
		row("History (compaction frees it)", r.Space.HistoryBytes),
		row("Free pages (defrag removes them)", r.Space.FreeBytes),
		row("Page overhead and metadata", r.Space.OverheadBytes),
		row("Total", r.Space.DatabaseBytes),
	}}
}

// shownGroups is the length of the table, whose last row then sums up the rest.
const shownGroups = 15

func (r *Report) groups() Section {
	s := Section{Title: "Space by prefix", Columns: []Column{
		{"Prefix", false}, {"Keys", true}, {"Live", true}, {"Old revisions", true}, {"History", true},
	}}
	if r.Kubernetes {
		s.Title, s.Columns[0].Title = "Space by resource", "Resource or prefix"
	}
	shown := r.Space.Groups
	if len(shown) > shownGroups {
		rest := Group{Prefix: fmt.Sprintf("(%s more)", number(int64(len(shown)-shownGroups+1)))}
		for _, g := range shown[shownGroups-1:] {
			rest.add(g)
		}
		shown = append(shown[:shownGroups-1:shownGroups-1], rest)
	}
	for _, g := range shown {
		s.Rows = append(s.Rows, []string{cmp.Or(g.Resource, g.Prefix), number(g.Keys), readable.Bytes(g.LiveBytes),
			number(g.HistoryRevisions), readable.Bytes(g.HistoryBytes)})
	}
	return s
}

// number groups the digits of a number that is not negative.
func number(n int64) string {
	if n < 1000 {
		return strconv.FormatInt(n, 10)
	}
	return fmt.Sprintf("%s,%03d", number(n/1000), n%1000)
}

func count(n int64, noun string) string { return number(n) + " " + readable.Noun(n, noun) }
