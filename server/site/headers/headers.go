// Package headers holds the answer headers that every host of the site sends:
// the Go server, the Cloudflare Worker, static hosting by a _headers file, and
// Netlify. They stand here once; a test holds netlify.toml to them.
package headers

import (
	"slices"
	"strings"
)

// Header is one name with its value.
type Header struct{ Name, Value string }

// contentSecurityPolicy lets the page load from its own origin only. Go's
// WebAssembly in a Worker needs 'wasm-unsafe-eval'; nothing inline runs.
var contentSecurityPolicy = strings.Join([]string{
	"default-src 'none'",
	"script-src 'self' 'wasm-unsafe-eval'",
	"style-src 'self'",
	"img-src 'self' data:",
	"font-src 'self'",
	"connect-src 'self'",
	"worker-src 'self'",
	"manifest-src 'self'",
	"base-uri 'none'",
	"form-action 'none'",
}, "; ")

// forms are where pages have some that are sent to this server: those of workshops.
var forms = []string{"/class", "/join", "/my/", "/oidc/"}

// EmbedPrefix begins the addresses that other people's pages may show in a frame.
const EmbedPrefix = "/embed/"

// frameless keeps all other pages out of frames.
var frameless = Header{"X-Frame-Options", "DENY"}

// common goes with every answer.
var common = []Header{
	{"Content-Security-Policy", contentSecurityPolicy},
	{"Cross-Origin-Opener-Policy", "same-origin"},
	{"Cross-Origin-Resource-Policy", "same-origin"},
	{"Permissions-Policy", "camera=(), geolocation=(), microphone=(), payment=(), usb=()"},
	// With no-referrer, forms send "Origin: null". On plain HTTP, Origin is the only proof that a form is ours.
	{"Referrer-Policy", "same-origin"},
	{"X-Content-Type-Options", "nosniff"},
}

// framedNowhere is what answers outside of EmbedPrefix carry.
var framedNowhere = append([]Header{{"Content-Security-Policy", contentSecurityPolicy + "; frame-ancestors 'none'"}, frameless}, common[1:]...)

var withForms = append([]Header{{"Content-Security-Policy", strings.Replace(framedNowhere[0].Value, "form-action 'none'", "form-action 'self'", 1)}}, framedNowhere[1:]...)

// inLMS is for the pages of LTI. An LMS shows them in a frame or a pop-up window, from a host that its registration does
// not name, and their forms return to it through redirects. They act on a signed launch and never on a cookie alone.
var inLMS = append([]Header{{"Content-Security-Policy", strings.TrimSuffix(contentSecurityPolicy, "; form-action 'none'")}}, common[2:]...)

// Security are the headers that go with the answer at a path.
func Security(path string) []Header {
	if strings.HasPrefix(path, EmbedPrefix) {
		return common
	}
	if strings.HasPrefix(path, "/lti/") {
		return inLMS
	}
	if slices.ContainsFunc(forms, func(prefix string) bool { return strings.HasPrefix(path, prefix) }) {
		return withForms
	}
	return framedNowhere
}

// StrictTransport goes with every answer over TLS, a year long. Plain http
// must not carry it (RFC 6797, section 7.2).
var StrictTransport = Header{"Strict-Transport-Security", "max-age=31536000; includeSubDomains"}

// The two ways to be cached. Under /assets/ a name holds the hash of its
// content, so an answer never goes stale; everything else is asked for again,
// and answered by 304 while its ETag holds.
const (
	Immutable  = "public, max-age=31536000, immutable"
	Revalidate = "public, max-age=0, must-revalidate"
)

// AssetPrefix begins the path of every file whose name holds its hash.
const AssetPrefix = "/assets/"

// CacheControl is the value of that header for a path.
func CacheControl(path string) string {
	if strings.HasPrefix(path, AssetPrefix) {
		return Immutable
	}
	return Revalidate
}
