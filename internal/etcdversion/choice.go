package etcdversion

import (
	"fmt"
	"slices"
	"strings"
)

// Choices lists the releases that a whole simulation can run, starting with the default. Older ones exist only as
// binaries and images, to upgrade from.
func Choices() []Version { return slices.Clone(releases[slices.Index(releases, Default):]) }

// ChoiceList names the choices, as in "3.6 or 3.7".
func ChoiceList() string { return either(names(Choices(), Version.Series)) }

// Choose reads a user's choice, such as "3.7", "v3.7" or "3.7.4". The empty text selects the default.
func Choose(text string) (Version, error) {
	name := strings.TrimPrefix(text, "v")
	for _, v := range Choices() {
		if text == "" || name == v.Series() || name == v.String() {
			return v, nil
		}
	}
	return Version{}, fmt.Errorf("expected %s (the lab simulates %s), not %.40q",
		ChoiceList(), strings.Join(names(Choices(), Version.String), ", "), text)
}

// Setting returns the value of a world's etcd field that selects v. It is empty for the default, so that choosing the
// default changes no recording, link or hash.
func (v Version) Setting() string {
	if v.Minor == Default.Minor {
		return ""
	}
	return v.Series()
}

// ForStorage returns the choice that can open a database with a storage version such as "3.7.0". A database from
// before 3.6 has none. For a version that the lab does not know, it returns the default.
func ForStorage(storage string) Version {
	for _, v := range Choices() {
		if storage == v.Cluster() {
			return v
		}
	}
	return Default
}
