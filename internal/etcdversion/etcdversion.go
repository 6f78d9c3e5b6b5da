// Package etcdversion identifies the etcd releases that the lab models. Behavior depends on the minor version only.
//
// May import: nothing.
package etcdversion

import (
	"fmt"
	"path"
	"strconv"
	"strings"
)

// Version is the release 3.Minor.Patch.
type Version struct{ Minor, Patch int }

// releases has one release of each modelled minor version, oldest first: the one that the model was compared with.
// Flags, the sandbox, the lessons' text and the records of real etcd all take their versions from here.
var releases = []Version{{5, 36}, {6, 16}, {7, 4}}

// Default is the release that runs where no setting, binary or image selects another.
var Default = releases[1]

// The first and the last modelled release.
var (
	Oldest = releases[0]
	Newest = releases[len(releases)-1]
)

// Releases lists the modelled releases, oldest first.
func Releases() []string { return names(releases, Version.String) }

func names(versions []Version, name func(Version) string) (all []string) {
	for _, v := range versions {
		all = append(all, name(v))
	}
	return all
}

// Parse reads a version such as "3.6.6", "v3.6.6" or "3.6.6-0". The error names the modelled versions.
func Parse(text string) (Version, error) {
	release, _, _ := strings.Cut(strings.TrimPrefix(text, "v"), "-")
	if parts := strings.Split(release, "."); len(parts) == 3 && parts[0] == "3" {
		minor, _ := strconv.Atoi(parts[1])
		patch, err := strconv.ParseUint(parts[2], 10, 8)
		if err == nil && minor >= Oldest.Minor && minor <= Newest.Minor {
			return Version{minor, int(patch)}, nil
		}
	}
	patterns := names(releases, func(v Version) string { return v.Series() + ".x" })
	return Version{}, fmt.Errorf("the lab does not simulate etcd %s; use %s, such as v%s",
		text, either(patterns), strings.Join(Releases(), ", v"))
}

// either joins alternatives, as in "a, b or c".
func either(words []string) string {
	last := len(words) - 1
	if last == 0 {
		return words[0]
	}
	return strings.Join(words[:last], ", ") + " or " + words[last]
}

// OfImage returns the version in the tag of a container image.
func OfImage(image string) (Version, error) {
	name, _, _ := strings.Cut(path.Base(image), "@")
	_, tag, tagged := strings.Cut(name, ":")
	if !tagged {
		tag = "latest"
	}
	return Parse(tag)
}

// String returns a version such as "3.6.16".
func (v Version) String() string { return v.Series() + "." + strconv.Itoa(v.Patch) }

// Series returns a version such as "3.6".
func (v Version) Series() string { return "3." + strconv.Itoa(v.Minor) }

// Cluster returns the form that cluster and storage versions have, such as "3.6.0".
func (v Version) Cluster() string { return v.Series() + ".0" }
