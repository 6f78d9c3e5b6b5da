package sitecheck

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"quorumlab/server/site"
)

// policy is one Content Security Policy: the values of each directive, by its name in lower case.
type policy map[string][]string

// policiesOf returns the policies of a response. A browser enforces all of them.
func policiesOf(r *response) []policy {
	var policies []policy
	for text := range strings.SplitSeq(strings.Join(r.header.Values("Content-Security-Policy"), ","), ",") {
		p := policy{}
		for directive := range strings.SplitSeq(text, ";") {
			words := strings.Fields(directive)
			if len(words) == 0 {
				continue
			}
			if name := strings.ToLower(words[0]); !p.has(name) { // the first of repeated directives counts
				p[name] = words[1:]
			}
		}
		policies = append(policies, p)
	}
	return policies
}

func (p policy) has(directive string) bool {
	_, found := p[directive]
	return found
}

func (p policy) lists(directive, keyword string) bool {
	return slices.ContainsFunc(p[directive], func(value string) bool { return strings.EqualFold(value, keyword) })
}

// effective returns the first of the directives that the policy has, or else default-src. Without that, it returns "",
// and everything is allowed.
func (p policy) effective(directives ...string) string {
	for _, directive := range slices.Concat(directives, []string{"default-src"}) {
		if p.has(directive) {
			return directive
		}
	}
	return ""
}

var (
	scriptDirectives = []string{"script-src-elem", "script-src"}
	workerDirectives = []string{"worker-src", "child-src", "script-src"}
)

// need is something that a page or a Worker loads.
type need struct {
	what       string
	severity   Severity
	directives []string // each is the fallback of the one before it
	urls       []*url.URL
}

func isWorker(file string) bool {
	return strings.Contains(file, ".worker-")
}

// needsOf returns what a page, a Worker or the service worker loads. A source can have a path, so these are the URLs of
// the real files.
func (c *checker) needsOf(file string) []need {
	at := func(file string) *url.URL {
		return &url.URL{Scheme: c.root.Scheme, Host: c.root.Host, Path: c.root.Path + strings.TrimPrefix(file, "/")}
	}
	var all, labs, workers []*url.URL
	byExtension := map[string][]*url.URL{}
	for _, f := range c.manifest.Files {
		all = append(all, at(f.URL))
		switch extension := path.Ext(f.URL); {
		case f.Lab && f.Compressed:
			labs = append(labs, at(f.URL+".gz"))
		case f.Lab:
			labs = append(labs, at(f.URL))
		case isWorker(f.URL):
			workers = append(workers, at(f.URL))
		default:
			byExtension[extension] = append(byExtension[extension], at(f.URL))
		}
	}
	connect := []string{"connect-src"}
	var needs []need
	if c.secureContext() && file == site.WorkerPath {
		needs = append(needs, need{"the offline copy", Problem, connect, all})
	}
	if c.secureContext() && isPage(file) {
		needs = append(needs, need{"the offline copy", Problem, workerDirectives, []*url.URL{at(site.WorkerPath)}})
	}
	if isPage(file) || isWorker(file) {
		needs = append(needs,
			need{"Workers", Problem, workerDirectives, workers},
			need{"the download of the lab", Problem, connect, labs})
	}
	if isPage(file) {
		icons := &url.URL{Scheme: "data"} // in the style sheets
		needs = append(needs,
			need{"the site's scripts", Problem, scriptDirectives, byExtension[".js"]},
			need{"the site's styles", Problem, []string{"style-src-elem", "style-src"}, byExtension[".css"]},
			need{"the site's fonts", Warning, []string{"font-src"}, byExtension[".woff2"]},
			need{"the site's images", Warning, []string{"img-src"}, append(byExtension[".svg"], icons)})
	}
	return needs
}

