package realetcd

import (
	"path"
	"regexp"
	"strings"

	"quorumlab/internal/etcdversion"
)

// OnEveryVersion returns the script, followed by a copy for each other version that a simulation can run. A copy has a
// name such as lessons/elections@3.7.
func (s *Script) OnEveryVersion() []*Script {
	scripts := []*Script{s}
	for _, version := range etcdversion.Choices()[1:] {
		other := *s
		other.Name += "@" + version.Series()
		other.World.Etcd = version.Setting()
		scripts = append(scripts, &other)
	}
	return scripts
}

// isSelectedBy reports whether a name is the script's own, its group or its last part, each with a version or without.
// A name without a version selects all of them, and "@3.7" selects everything that runs on 3.7.
func (s *Script) isSelectedBy(name string) bool {
	name, version, hasVersion := strings.Cut(name, "@")
	if hasVersion && !strings.HasPrefix(s.World.EtcdRelease(), version+".") {
		return false
	}
	own, _, _ := strings.Cut(s.Name, "@")
	return name == "" && hasVersion || name == own || name == path.Dir(own) || name == path.Base(own)
}

var (
	boxCorner = regexp.MustCompile(`[┌┬┐├┼┤└┴┘]`)
	boxLine   = strings.NewReplacer("─", "-", "│", "|")
)

// asDefaultVersion replaces the version numbers in output with those of the default, which a lesson shows.
func (s *Script) asDefaultVersion(output string) string {
	version, _ := etcdversion.Choose(s.World.Etcd)
	numbers := strings.NewReplacer(version.String(), etcdversion.Default.String(), version.Cluster(), etcdversion.Default.Cluster())
	return numbers.Replace(output)
}

func asciiTables(output string) string {
	return boxCorner.ReplaceAllString(boxLine.Replace(output), "+")
}
