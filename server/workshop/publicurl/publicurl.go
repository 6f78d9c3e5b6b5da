// Package publicurl determines the URL at which other devices reach this server.
package publicurl

import (
	"fmt"
	"net/url"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// subpath matches paths that need no escaping in a URL, a cookie or an HTML attribute.
var subpath = regexp.MustCompile(`^(/[A-Za-z0-9._~-]+)*$`)

var defaultPorts = map[string]string{"http": ":80", "https": ":443"}

// Parse validates a public URL. In the result, scheme and host have the form of a browser's
// Origin header, and the path has no trailing slash.
func Parse(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || defaultPorts[u.Scheme] == "" {
		return nil, fmt.Errorf("expected an address such as https://lab.example.org, not %q", text)
	}
	if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return nil, fmt.Errorf("%q must not have a user name, query or fragment", u.Redacted())
	}
	if port, err := strconv.ParseUint(u.Port(), 10, 16); u.Port() != "" && (err != nil || port == 0) {
		return nil, fmt.Errorf("the port of %q must be between 1 and 65535", text)
	}
	prefix := strings.TrimRight(u.Path, "/")
	if !subpath.MatchString(prefix) || prefix != "" && path.Clean(prefix) != prefix {
		return nil, fmt.Errorf("the path of %q must consist of names made of letters, digits and . _ ~ -", text)
	}
	host := strings.TrimSuffix(strings.ToLower(u.Host), defaultPorts[u.Scheme])
	return &url.URL{Scheme: u.Scheme, Host: host, Path: prefix}, nil
}
