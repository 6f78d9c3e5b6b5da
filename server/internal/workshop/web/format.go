package web

import (
	"cmp"
	"fmt"
	"html/template"
	"regexp"
	"strconv"
	"strings"
	"time"

	"rsc.io/qr"

	"quorumlab/server/internal/scoring"
)

func (s *Server) templateFuncs() template.FuncMap {
	return template.FuncMap{
		"root": s.subpath, "qr": qrCode, "minutes": FormatMinutes, "sentence": sentence, "figure": FormatPoints, "count": Count,
		"size": FormatSize, "time": timeElement, "when": dateField, "withCode": withCode,
		"inc":      func(n int) int { return n + 1 },
		"decision": func(d scoring.Decision) string { return DecisionTexts[d] },
		"spaced":   func(code string) string { return code[:len(code)/2] + " " + code[len(code)/2:] },
	}
}

// Count writes a number with a noun in the singular or the plural.
func Count(n int, noun string) string {
	if n != 1 {
		noun = cmp.Or(irregularPlurals[noun], noun+"s")
	}
	return strconv.Itoa(n) + " " + noun
}

var irregularPlurals = map[string]string{"person": "people", "try": "tries"}

var codeSpan = regexp.MustCompile("`([^`]+)`")

// withCode renders the code spans in a step's title.
func withCode(title string) template.HTML {
	return template.HTML(codeSpan.ReplaceAllString(template.HTMLEscapeString(title), "<code>$1</code>"))
}

// FormatSize writes a number of bytes in kB or MB.
func FormatSize(bytes int64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d kB", (bytes+1023)>>10)
	}
	return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(bytes)/(1<<20)), ".0") + " MB"
}

// timeElement writes a time in UTC. The page's script converts it to the reader's time zone.
func timeElement(t time.Time) template.HTML {
	return template.HTML(`<time datetime="` + t.UTC().Format(time.RFC3339) + `">` + FormatDate(t) + "</time>")
}

// dateField returns the value of a datetime-local input, in UTC.
func dateField(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format("2006-01-02T15:04")
}

// qrCode draws an address as a QR code.
func qrCode(address string) (template.HTML, error) {
	c, err := qr.Encode(address, qr.M)
	if err != nil {
		return "", err
	}
	var path strings.Builder
	for y := range c.Size {
		for x := range c.Size {
			if c.Black(x, y) {
				fmt.Fprintf(&path, "M%d,%dh1v1h-1z", x, y)
			}
		}
	}
	return template.HTML(fmt.Sprintf(`<svg class="qr" viewBox="-2 -2 %d %d" role="img" aria-label="The same address as a QR code"><path d="%s"/></svg>`, c.Size+4, c.Size+4, path.String())), nil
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
