package workshop

import (
	"fmt"
	"html"
	"regexp"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/workshop/scoring"
)

// FormatSize writes a number of bytes in kB or MB.
func FormatSize(bytes int64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d kB", (bytes+1023)>>10)
	}
	return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(bytes)/(1<<20)), ".0") + " MB"
}

// FormatMinutes writes a duration in whole minutes or, from two hours on, in whole hours.
func FormatMinutes(d time.Duration) string {
	if d >= 2*time.Hour {
		return fmt.Sprintf("%d h", int(d.Hours()))
	}
	return fmt.Sprintf("%d min", int(d.Minutes()))
}

// FormatPoints writes points with at most two decimals and no trailing zeros.
func FormatPoints(points float64) string {
	return strconv.FormatFloat(scoring.Round(points), 'f', -1, 64)
}

// FormatDate formats a date for the history.
func FormatDate(t time.Time) string {
	if t.IsZero() {
		return "no date"
	}
	return t.UTC().Format("2 Jan 2006 15:04 UTC")
}

var codeSpan = regexp.MustCompile("`([^`]+)`")

// CodeHTML escapes a text in which backticks mark code, such as a step's title.
func CodeHTML(text string) string {
	return codeSpan.ReplaceAllString(html.EscapeString(text), "<code>$1</code>")
}
