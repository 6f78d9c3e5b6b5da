// Package sitecheck tells the owner of a deployed site whether its host serves the right files, media types,
// compression and headers. It compares the site with the manifest in its own service worker, so it needs neither the
// site's course nor its release. Nothing that the host sends is trusted.
package sitecheck

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"quorumlab/internal/readable"
	"quorumlab/server/site"
)

const (
	concurrentRequests = 4
	maxFiles           = 20_000
)

type checker struct {
	*client
	report   *Report
	manifest *site.OfflineManifest
	progress func(done, total int64)

	mu        sync.Mutex
	requested map[string]bool
	originals map[string][]byte // pages as the packs have them, by path
	modules   map[string]bool   // paths of the WebAssembly files that pages name
}

// Check checks the site that has a page at the address. It returns an error if there is no such site, or if the check
// could not finish. The error's text is safe for a terminal. progress may be nil, and is not called concurrently.
func Check(ctx context.Context, address string, limits Limits, progress func(done, total int64)) (*Report, error) {
	start, err := parseAddress(address)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, limits.Time, fmt.Errorf("it took longer than %s", limits.Time))
	defer cancel()
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	c := &checker{
		client:    newClient(start, limits, abort),
		report:    &Report{},
		progress:  progress,
		requested: map[string]bool{},
		originals: map[string][]byte{},
		modules:   map[string]bool{},
	}
	defer c.http.CloseIdleConnections()

	err = c.findRoot(ctx)
	if err == nil && c.loadManifest(ctx) {
		c.checkPacks(ctx)
		c.checkFiles(ctx)
		c.checkEmbedded(ctx)
		c.checkModules(ctx)
		c.checkRoutes(ctx)
	}
	if ctx.Err() != nil {
		return nil, fmt.Errorf("the check of %s did not finish: %w", start, context.Cause(ctx))
	}
	if err != nil {
		return nil, err
	}
	c.report.URL = c.root.String()
	c.report.Files = len(c.requested)
	c.report.sort()
	return c.report, nil
}

func parseAddress(address string) (*url.URL, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return nil, fmt.Errorf("expected a URL that starts with http:// or https://, not %q", address)
	}
	if u.User != nil {
		return nil, errors.New("the URL must not contain a user name or password")
	}
	return &url.URL{Scheme: u.Scheme, Host: u.Host, Path: "/" + strings.TrimPrefix(u.Path, "/")}, nil
}

// findRoot changes c.root from the address of any page to that of its site.
func (c *checker) findRoot(ctx context.Context) error {
	start := c.root
	page, err := c.fetchURL(ctx, http.MethodGet, start)
	if redirect, ok := errors.AsType[*foreignRedirect](err); ok {
		target := url.URL{Scheme: redirect.to.Scheme, Host: redirect.to.Host, Path: redirect.to.Path}
		return fmt.Errorf("%s redirects to %s; if that is your site, check that URL instead",
			start, readable.Text(target.String()))
	}
	if err != nil {
		return fmt.Errorf("cannot load %s: %s", start, readable.Text(err.Error()))
	}
	if page.status != http.StatusOK {
		return fmt.Errorf("%s returned %s; the URL must be public, and include the site's subpath if it has one",
			start, statusText(page.status))
	}
	if !siteMarker.Match(page.body) {
		return fmt.Errorf("%s is not a page of a Quorum Lab site; include the site's subpath if it has one", start)
	}
	if packagedMarker.Match(page.body) {
		return fmt.Errorf("%s is a SCORM package; only a site from `quorumlab site --out` can be checked", start)
	}
	// A host may serve /dir without a redirect to /dir/, from which the page's relative root is meant.
	directory := *page.url
	if !strings.HasSuffix(directory.Path, ".html") && !strings.HasSuffix(directory.Path, "/") {
		directory.Path += "/"
	}
	root := directory.ResolveReference(&url.URL{Path: rootOf(page.body)})
	c.root = &url.URL{Scheme: start.Scheme, Host: start.Host, Path: strings.TrimSuffix(root.Path, "/") + "/"}
	return nil
}

// loadManifest reports whether the site has a service worker that lists its files.
func (c *checker) loadManifest(ctx context.Context) bool {
	worker := c.get(ctx, site.WorkerPath)
	if worker == nil {
		c.report.add(Finding{
			Severity: Warning,
			Text:     "No other file was checked, because sw.js lists them.",
			Fix:      "Run the check again once the host serves sw.js.",
		}, "")
		return false
	}
	manifest, err := site.ParseWorker(worker.body)
	if err == nil && len(manifest.Files)+len(manifest.Packs) > maxFiles {
		err = fmt.Errorf("it lists more than %d files", maxFiles)
	}
	if err != nil {
		c.report.add(Finding{
			Text: "The service worker is not that of a built site, so no other file was checked: " + err.Error() + ".",
			Fix:  "Upload sw.js unchanged, and turn off minification on the host. A preview server cannot be checked.",
		}, site.WorkerPath)
		return false
	}
	if len(manifest.Packs) == 0 {
		c.report.add(Finding{
			Text: "The site is older than release 20270106.0549, so no other file was checked.",
			Fix:  fixRebuild,
		}, site.WorkerPath)
		return false
	}
	c.manifest = manifest
	c.checkHeaders(site.WorkerPath, worker)
	return true
}

// request returns nil after reporting that there was no valid response.
func (c *checker) request(ctx context.Context, method, path string) *response {
	c.mu.Lock()
	c.requested[path] = true
	if c.progress != nil && c.manifest != nil {
		total := len(c.manifest.Files) + len(c.manifest.Embedded) + len(c.modules)
		c.progress(int64(min(len(c.requested), total)), int64(total))
	}
	c.mu.Unlock()
	r, err := c.fetch(ctx, method, path)
	if err == nil {
		return r
	}
	fix := "Check the host's logs and its settings for compression, and run the check again."
	if _, ok := errors.AsType[*foreignRedirect](err); ok {
		fix = "Serve every file from the site's own origin. Pages load nothing from other hosts."
	}
	c.report.add(Finding{Text: "Files could not be downloaded: " + err.Error() + ".", Fix: fix}, path)
	return nil
}

// get returns nil after reporting that the host does not have a file.
func (c *checker) get(ctx context.Context, path string) *response {
	r := c.request(ctx, http.MethodGet, path)
	if r == nil || !c.checkExists(path, r) {
		return nil
	}
	return r
}

func (c *checker) checkExists(path string, r *response) bool {
	switch {
	case r.status == http.StatusNotFound || r.status == http.StatusGone:
		c.report.add(missingFiles, path)
	case r.status != http.StatusOK:
		c.report.add(Finding{
			Text: "The host returns " + statusText(r.status) + ".",
			Fix:  "Check the host's access rules, rate limits and logs.",
		}, path)
	case !isPage(path) && r.mediaType() == "text/html" && startsLikePage.Match(r.body):
		c.report.add(missingFiles, path)
	default:
		return true
	}
	return false
}

func statusText(status int) string {
	return strings.TrimSpace(fmt.Sprintf("%d %s", status, http.StatusText(status)))
}

// forEach calls check for the indexes below count, a few at a time, until the context ends.
func forEach(ctx context.Context, count int, check func(index int)) {
	var group errgroup.Group
	group.SetLimit(concurrentRequests)
	for i := 0; i < count && ctx.Err() == nil; i++ {
		group.Go(func() error {
			check(i)
			return nil
		})
	}
	_ = group.Wait() // no call fails
}
