package test

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const maxFolders = 10

// grouped lists the top-level directories whose subdirectories are folders with rules of their own.
var grouped = []string{"internal", "lab", "server", "static"}

// folderOf returns the folder that a package belongs to, such as lab/etcd for lab/etcd/member.
func folderOf(dir string) string {
	parts := strings.Split(dir, "/")
	if len(parts) > 1 && slices.Contains(grouped, parts[0]) {
		return parts[0] + "/" + parts[1]
	}
	return parts[0]
}

// mayImport returns what a folder's package comment lists after "May import:". A folder in that list brings along
// whatever it may import itself. A single package below a folder brings nothing.
func mayImport(t *testing.T, folder string, via ...string) []string {
	if slices.Contains(via, folder) {
		t.Fatalf("folders may import each other: %s", strings.Join(append(via, folder), " > "))
	}
	files, _ := filepath.Glob(filepath.Join(repository, folder, "*.go"))
	for _, name := range files {
		file, _ := parser.ParseFile(token.NewFileSet(), name, nil, parser.PackageClauseOnly|parser.ParseComments)
		_, list, found := strings.Cut(file.Doc.Text(), "May import:")
		if !found {
			continue
		}
		var all []string
		for _, entry := range regexp.MustCompile(`[\w/]+`).FindAllString(list, -1) {
			all = append(all, entry)
			if entry != "nothing" && entry == folderOf(entry) {
				all = append(all, mayImport(t, entry, append(via, folder)...)...)
			}
		}
		return all
	}
	t.Fatalf(`%s needs a package comment that says what belongs there, and ends with "May import: ..."`, folder)
	return nil
}

func TestImportsFollowThePackageComments(t *testing.T) {
	for _, line := range goList(t, `{{if .GoFiles}}{{.ImportPath}},{{join .Imports ","}}{{end}}`, "quorumlab/...") {
		paths := strings.Split(line, ",")
		dir := strings.TrimPrefix(paths[0], "quorumlab/")
		folder := folderOf(dir)
		allowed := append(mayImport(t, folder), folder)
		for _, path := range paths[1:] {
			imported, ours := strings.CutPrefix(path, "quorumlab/")
			if ours && !slices.Contains(allowed, imported) && !slices.Contains(allowed, folderOf(imported)) {
				t.Errorf("%s must not import %s; see `go doc ./%s`, or move the code to a folder that may import both", dir, imported, folder)
			}
		}
	}
}

func TestListingsAreShort(t *testing.T) {
	for _, top := range []string{"internal", "lab", "server"} {
		entries, err := os.ReadDir(filepath.Join(repository, top))
		if err != nil {
			t.Fatal(err)
		}
		if len(slices.DeleteFunc(entries, func(e os.DirEntry) bool { return !e.IsDir() })) > maxFolders {
			t.Errorf("%s has more than %d folders; put the new one below one that has the same job", top, maxFolders)
		}
	}
}
