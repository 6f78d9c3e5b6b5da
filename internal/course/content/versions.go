package content

import (
	"regexp"
	"sync"

	"go.yaml.in/yaml/v4"

	builtin "quorumlab/content"
	"quorumlab/internal/etcdversion"
	"quorumlab/internal/recovery"
)

// Versions are the versions and dates that texts name, by their names.
var Versions = sync.OnceValue(func() map[string]string {
	versions := map[string]string{
		"etcd.lab":            etcdversion.Default.String(),
		"etcd.oldest.release": etcdversion.Oldest.String(),
		"etcd.newest.release": etcdversion.Newest.String(),
		"etcd.newest":         etcdversion.Newest.Series(),
		"etcd.previous":       etcdversion.Version{Minor: etcdversion.Newest.Minor - 1}.Series(),
		"script.version":      recovery.Version(),
		"script.checksum":     recovery.SHA256(),
	}
	if err := yaml.Unmarshal(builtin.Versions, &versions); err != nil {
		panic(err) // the file is part of the program
	}
	return versions
})

var versionName = regexp.MustCompile(`\{\{[a-z]+(\.[a-z]+)+\}\}`)

// fillVersions puts them where a text names them. Other words in such braces are
// left as they are: what an exercise draws is named like that, and templates of
// kubectl are too.
func fillVersions(text []byte) []byte {
	return versionName.ReplaceAllFunc(text, func(name []byte) []byte {
		if version, ok := Versions()[string(name[2:len(name)-2])]; ok {
			return []byte(version)
		}
		return name
	})
}
