package scenario

import "regexp"

var ownLine = regexp.MustCompile(`(?m)^lab: .*\n`)

// WithoutOwn takes out of what a tool wrote to stderr the lines that the lab adds
// to those of the real one: they begin with "lab: ".
func WithoutOwn(stderr string) string { return ownLine.ReplaceAllString(stderr, "") }
