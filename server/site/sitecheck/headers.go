package sitecheck

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/site"
	"quorumlab/server/site/headers"
)

// mediaTypes has the files that browsers refuse with another type. The first type is the one to recommend.
var mediaTypes = map[string][]string{
	".css":  {"text/css"},
	".html": {"text/html"},
	".js":   {"text/javascript", "application/javascript", "application/x-javascript"},
	".svg":  {"image/svg+xml"},
}

const (
	worthCompressing = 10 << 10  // bytes
	shortCacheLife   = time.Hour // the most for a page, and the least for an asset
	fixHeaders       = "Send the headers that the site's _headers file lists, if the host lets you set headers."
)

// checkHeaders checks the response for a file that exists.
func (c *checker) checkHeaders(file string, r *response) {
	extension := path.Ext(file)
	if isPage(file) {
		extension = ".html"
	}
	if accepted, strict := mediaTypes[extension]; strict && !slices.Contains(accepted, r.mediaType()) {
		c.reportMediaType(file, r, accepted[0])
	}
	isText := slices.Contains([]string{".css", ".html", ".js", ".json"}, extension)
	if isText && len(r.body) >= worthCompressing && r.encoding() == "" {
		c.report.add(Finding{
			Severity: Warning,
			Text:     "Text files are sent without compression, so pages load more slowly.",
			Fix:      "Turn on gzip or brotli for HTML, JavaScript, CSS and JSON.",
		}, file)
	}
	c.checkCaching(file, r)
	if isPage(file) {
		c.checkSecurity(file, r)
	}
	// A Worker follows the policy of its own script, and not that of its page.
	if isPage(file) || isWorker(file) || file == site.WorkerPath {
		c.checkPolicy(file, r)
	}
}

func (c *checker) reportMediaType(file string, r *response, want string) {
	c.report.add(Finding{
		Text: fmt.Sprintf("Files have the media type %q instead of %s, so browsers refuse them.", r.mediaType(), want),
		Fix:  "Set their Content-Type to " + want + " on the host.",
	}, file)
}

var maxAge = regexp.MustCompile(`(?:^|[ ,])max-age=(\d{1,9})`)

func (c *checker) checkCaching(file string, r *response) {
	control := strings.ToLower(strings.Join(r.header.Values("Cache-Control"), ","))
	var life time.Duration
	revalidated := strings.Contains(control, "no-cache") || strings.Contains(control, "no-store")
	if match := maxAge.FindStringSubmatch(control); match != nil && !revalidated {
		seconds, _ := strconv.Atoi(match[1]) // it has only digits
		life = time.Duration(seconds) * time.Second
	}
	switch {
	case strings.HasPrefix(file, headers.AssetPrefix) && life < shortCacheLife:
		c.report.add(Finding{
			Severity: Warning,
			Text:     "Files that never change are not cached for long, so browsers request them again.",
			Fix:      "Send Cache-Control: " + headers.Immutable + " under " + headers.AssetPrefix + ".",
		}, file)
	case (isPage(file) || file == site.WorkerPath) && life > shortCacheLife:
		c.report.add(Finding{
			Severity: Warning,
			Text:     "Files that change with each deployment are cached for more than an hour, so updates arrive late.",
			Fix:      "Send Cache-Control: " + headers.Revalidate + " outside " + headers.AssetPrefix + ".",
		}, file)
	}
}

func (c *checker) checkSecurity(page string, r *response) {
	var missing []string
	for _, header := range headers.Security(headers.EmbedPrefix) { // those that every page has
		if r.header.Get(header.Name) == "" {
			missing = append(missing, header.Name)
		}
	}
	if len(missing) > 0 {
		text := "Security headers are missing: " + strings.Join(missing, ", ") + "."
		c.report.add(Finding{Severity: Warning, Text: text, Fix: fixHeaders}, page)
	}
	embedded := strings.HasPrefix(page, headers.EmbedPrefix)
	switch framing := framingOf(r); {
	case embedded && framing == framedByNoOtherSite:
		c.report.add(Finding{
			Severity: Warning,
			Text:     "Other sites cannot embed the lab.",
			Fix:      "Send neither X-Frame-Options nor frame-ancestors under " + headers.EmbedPrefix + ".",
		}, page)
	case !embedded && framing == framedByAnySite:
		c.report.add(Finding{
			Severity: Warning,
			Text:     "Any site can show these pages in a frame, which allows clickjacking.",
			Fix:      "Send X-Frame-Options: DENY outside " + headers.EmbedPrefix + ", if the host lets you set headers.",
		}, page)
	}
}
