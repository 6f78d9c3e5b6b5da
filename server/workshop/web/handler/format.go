package handler

import (
	"cmp"
	"fmt"
	"html"
	"html/template"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"rsc.io/qr"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
)

func (s *Server) templateFuncs() template.FuncMap {
	return template.FuncMap{
		"root": func() string { return s.Subpath() },
		"qr":   QRCode, "bar": bar, "minutes": workshop.FormatMinutes,
		"figure": workshop.FormatPoints, "count": readable.Count,
		"size": workshop.FormatSize, "time": timeElement, "when": dateField, "withCode": withCode,
		"capital": capital, "provider": s.ProviderName, "site": s.SiteName, "clock": formatClock, "moment": momentLink,
		"examState": func(w *workshop.Workshop) workshop.ExamState { return w.ExamState(s.Store.Now()) },
		"plain":     strings.NewReplacer("`", "").Replace,
		"sentence":  func(text string) string { return strings.TrimSuffix(text, ".") + "." },
		"inc":       func(n int) int { return n + 1 },
		"decision":  func(d scoring.Decision) string { return workshop.DecisionTexts[d] },
		"spaced":    func(code string) string { return code[:len(code)/2] + " " + code[len(code)/2:] },
	}
}

// formatClock writes a duration as the exam's clock does, in minutes and seconds.
func formatClock(d time.Duration) string {
	seconds := int(d.Round(time.Second).Seconds())
	return fmt.Sprintf("%d:%02d", seconds/60, seconds%60)
}

func capital(text string) string {
	initial, width := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(initial)) + text[width:]
}

// Unless returns text if a condition is false.
func Unless(condition bool, text string) string {
	if condition {
		return ""
	}
	return text
}

// withCode renders the code spans in a step's title.
func withCode(title string) template.HTML { return template.HTML(workshop.CodeHTML(title)) }

// momentLink links an instant of a run to its replay. An instant of 0 is unknown.
func momentLink(replay string, micros int64) template.HTML {
	if micros == 0 {
		return ""
	}
	return template.HTML(fmt.Sprintf(`<a class="figure" href="%s&amp;at=%d" aria-label="Replay at %s">%[3]s</a>`,
		template.HTMLEscapeString(replay), micros, formatClock(time.Duration(micros/1e6)*time.Second)))
}

// timeElement writes a time in UTC. The page's script converts it to the reader's time zone.
func timeElement(t time.Time) template.HTML {
	return template.HTML(`<time datetime="` + t.UTC().Format(time.RFC3339) + `">` + workshop.FormatDate(t) + "</time>")
}

// dateField returns the value of a datetime-local input, in UTC.
func dateField(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format("2006-01-02T15:04")
}

// QRCode draws an address as a QR code.
func QRCode(address string) (template.HTML, error) {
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

var frameTitle = regexp.MustCompile(`<title>(?:.*? · )?(.*?)</title>|$`)

// SiteName is the name of the site, which a custom course can change.
func (s *Server) SiteName() string {
	return cmp.Or(html.UnescapeString(string(frameTitle.FindSubmatch(s.Frame)[1])), "Quorum Lab")
}

// bar draws a count as a share of a total. It is SVG, because the content security policy allows no inline width.
func bar(count, total int) template.HTML {
	return template.HTML(fmt.Sprintf(`<span class="bar"><svg viewBox="0 0 %d 1" preserveAspectRatio="none" `+
		`aria-hidden="true"><path d="M0 0h%dv1H0z"/></svg>%[2]d</span>`, total, count))
}
