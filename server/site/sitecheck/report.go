package sitecheck

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"quorumlab/internal/readable"
)

// Severity says whether a finding fails the check.
type Severity int

const (
	// Problem means that part of the course does not work for learners.
	Problem Severity = iota
	// Warning means that the course works, but is slower, less safe or less complete than it could be.
	Warning
)

func (s Severity) String() string {
	if s == Problem {
		return "problem"
	}
	return "warning"
}

// Finding is one thing that is wrong with a deployment. Its texts can contain anything that the host has sent.
type Finding struct {
	Severity Severity
	Text     string
	Fix      string
	Paths    []string // from the site's root, sorted
}

// Report is the result of a check.
type Report struct {
	URL      string // of the site's root
	Files    int    // how many were requested
	Findings []Finding

	// LabEncoding is the best compression with which browsers get an intact lab: "brotli", "gzip", or empty.
	LabEncoding string

	mu sync.Mutex
}

// add records that a finding applies to a path, which may be empty. It is safe for concurrent use.
func (r *Report) add(finding Finding, path string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Text == finding.Text })
	if i < 0 {
		i = len(r.Findings)
		r.Findings = append(r.Findings, finding)
	}
	if path != "" {
		r.Findings[i].Paths = append(r.Findings[i].Paths, path)
	}
}

// sort makes the report independent of the order in which responses arrived.
func (r *Report) sort() {
	for i := range r.Findings {
		slices.Sort(r.Findings[i].Paths)
		r.Findings[i].Paths = slices.Compact(r.Findings[i].Paths)
	}
	slices.SortFunc(r.Findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.Text, b.Text))
	})
}

// Count returns the number of findings of a severity.
func (r *Report) Count(severity Severity) int {
	count := 0
	for _, f := range r.Findings {
		if f.Severity == severity {
			count++
		}
	}
	return count
}

const (
	maxPrintedFindings = 40
	maxPrintedPaths    = 3
)

// PrintFindings writes the findings for a terminal, problems first.
func (r *Report) PrintFindings(out io.Writer) {
	for i, f := range r.Findings {
		if i == maxPrintedFindings {
			fmt.Fprintf(out, "%d more findings are not shown.\n\n", len(r.Findings)-i)
			return
		}
		fmt.Fprintf(out, "%s: %s\n", f.Severity, readable.Text(f.Text))
		if len(f.Paths) > 0 {
			fmt.Fprintf(out, "  Where: %s\n", listPaths(f.Paths))
		}
		fmt.Fprintf(out, "  Fix:   %s\n\n", readable.Text(f.Fix))
	}
}

func listPaths(paths []string) string {
	shown := paths[:min(len(paths), maxPrintedPaths)]
	text := readable.Text(strings.Join(shown, ", "))
	if more := len(paths) - len(shown); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
