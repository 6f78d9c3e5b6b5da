package sitecheck

import (
	"slices"
	"strings"
)

// policy is one Content Security Policy: the sources of each directive, in lower case.
type policy map[string][]string

// policiesOf returns the policies of a response. A browser enforces all of them.
func policiesOf(r *response) []policy {
	var policies []policy
	all := strings.ToLower(strings.Join(r.header.Values("Content-Security-Policy"), ","))
	for text := range strings.SplitSeq(all, ",") {
		p := policy{}
		for directive := range strings.SplitSeq(text, ";") {
			words := strings.Fields(directive)
			if len(words) > 0 && p[words[0]] == nil { // the first of repeated directives counts
				p[words[0]] = words[1:]
			}
		}
		policies = append(policies, p)
	}
	return policies
}

// allows reports whether the first of the directives that the policy has lists one of the sources.
func (p policy) allows(directives, sources []string) bool {
	for _, directive := range directives {
		if listed, found := p[directive]; found {
			return slices.ContainsFunc(listed, func(source string) bool {
				return slices.Contains(sources, strings.TrimSuffix(source, "/"))
			})
		}
	}
	return true
}

// checkPolicy reports what a Content Security Policy blocks, but the lab needs.
func (c *checker) checkPolicy(file string, r *response) {
	host := strings.ToLower(c.root.Host)
	self := []string{"'self'", "*", c.root.Scheme + ":", host, c.root.Scheme + "://" + host}
	if _, parent, found := strings.Cut(host, "."); found {
		self = append(self, "*."+parent, c.root.Scheme+"://*."+parent)
	}
	needs := []struct {
		what       string
		directives []string // each is the fallback of the one before it
		sources    []string // any of them is enough
	}{
		{"WebAssembly", []string{"script-src", "default-src"}, []string{"'wasm-unsafe-eval'", "'unsafe-eval'"}},
		{"the site's scripts", []string{"script-src", "default-src"}, self},
		{"the site's styles", []string{"style-src", "default-src"}, self},
		{"the download of the lab", []string{"connect-src", "default-src"}, self},
		{"Workers", []string{"worker-src", "child-src", "script-src", "default-src"}, self},
	}
	for _, p := range policiesOf(r) {
		for _, need := range needs {
			if !p.allows(need.directives, need.sources) {
				c.report.add(Finding{
					Text: "The Content Security Policy blocks " + need.what + ".",
					Fix:  "Add " + need.sources[0] + " to " + need.directives[0] + ", in every policy that the host sends.",
				}, file)
			}
		}
		if slices.Contains(p["script-src"], "'strict-dynamic'") {
			c.report.add(Finding{
				Text: "The Content Security Policy has 'strict-dynamic', so the site does not work offline.",
				Fix:  "Remove 'strict-dynamic' from script-src.",
			}, file)
		}
	}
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
