package server

import (
	"bytes"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
		packages: "./lab/...", mustNot: []string{"quorumlab/"}, but: []string{"quorumlab/lab", "quorumlab/internal/bolt"},
		why: "the world is a pure function of its inputs and knows none of its users",
	},
	{
		packages: "./internal/bolt", mustNot: []string{"quorumlab/"}, but: []string{"quorumlab/internal/bolt"},
		why: "the simulation and the check of backups share this file format, and nothing else",
	},
	{
		packages: "./content", mustNot: []string{"quorumlab/"},
		but: []string{"quorumlab/content", "quorumlab/internal/sitespec", "quorumlab/internal/yamlerror", "quorumlab/lab/recording"},
		why: "lessons are data; what a block does when it runs is for others",
	},
	{
		packages: "./grader/...", mustNot: []string{"quorumlab/"},
		but: []string{"quorumlab/grader", "quorumlab/lab", "quorumlab/internal/bolt"},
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
		mustNot: []string{"github.com/tetratelabs/wazero", "go.starlark.net", "github.com/hashicorp/raft", "quorumlab/server/judge", "modernc.org/sqlite", "quorumlab/server/class"},
		why:     "a free Worker may have 3 MiB after gzip, and cannot replay",
	},
	{
		packages: "./server/...", mustNot: []string{"github.com/syumai/workers"},
		why: "its module has been renamed since: one package alone imports it, server/worker, which builds for GOOS=js only",
	},
	{
		packages: "./server/...", mustNot: []string{"quorumlab/lab/"},
		but: []string{"quorumlab/lab/event", "quorumlab/lab/recording", "quorumlab/lab/condition", "quorumlab/lab/scenario", "quorumlab/lab/kube/object"},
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
	{"formats", "event recording executable etcdversion memo sorting"},
	{"simulation", "network disk files pki x509conf secure rpc http1 grpcwire sites"},
	{"Unix", "shell jq pcre program changes systemd cron nettools packages mirror options"},
	{"machine", "machine"},
	{"etcd", `api auth mvcc txn lease snapfile concurrency member client etcdctl etcdutl curl
		etcdconfig bootstrap raftnet raftnode direct tool transfer`},
	{"Kubernetes", "kube"},
	{"node tools", "kubeadm kubelet manifest registry"},
	{"observers", "condition explain inspect monitor scenario reference"},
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

const workshopPath = "quorumlab/server/internal/workshop"

var (
	sqlPackages = []string{
		"database/sql", "modernc.org/sqlite", "github.com/jackc", "github.com/pressly/goose", "github.com/riverqueue",
		"quorumlab/server/internal/postgres", "quorumlab/server/internal/jobs",
	}
	httpPackages = []string{"net/http", "github.com/labstack/echo", "html/template", "text/template"}
)

// workshopLayers lists the workshop packages from the bottom up, as ARCHITECTURE.md describes them. The rules are about
// direct imports, because the upper packages reach SQL through the store.
var workshopLayers = []struct {
	path    string
	mustNot []string
}{
	{workshopPath, slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/store", httpPackages},
	{workshopPath + "/grading", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/lms", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/web", sqlPackages},
	{"quorumlab/server/class", sqlPackages},
}

// goList returns the words that a template of `go list` prints for one package.
func goList(t *testing.T, format string, args ...string) []string {
	t.Helper()
	dependOnSources()
	cmd := exec.Command("go", append([]string{"list", "-f", format}, args...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list %s: %v", args, err)
	}
	return strings.Fields(string(out))
}

func TestWorkshopPackagesKeepToTheirLayers(t *testing.T) {
	above := []string{workshopPath + "/workshoptest"}
	for _, layer := range slices.Backward(workshopLayers) {
		for _, imported := range goList(t, `{{join .Imports " "}}`, layer.path) {
			if hasPrefix(imported, layer.mustNot) || slices.Contains(above, imported) {
				t.Errorf("%s must not import %s", layer.path, imported)
			}
		}
		above = append(above, layer.path)
	}
	for _, path := range goList(t, "{{.ImportPath}}", workshopPath+"/...") {
		if !slices.Contains(above, path) {
			t.Errorf("%s is in no layer: add it to workshopLayers and ARCHITECTURE.md", path)
		}
	}
}

// sqlText matches statements, and conditions with a placeholder.
var sqlText = regexp.MustCompile(
	`\b(SELECT|INSERT INTO|UPDATE \w+ SET|DELETE FROM|WHERE|ORDER BY|PRAGMA)\b|\w (=|<>|[<>]=?|IN) \(?(\?|\$\d)`)

func TestOnlyTheWorkshopStoreHasSQL(t *testing.T) {
	for _, layer := range workshopLayers {
		found := 0
		for _, name := range goList(t, `{{join .GoFiles " "}}`, layer.path) {
			path := filepath.Join("..", strings.TrimPrefix(layer.path, "quorumlab/"), name)
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			for node := range ast.Preorder(file) {
				if text, ok := node.(*ast.BasicLit); ok && sqlText.MatchString(text.Value) {
					if found++; layer.path != workshopPath+"/store" {
						t.Errorf("%s has SQL, which belongs in a method of the store: %s", path, text.Value)
					}
				}
			}
		}
		if layer.path == workshopPath+"/store" && found == 0 {
			t.Error("sqlText does not recognize the store's SQL")
		}
	}
}

// A caller can use a connection or transaction without importing database/sql, if the store hands one out.
func TestTheWorkshopStoreExposesNoDatabaseHandle(t *testing.T) {
	export := goList(t, "{{.Export}}", "-export", workshopPath+"/store")
	open := func(string) (io.ReadCloser, error) { return os.Open(strings.Join(export, " ")) }
	store, err := importer.ForCompiler(token.NewFileSet(), "gc", open).Import(workshopPath + "/store")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[types.Type]bool{}
	var visit func(typ types.Type, from string)
	member := func(object types.Object, from string) {
		if field, ok := object.(*types.Var); object.Exported() || ok && field.Embedded() {
			visit(object.Type(), from+"."+object.Name())
		}
	}
	visit = func(typ types.Type, from string) {
		if typ = types.Unalias(typ); seen[typ] {
			return
		}
		seen[typ] = true
		switch typ := typ.(type) {
		case *types.Named:
			if pkg := typ.Obj().Pkg(); pkg != nil && hasPrefix(pkg.Path(), sqlPackages) {
				t.Errorf("%s exposes %s", from, typ)
				return
			}
			for method := range typ.Methods() {
				member(method, from)
			}
			visit(typ.Underlying(), from)
		case *types.Struct:
			for field := range typ.Fields() {
				member(field, from)
			}
		case *types.Interface:
			for method := range typ.Methods() {
				member(method, from)
			}
		case *types.Signature:
			visit(typ.Params(), from)
			visit(typ.Results(), from)
		case *types.Tuple:
			for variable := range typ.Variables() {
				visit(variable.Type(), from)
			}
		case interface{ Elem() types.Type }:
			visit(typ.Elem(), from)
		}
	}
	for _, name := range store.Scope().Names() {
		member(store.Scope().Lookup(name), "store")
	}
}
