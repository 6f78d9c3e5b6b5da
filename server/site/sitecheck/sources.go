package sitecheck

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"
)

var (
	schemeSource = regexp.MustCompile(`^(?i)([a-z][a-z0-9+.-]*):$`)
	// The groups are the scheme, host, port and path. Browsers ignore a query or a fragment.
	hostSource = regexp.MustCompile(
		`^(?i)(?:([a-z][a-z0-9+.-]*)://)?(\*|(?:\*\.)?[a-z0-9.-]+)(?::(\*|\d+))?(?:(/[^?#]*).*)?$`)

	defaultPorts = map[string]string{"http": "80", "https": "443"}
)

// sourceMatches reports whether a source expression allows a URL, which is of the site's own origin or a data: URL.
// It follows "Does url match expression in origin with redirect count?" of Content Security Policy Level 3.
func sourceMatches(source string, target *url.URL) bool {
	if match := schemeSource.FindStringSubmatch(source); match != nil {
		return schemeMatches(match[1], target)
	}
	if target.Scheme == "data" {
		return false // not even * allows it
	}
	if source == "*" || strings.EqualFold(source, "'self'") {
		return true
	}
	match := hostSource.FindStringSubmatch(source)
	if match == nil {
		return false // another keyword, a nonce, a hash or an error
	}
	return schemeMatches(cmp.Or(match[1], target.Scheme), target) &&
		hostMatches(match[2], target) &&
		portMatches(match[3], target) &&
		pathMatches(match[4], target)
}

func schemeMatches(scheme string, target *url.URL) bool {
	scheme = strings.ToLower(scheme)
	return scheme == target.Scheme || scheme == "http" && target.Scheme == "https"
}

// hostMatches lets a wildcard stand for one label or more.
func hostMatches(pattern string, target *url.URL) bool {
	pattern = strings.ToLower(pattern)
	host := strings.ToLower(target.Hostname())
	if suffix, isWildcard := strings.CutPrefix(pattern, "*"); isWildcard {
		return strings.HasSuffix(host, suffix)
	}
	return host == pattern
}

// portMatches takes a source without a port to mean the default port, and not any port.
func portMatches(port string, target *url.URL) bool {
	defaultPort := defaultPorts[target.Scheme]
	return port == "*" || cmp.Or(port, defaultPort) == cmp.Or(target.Port(), defaultPort)
}

// pathMatches takes a path that ends in a slash as a prefix, and any other as one file. Case matters only here.
func pathMatches(path string, target *url.URL) bool {
	if decoded, err := url.PathUnescape(path); err == nil {
		path = decoded
	}
	if path == "" || strings.HasSuffix(path, "/") {
		return strings.HasPrefix(target.Path, path)
	}
	return target.Path == path
}