// checkPolicy reports what the policies of a page, a Worker or the service worker block, but the site needs.
// testdata/policies.txt has its verdicts, which are tested against Chromium.
func (c *checker) checkPolicy(file string, r *response) {
	blocks := func(severity Severity, what, fix string) {
		c.report.add(Finding{
			Severity: severity,
			Text:     "The Content Security Policy blocks " + what + ".",
			Fix:      fix + ", in every policy that the host sends.",
		}, file)
	}
	needs := c.needsOf(file)
	for _, p := range policiesOf(r) {
		for _, need := range needs {
			if fix := p.fixFor(need); fix != "" {
				blocks(need.severity, need.what, fix)
			}
		}
		if file == site.WorkerPath {
			continue
		}
		// A page compiles nothing itself, but the Workers of the offline copy get the policy of the home page.
		eval := p.effective("script-src")
		if eval != "" && !p.lists(eval, "'wasm-unsafe-eval'") && !p.lists(eval, "'unsafe-eval'") {
			blocks(Problem, "WebAssembly", "Add 'wasm-unsafe-eval' to "+eval)
		}
		if p.lists("require-trusted-types-for", "'script'") {
			blocks(Problem, "Workers and generated HTML", "Remove require-trusted-types-for")
		}
		if !isPage(file) {
			continue
		}
		if what := p.sandboxBlocks(); what != "" {
			blocks(Problem, what, "Remove the sandbox directive")
		}
		if p.has("upgrade-insecure-requests") && !c.secureContext() {
			blocks(Problem, "the site's scripts on plain HTTP", "Use HTTPS, or remove upgrade-insecure-requests")
		}
		for directive := range p {
			switch {
			case !p.lists(directive, "'strict-dynamic'"):
			case directive == p.effective(scriptDirectives...):
				// It turns off every source but nonces and hashes, and the site's script elements have neither.
				blocks(Problem, "the site's scripts with 'strict-dynamic'", "Remove 'strict-dynamic'")
			default: // static/src/offline/files.ts refuses it in any directive
				blocks(Problem, "the offline copy with 'strict-dynamic'", "Remove 'strict-dynamic'")
			}
		}
	}
}

// fixFor returns how to make the policy allow a need, or "" if it does already.
func (p policy) fixFor(n need) string {
	directive := p.effective(n.directives...)
	if directive == "" {
		return ""
	}
	var missing []string
	for _, target := range n.urls {
		switch {
		case slices.ContainsFunc(p[directive], func(source string) bool { return sourceMatches(source, target) }):
		case target.Scheme == "data":
			missing = append(missing, "data:")
		default:
			missing = append(missing, "'self'")
		}
	}
	if missing == nil {
		return ""
	}
	return "Add " + strings.Join(slices.Compact(missing), " and ") + " to " + directive
}

// sandboxBlocks returns the most important thing that a page's sandbox directive blocks, or "".
func (p policy) sandboxBlocks() string {
	allows := func(token string) bool { return p.lists("sandbox", token) }
	switch {
	case !p.has("sandbox"):
		return ""
	case !allows("allow-scripts") || !allows("allow-same-origin"):
		return "the site's scripts with its sandbox"
	case !allows("allow-forms"):
		return "forms, such as questions"
	case !allows("allow-popups"):
		return "links that open a new tab"
	case !allows("allow-downloads"):
		return "saving runs and progress as files"
	}
	return ""
}

type framing int

const (
	framedByAnySite framing = iota
	framedByListedSites
	framedByNoOtherSite
)

// framingOf returns who may show a page in a frame. Browsers ignore X-Frame-Options if a policy has frame-ancestors.
func framingOf(r *response) framing {
	result := framedByAnySite
	decided := false
	for _, p := range policiesOf(r) {
		ancestors, found := p["frame-ancestors"]
		decided = decided || found
		namesOthers := slices.ContainsFunc(ancestors, func(source string) bool { return !strings.HasPrefix(source, "'") })
		switch {
		case !found || slices.Contains(ancestors, "*"):
		case namesOthers:
			result = max(result, framedByListedSites)
		default:
			result = framedByNoOtherSite
		}
	}
	option := strings.ToUpper(r.header.Get("X-Frame-Options"))
	if !decided && (strings.Contains(option, "DENY") || strings.Contains(option, "SAMEORIGIN")) {
		return framedByNoOtherSite
	}
	return result
}
