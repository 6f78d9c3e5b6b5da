package sitecheck

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/site"
)

var (
	siteMarker     = regexp.MustCompile(`/assets/(theme|needs)-[0-9A-Z]{8}\.js`)
	packagedMarker = regexp.MustCompile(`<html[^>]* data-packaged`)
	rootAttribute  = regexp.MustCompile(`<html[^>]* data-root=["']?([^"' >]+)`)
	startsLikePage = regexp.MustCompile(`(?i)^\s*<(!doctype|!--|html)`)
	assetPath      = regexp.MustCompile(`/assets/[\w.-]+`)
	onDemandPath   = regexp.MustCompile(`/assets/([\w-]+\.wasm|prelude-[\w-]+\.json)`)
	commentOrSpace = regexp.MustCompile(`(?s)<!--.*?-->|\s+`)
)

const notFoundPage = "/404.html"

var otherBuild = Finding{
	Text: "Pages are not those of the build that sw.js describes.",
	Fix:  "Upload the whole directory of one build, and clear the host's cache.",
}

func isPage(path string) bool {
	return strings.HasSuffix(path, "/") || strings.HasSuffix(path, ".html")
}

// rootOf returns the path from a page to its site's root. It is "/" if the page does not say.
func rootOf(page []byte) string {
	if match := rootAttribute.FindSubmatch(page); match != nil {
		return string(match[1])
	}
	return "/"
}

// checkPage checks a page as the host serves it. intact says that it has the hash of the build.
func (c *checker) checkPage(file site.OfflineFile, page []byte, intact bool) {
	c.mu.Lock()
	original, packed := c.originals[file.URL]
	if intact {
		original = page
	}
	for _, path := range onDemandPath.FindAll(original, -1) {
		c.modules[string(path)] = true
	}
	c.mu.Unlock()

	if file.URL == notFoundPage && rootOf(page) != c.root.Path && rootOf(page) != c.root.EscapedPath() {
		c.report.add(Finding{
			Text: "The 404 page was built for another subpath, so its styles and links are broken.",
			Fix:  "Build the site with --url " + strings.TrimSuffix(c.root.String(), "/") + ".",
		}, file.URL)
	}
	switch {
	case intact:
	case packed: // otherwise the pack has a finding
		c.comparePage(file.URL, original, page)
	}
}

// comparePage tells a page that the host has rewritten from one that is left over from another build.
func (c *checker) comparePage(path string, original, served []byte) {
	if bytes.Equal(commentOrSpace.ReplaceAll(original, nil), commentOrSpace.ReplaceAll(served, nil)) {
		return
	}
	assets := map[string]bool{}
	for _, asset := range assetPath.FindAll(served, -1) {
		assets[string(asset)] = true
	}
	for _, asset := range assetPath.FindAll(original, -1) {
		if !assets[string(asset)] {
			c.report.add(otherBuild, path)
			return
		}
	}
	c.report.add(Finding{
		Text: "Pages differ from the build in more than comments, so learners may see other text or run other scripts.",
		Fix: "If the pages are outdated, upload them again and clear the host's cache. Otherwise the host adds scripts or " +
			"hides email addresses, which you can turn off in its settings.",
	}, path)
}

// checkEmbedded checks the pages for frames. They are in no pack, so it compares only the scripts that they name.
func (c *checker) checkEmbedded(ctx context.Context) {
	paths := c.manifest.Embedded
	ofBuild := map[string]bool{}
	for _, file := range c.manifest.Files {
		ofBuild[file.URL] = true
	}
	isForeign := func(asset string) bool { return strings.HasSuffix(asset, ".js") && !ofBuild[asset] }
	forEach(ctx, min(len(paths), maxFiles), func(i int) {
		r := c.request(ctx, http.MethodGet, paths[i])
		if r == nil || !c.checkExists(paths[i], r) {
			return
		}
		c.checkHeaders(paths[i], r)
		if !siteMarker.Match(r.body) || slices.ContainsFunc(assetPath.FindAllString(string(r.body), -1), isForeign) {
			c.report.add(otherBuild, paths[i])
		}
	})
}

// checkRoutes checks how the host responds to paths that are not in the manifest.
func (c *checker) checkRoutes(ctx context.Context) {
	if !c.secureContext() {
		c.report.add(Finding{
			Severity: Warning,
			Text:     "The site uses plain HTTP, so browsers do not store it for offline use.",
			Fix:      "Serve it over HTTPS.",
		}, "")
	}
	if r, err := c.fetch(ctx, http.MethodGet, "/no-such-page/"); err == nil && r.status == http.StatusOK {
		c.report.add(Finding{
			Severity: Warning,
			Text:     "The host returns 200 OK for a page that does not exist.",
			Fix:      "Remove the rule for single-page applications, and use /404.html as the error page.",
		}, "")
	}
	// Relative links then lead one directory too far up, which matters only if the site is not at the top.
	r, err := c.fetch(ctx, http.MethodGet, "/lab")
	if err == nil && r.status == http.StatusOK && !strings.HasSuffix(r.url.Path, "/") && c.root.Path != "/" {
		c.report.add(Finding{
			Text: "The host serves a directory's page without the trailing slash, where its scripts do not load.",
			Fix:  "Redirect such paths to the same path with a slash.",
		}, "/lab")
	}
}
