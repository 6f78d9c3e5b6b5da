package test

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	workshopPath = "quorumlab/server/workshop"
	storePath    = workshopPath + "/store"
	sqldbPath    = storePath + "/sqldb"
	postgresPath = workshopPath + "/postgres"
	startPath    = workshopPath + "/workshopserver"
	webPath      = workshopPath + "/web"
)

var (
	sqlPackages = []string{
		"database/sql", "modernc.org/sqlite", "github.com/jackc", "github.com/riverqueue",
		postgresPath,
	}
	httpPackages = []string{"net/http", "github.com/labstack/echo", "html/template", "text/template"}
)

// workshopLayers lists the workshop packages from the bottom up. A pattern matches what no earlier one has.
// The rules are about direct imports, because the upper packages reach SQL through the store.
var workshopLayers = []struct {
	pattern string
	mustNot []string
}{
	{workshopPath + "/personname", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/scoring", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/sheet", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath, slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/edition", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/metrics", sqlPackages},
	{workshopPath + "/publicurl", sqlPackages},
	{workshopPath + "/remote", sqlPackages},
	{workshopPath + "/lti", sqlPackages},
	{workshopPath + "/sso", sqlPackages},
	{workshopPath + "/live", sqlPackages},
	{postgresPath, httpPackages},
	{sqldbPath, httpPackages},
	{storePath + "/records", httpPackages},
	{storePath + "/*store", httpPackages},
	{storePath, httpPackages},
	{workshopPath + "/grading", slices.Concat(sqlPackages, httpPackages)},
	{workshopPath + "/lms", slices.Concat(sqlPackages, httpPackages)},
	{webPath + "/handler", sqlPackages},
	{webPath + "/catalog", sqlPackages},
	{webPath + "/staffchange", sqlPackages},
	{webPath + "/*web", sqlPackages},
	{webPath, sqlPackages},
	{startPath, nil},
}

// workshopLayerOf returns an index in workshopLayers, or -1.
func workshopLayerOf(importPath string) int {
	for i, layer := range workshopLayers {
		if matches, _ := path.Match(layer.pattern, importPath); matches {
			return i
		}
	}
	return -1
}

// workshopPackage is the source of a package, without its tests.
type workshopPackage struct {
	path  string
	files []*ast.File
}

func parseWorkshopPackages(t *testing.T, positions *token.FileSet) (all []workshopPackage) {
	// A package that has only tests belongs to no layer.
	const withSource = `{{if .GoFiles}}{{.ImportPath}},{{join .GoFiles ","}}{{end}}`
	for _, word := range goList(t, withSource, workshopPath+"/...") {
		names := strings.Split(word, ",")
		p := workshopPackage{path: names[0]}
		for _, name := range names[1:] {
			name = filepath.Join(repository, strings.TrimPrefix(p.path, "quorumlab/"), name)
			file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			p.files = append(p.files, file)
		}
		all = append(all, p)
	}
	return all
}

func (p workshopPackage) nodes(yield func(ast.Node) bool) {
	for _, file := range p.files {
		for node := range ast.Preorder(file) {
			if !yield(node) {
				return
			}
		}
	}
}

func TestWorkshopPackagesKeepToTheirLayers(t *testing.T) {
	for _, p := range parseWorkshopPackages(t, token.NewFileSet()) {
		layer := workshopLayerOf(p.path)
		if layer < 0 {
			t.Errorf("%s is in no layer: add it to workshopLayers", p.path)
			continue
		}
		for node := range p.nodes {
			if spec, ok := node.(*ast.ImportSpec); ok {
				imported := strings.Trim(spec.Path.Value, `"`)
				isAbove := workshopLayerOf(imported) > layer
				if isAbove || hasPrefix(imported, workshopLayers[layer].mustNot) {
					t.Errorf("%s must not import %s; move the caller to a higher layer, or what it needs to a lower one", p.path, imported)
				}
			}
		}
	}
}

// sqlText matches statements, and conditions with a placeholder.
var sqlText = regexp.MustCompile(
	`\b(SELECT|INSERT INTO|UPDATE \w+ SET|DELETE FROM|WHERE|ORDER BY|PRAGMA)\b|\w (=|<>|[<>]=?|IN) \(?(\?|\$\d)` +
		`|^.(select .* from|insert into|update \w+ set|delete from) \w`)

func TestOnlyTheWorkshopStoreHasSQL(t *testing.T) {
	inStore := 0
	positions := token.NewFileSet()
	for _, p := range parseWorkshopPackages(t, positions) {
		for node := range p.nodes {
			text, ok := node.(*ast.BasicLit)
			switch {
			case !ok || !sqlText.MatchString(text.Value):
			case hasPrefix(p.path, []string{storePath, postgresPath}):
				inStore++
			default:
				t.Errorf("%s: move this SQL to a method of a topic in the store: %s", positions.Position(text.Pos()), text.Value)
			}
		}
	}
	if inStore == 0 {
		t.Error("sqlText does not recognize the store's SQL")
	}
}

// A topic that began its own transaction would bypass the locks, and SQLite's single writer.
func TestTopicsBeginNoTransactions(t *testing.T) {
	positions := token.NewFileSet()
	for _, p := range parseWorkshopPackages(t, positions) {
		if !strings.HasPrefix(p.path, storePath+"/") || p.path == sqldbPath {
			continue
		}
		for node := range p.nodes {
			use, ok := node.(*ast.SelectorExpr)
			if ok && slices.Contains([]string{"BeginTx", "Commit", "Rollback", "Writer"}, use.Sel.Name) {
				t.Errorf("%s: use a Transact method of sqldb.DB instead of %s", positions.Position(use.Pos()), use.Sel)
			}
		}
	}
}

func TestNoWorkshopTypeHasOver100Methods(t *testing.T) {
	for _, p := range parseWorkshopPackages(t, token.NewFileSet()) {
		methods := map[string]int{}
		for node := range p.nodes {
			if function, ok := node.(*ast.FuncDecl); ok && function.Recv != nil {
				methods[strings.TrimPrefix(types.ExprString(function.Recv.List[0].Type), "*")]++
			}
		}
		for name, n := range methods {
			if n > 100 {
				t.Errorf("%s.%s has %d methods: split it by topic", p.path, name, n)
			}
		}
	}
}

// The topics export what they pass to each other, so code above the store could get a transaction or a connection
// without importing database/sql.
func TestNoDatabaseHandleLeavesTheStore(t *testing.T) {
	exports := map[string]string{}
	for _, word := range goList(t, "{{.ImportPath}}={{.Export}}", "-export", "-deps", startPath) {
		importPath, file, _ := strings.Cut(word, "=")
		exports[importPath] = file
	}
	positions := token.NewFileSet()
	open := func(importPath string) (io.ReadCloser, error) { return os.Open(exports[importPath]) }
	checker := types.Config{Importer: importer.ForCompiler(positions, "gc", open)}
	handle := regexp.MustCompile(`database/sql\.|/postgres\.DB\b|/sqldb\.(DB|Querier)\b`)
	for _, p := range parseWorkshopPackages(t, positions) {
		if hasPrefix(p.path, []string{storePath, postgresPath, startPath}) {
			continue
		}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		if _, err := checker.Check(p.path, positions, p.files, info); err != nil {
			t.Fatal(err)
		}
		for name, object := range info.Uses {
			if handle.MatchString(object.Type().String()) {
				t.Errorf("%s: %s involves a database handle; use it in a topic of the store", positions.Position(name.Pos()), name)
			}
		}
	}
}
