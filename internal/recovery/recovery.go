// Package recovery provides etcd-recover.sh, the script behind the production procedures. The site, the CLI and the lab's
// mirror all offer the bytes that [Script] returns.
//
// A run's plan gathers facts from every host. The steps and the rollback read only those, so an interrupted run
// continues from its directory. Markers on the hosts say which run is unfinished, and which was the last. Each
// procedure's page takes its steps from the script, and internal/test/realetcd/procedures runs it with one fault at a
// time.
//
// May import: nothing.
package recovery

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"strings"
	"sync"
)

// The names under which the script and its checksum are downloaded.
const (
	FileName         = "etcd-recover.sh"
	ChecksumFileName = FileName + ".sha256"
)

//go:embed script/*.sh
var sources embed.FS

// parts are joined in this order. Only the first and the last depend on their place.
var parts = []string{
	"base", "settings", "remote", "inspect", "control", "survey", "status", "checks", "certificates", "runs",
	"restore", "salvage", "fence", "replace", "backup", "defragment", "rolling", "rotate", "upgrade", "main",
}

func source(part string) string {
	text, _ := sources.ReadFile("script/" + part + ".sh") // TestEveryPartIsIncluded checks the names
	return string(text)
}

// Script returns the whole file. Its version is derived from the sources, so no two files have the same.
var Script = sync.OnceValue(func() string {
	var texts []string
	for _, part := range parts {
		texts = append(texts, source(part))
	}
	text := strings.Join(texts, "\n")
	return strings.Replace(text, ".source\n", fmt.Sprintf(".%.4x\n", sha256.Sum256([]byte(text))), 1)
})

// Version returns what `etcd-recover.sh version` prints.
func Version() string {
	_, rest, _ := strings.Cut(Script(), "\nVERSION=")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}

// SHA256 returns the script's checksum in hexadecimal.
func SHA256() string { return fmt.Sprintf("%x", sha256.Sum256([]byte(Script()))) }

// Checksum returns the file that `sha256sum --check` reads.
func Checksum() string { return SHA256() + "  " + FileName + "\n" }
