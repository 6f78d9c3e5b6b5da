package test

import (
	"bytes"
	"io/fs"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

const repository = "../.."

// linkRules say what a program must not contain. Each rule is about all that a
// package pulls in, not only what it names itself.
var linkRules = []struct {
	packages     string // pattern of `go list`
	goos, goarch string // empty: this machine's
	mustNot      []string
	why          string
}{
	{
		packages: "./wasm", goos: "wasip1", goarch: "wasm",
		mustNot: []string{"quorumlab/content", "quorumlab/internal/course", "quorumlab/server", "quorumlab/static", "quorumlab/lab/observe/scenario", "github.com/yuin/goldmark", "github.com/alecthomas/chroma"},
		why:     "every 100 kB of lab.wasm has to earn its place in a browser",
	},
	{
		packages: "./server/cmd/quorumlab",
		mustNot:  []string{"github.com/hashicorp/raft", "github.com/syumai/workers"},
		why:      "the server replays lab.wasm: a second copy of the world could differ from the first",
	},
	{
		packages: "./server/cmd/quorumlab",
		mustNot:  []string{"github.com/evanw/esbuild", "quorumlab/server/site/kit"},
		why:      "it makes sites of the kit that it holds, and bundles nothing: it has neither the repository nor npm's packages",
	},
	{
		packages: "./server/cmd/quorumlab",
		mustNot:  []string{"quorumlab/internal/test", "github.com/santhosh-tekuri/jsonschema"},
		why:      "what only developers run is not handed on",
	},
	{
		packages: "./server/workshop/...", mustNot: []string{"github.com/spf13"},
		why: "only server/cli knows flags, and this folder imports all those below it",
	},
	{
		packages: "./server/worker", goos: "js", goarch: "wasm",
		mustNot: []string{"github.com/tetratelabs/wazero", "go.starlark.net", "github.com/hashicorp/raft", "quorumlab/server/engine", "modernc.org/sqlite", "quorumlab/server/workshop"},
		why:     "a free Worker may have 3 MiB after gzip, and cannot replay",
	},
	{
		packages: "./server/...", mustNot: []string{"github.com/syumai/workers"},
		why: "its module has been renamed since: one package alone imports it, server/worker, which builds for GOOS=js only",
	},
}

func TestProgramsLinkOnlyWhatTheyNeed(t *testing.T) {
	for _, rule := range linkRules {
		for _, imported := range dependencies(t, rule.packages, rule.goos, rule.goarch) {
			if hasPrefix(imported, rule.mustNot) {
				t.Errorf("%s must not import %s: %s", rule.packages, imported, rule.why)
			}
		}
	}
}

// dependOnSources lists the source directories. Go's test cache does not see what `go list` reads, and would otherwise
// reuse a result after an import changed.
var dependOnSources = sync.OnceFunc(func() {
	for _, dir := range []string{"content", "exercises", "grader", "internal", "lab", "server", "wasm"} {
		_ = filepath.WalkDir(filepath.Join(repository, dir), func(_ string, entry fs.DirEntry, _ error) error {
			if entry.Name() == "node_modules" || entry.Name() == "dist" {
				return filepath.SkipDir
			}
			return nil
		})
	}
})

func dependencies(t *testing.T, packages, goos, goarch string) []string {
	t.Helper()
	dependOnSources()
	cmd := exec.Command("go", "list", "-deps", packages)
	cmd.Dir = repository
	cmd.Env = cmd.Environ()
	if goos != "" {
		cmd.Env = append(cmd.Env, "GOOS="+goos, "GOARCH="+goarch)
	}
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list %s: %v\n%s", packages, err, stderr.Bytes())
	}
	return strings.Fields(string(out))
}

func hasPrefix(path string, prefixes []string) bool {
	for _, prefix := range prefixes {
		if path == prefix || strings.HasPrefix(path, strings.TrimSuffix(prefix, "/")+"/") {
			return true
		}
	}
	return false
}

// goList returns the words that a template of `go list` prints. It tolerates an import cycle, so that the rule that the
// cycle breaks is reported too.
func goList(t *testing.T, format string, args ...string) []string {
	t.Helper()
	dependOnSources()
	cmd := exec.Command("go", append([]string{"list", "-e", "-f", format}, args...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list %s: %v", args, err)
	}
	return strings.Fields(string(out))
}
