package server

import (
	"bytes"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// importRules say which way the rooms may look. Each rule is about all that a
// package pulls in, not only what it names itself.
var importRules = []struct {
	packages     string // pattern of `go list`
	goos, goarch string // empty: this machine's
	mustNot      []string
	but          []string // exceptions to mustNot
	why          string
}{
	{
		packages: "./lab/...", mustNot: []string{"quorumlab/"},
		but: []string{
			"quorumlab/lab", "quorumlab/internal/bolt", "quorumlab/internal/etcdversion", "quorumlab/internal/plainjson",
			"quorumlab/internal/recovery", "quorumlab/internal/shellparse",
		},
		why: "the world is a pure function of its inputs and knows none of its users",
	},
	{
		packages: "./internal/bolt", mustNot: []string{"quorumlab/"}, but: []string{"quorumlab/internal/bolt"},
		why: "the simulation and the check of backups share this file format, and nothing else",
	},
	{
		packages: "./content", mustNot: []string{"quorumlab/"},
		but: []string{
			"quorumlab/content", "quorumlab/internal/etcdversion", "quorumlab/internal/sitespec", "quorumlab/lab/recording",
			"quorumlab/internal/coursefs", "quorumlab/internal/courseyaml", "quorumlab/internal/readable",
			"quorumlab/internal/savedtext", "quorumlab/internal/plainjson", "quorumlab/internal/recovery",
		},
		why: "lessons are data; what a block does when it runs is for others",
	},
	{
		packages: "./grader/...", mustNot: []string{"quorumlab/"},
		but: []string{
			"quorumlab/grader", "quorumlab/lab", "quorumlab/internal/bolt", "quorumlab/internal/etcdversion",
			"quorumlab/internal/plainjson", "quorumlab/internal/recovery", "quorumlab/internal/shellparse",
		},
		why: "the grader judges events, wherever they come from",
	},
	{
		packages: "./wasm", goos: "wasip1", goarch: "wasm",
		mustNot: []string{"quorumlab/content", "quorumlab/server", "quorumlab/static", "quorumlab/lab/scenario", "github.com/yuin/goldmark", "github.com/alecthomas/chroma"},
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
		mustNot:  []string{"quorumlab/server/crowd", "quorumlab/server/internal/pgtest", "github.com/santhosh-tekuri/jsonschema"},
		why:      "what only developers run is not handed on",
	},
	{
		packages: "./server/worker", goos: "js", goarch: "wasm",
		mustNot: []string{"github.com/tetratelabs/wazero", "go.starlark.net", "github.com/hashicorp/raft", "quorumlab/server/judge", "modernc.org/sqlite", "quorumlab/server/internal/workshop"},
		why:     "a free Worker may have 3 MiB after gzip, and cannot replay",
	},
	{
		packages: "./server/...", mustNot: []string{"github.com/syumai/workers"},
		why: "its module has been renamed since: one package alone imports it, server/worker, which builds for GOOS=js only",
	},
	{
		packages: "./server/...", mustNot: []string{"quorumlab/lab/"},
		but: []string{"quorumlab/lab/event", "quorumlab/lab/recording", "quorumlab/lab/condition", "quorumlab/lab/damage", "quorumlab/lab/scenario", "quorumlab/lab/kube/object"},
		why: "a server knows events and recordings; conditions come with the grader, and recordings of the real ones, with their objects, are data for both",
	},
}

func TestImportsPointOneWay(t *testing.T) {
	for _, rule := range importRules {
		for _, imported := range dependencies(t, rule.packages, rule.goos, rule.goarch) {
			if hasPrefix(imported, rule.mustNot) && !hasPrefix(imported, rule.but) {
				t.Errorf("%s must not import %s: %s", rule.packages, imported, rule.why)
			}
		}
	}
}

// dependOnSources lists the source directories. Go's test cache does not see what `go list` reads, and would otherwise
// reuse a result after an import changed.
var dependOnSources = sync.OnceFunc(func() {
	for _, dir := range []string{"../content", "../exercises", "../grader", "../internal", "../lab", "../server", "../wasm"} {
		_ = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, _ error) error {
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
	cmd.Dir = ".."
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

// labLayers lists the packages under lab/ from the bottom up, as ARCHITECTURE.md describes them.
// A name includes its subdirectories, and the prefix internal/ is omitted.
var labLayers = []struct{ name, packages string }{
	{"formats", "event recording damage executable memo sorting"},
	{"simulation", "network disk files pki x509conf secure rpc http1 grpcwire sites"},
	{"Unix", "shell jq pcre program changes systemd cron nettools packages mirror options"},
	{"machine", "machine"},
	{"etcd", `api auth mvcc txn lease snapfile concurrency member client etcdctl etcdutl curl
		etcdconfig bootstrap raftnet raftnode direct tool transfer`},
	{"Kubernetes", "kube"},
	{"node tools", "kubeadm kubelet manifest registry"},
	{"observers", "condition explain inspect monitor scenario reference writes"},
	{"programs", "etcdproc controlplane workload tunnel"},
	{"topology", "topology"},
	{"world", "lab labctl"},
}

// layerOf returns the index in labLayers of a package under lab/.
func layerOf(t *testing.T, importPath string) int {
	t.Helper()
	name := importPath
	for _, prefix := range []string{"quorumlab/", "lab/", "internal/"} {
		name = strings.TrimPrefix(name, prefix)
	}
	name, _, _ = strings.Cut(name, "/")
	for i, layer := range labLayers {
		if slices.Contains(strings.Fields(layer.packages), name) {
			return i
		}
	}
	t.Fatalf("%s is in no layer: add it to labLayers and ARCHITECTURE.md", importPath)
	return 0
}

func TestLabPackagesImportNoHigherLayer(t *testing.T) {
	out, err := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "../lab/...").Output()
	if err != nil || len(out) == 0 {
		t.Fatalf("go list: %v", err)
	}
	for line := range strings.Lines(string(out)) {
		paths := strings.Fields(line)
		own := layerOf(t, paths[0])
		for _, imported := range paths[1:] {
			if strings.HasPrefix(imported, "quorumlab/lab") && layerOf(t, imported) > own {
				t.Errorf("%s is in the %s layer and must not import %s", paths[0], labLayers[own].name, imported)
			}
		}
	}
}

// directImports maps each package that matches a pattern to what it imports, not counting its tests.
func directImports(t *testing.T, pattern string) map[string][]string {
	t.Helper()
	all := map[string][]string{}
	for _, word := range goList(t, `{{.ImportPath}},{{join .Imports ","}}`, pattern) {
		paths := strings.Split(word, ",")
		all[paths[0]] = paths[1:]
	}
	if len(all) == 0 {
		t.Fatalf("no package matches %s", pattern)
	}
	return all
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

func TestProductAndTestSupportAreSeparate(t *testing.T) {
	support := []string{"quorumlab/internal/test"}
	for path, imports := range directImports(t, "../...") {
		if hasPrefix(path, support) {
			continue
		}
		isLibrary := hasPrefix(path, []string{"quorumlab/internal"})
		for _, imported := range imports {
			if hasPrefix(imported, support) {
				t.Errorf("%s must not import %s, which is only for tests", path, imported)
			}
			if isLibrary && hasPrefix(imported, []string{"quorumlab/server"}) {
				t.Errorf("%s is a library, and must not import %s; move what they share to internal/", path, imported)
			}
		}
	}
}

func TestOnlyCommandsKnowTheCommandLine(t *testing.T) {
	const main, shared = "quorumlab/server/cmd/quorumlab", "quorumlab/server/internal/cli"
	wiring := []string{shared, "quorumlab/server/internal/console", "quorumlab/server/internal/labsource"}
	for path, imports := range directImports(t, "./...") {
		isCommand := hasPrefix(path, []string{main, shared})
		for _, imported := range imports {
			switch {
			case path == main && strings.HasPrefix(imported, "quorumlab/") && !hasPrefix(imported, wiring):
				t.Errorf("%s only lists the commands; use %s in a package below %s", path, imported, shared)
			case path != main && strings.HasPrefix(imported, shared+"/"):
				t.Errorf("%s must not import the command %s; move what they share to server/internal", path, imported)
			case !isCommand && hasPrefix(imported, []string{shared, "github.com/spf13"}):
				t.Errorf("%s must not import %s; parse flags in a package below %s", path, imported, shared)
			}
		}
	}
	if files := goList(t, `{{join .GoFiles " "}}`, main); len(files) != 1 {
		t.Errorf("%s has %v, but must have only main.go; move the rest below %s", main, files, shared)
	}
}
