package kit

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// esbuild makes a chunk for each combination of entry points that share a module, and it counts the target of every
// import() as an entry point. Each lazy panel would thus split the page's own code into more files. A lazy module that
// imports everything that is already loaded splits nothing, and those imports download and run nothing.

// buildWithFewChunks is api.Build, except that lazy modules do not split the code that loads them.
func buildWithFewChunks(options api.BuildOptions) api.BuildResult {
	result := api.Build(options)
	if !options.Splitting || len(result.Errors) > 0 {
		return result
	}
	var meta struct{ Inputs moduleGraph }
	root, err := filepath.EvalSymlinks(options.AbsWorkingDir) // plugins get real paths
	if err = errors.Join(err, json.Unmarshal([]byte(result.Metafile), &meta)); err != nil {
		return api.BuildResult{Errors: []api.Message{{Text: err.Error()}}}
	}
	plugin := importLoaded(root, meta.Inputs.loadedBefore(options.EntryPoints))
	options.Plugins = append(slices.Clone(options.Plugins), plugin)
	return api.Build(options)
}

// moduleGraph has the imports of each source file, as in esbuild's metafile.
type moduleGraph map[string]struct {
	Imports []struct {
		Path, Kind string
		External   bool // also set for an import of types only
	}
}

type moduleSet map[string]bool

// load adds a module and its static imports to a set, and returns the targets of import() in the modules that it added.
func (g moduleGraph) load(module string, loaded moduleSet) (lazy []string) {
	if loaded[module] {
		return nil
	}
	loaded[module] = true
	for _, i := range g[module].Imports {
		switch {
		case i.External:
		case i.Kind == "dynamic-import":
			lazy = append(lazy, i.Path)
		default:
			lazy = append(lazy, g.load(i.Path, loaded)...)
		}
	}
	return lazy
}

// loadedBefore returns, for each entry point and lazy module, the modules that are loaded on every path to it.
func (g moduleGraph) loadedBefore(entries []string) map[string]moduleSet {
	before := map[string]moduleSet{}
	var visit func(string, moduleSet)
	visit = func(entry string, loaded moduleSet) {
		if known, seen := before[entry]; seen {
			maps.DeleteFunc(loaded, func(module string, _ bool) bool { return !known[module] })
			if len(loaded) == len(known) {
				return
			}
		}
		before[entry] = maps.Clone(loaded)
		for _, lazy := range g.load(entry, loaded) {
			visit(lazy, maps.Clone(loaded))
		}
	}
	for _, entry := range entries {
		visit(entry, moduleSet{})
	}
	// A module that also has a static importer would pass its added imports on to that importer.
	for _, module := range g {
		for _, i := range module.Imports {
			if i.Kind != "dynamic-import" {
				clear(before[i.Path])
			}
		}
	}
	return before
}

// importLoaded appends to each lazy module the imports of our modules that are loaded before it. Entry points are left
// out, because importing one would move its code to another chunk.
func importLoaded(root string, before map[string]moduleSet) api.Plugin {
	load := func(args api.OnLoadArgs) (api.OnLoadResult, error) {
		name, _ := filepath.Rel(root, args.Path)
		loaded := before[filepath.ToSlash(name)]
		if len(loaded) == 0 {
			return api.OnLoadResult{}, nil
		}
		source, err := os.ReadFile(args.Path)
		for _, module := range slices.Sorted(maps.Keys(loaded)) {
			if before[module] == nil && strings.HasPrefix(filepath.Ext(module), ".ts") {
				relative, _ := filepath.Rel(filepath.Dir(name), module)
				source = fmt.Appendf(source, "\nimport %q;", "./"+filepath.ToSlash(relative))
			}
		}
		contents := string(source)
		return api.OnLoadResult{Contents: &contents, Loader: api.LoaderDefault}, err
	}
	return api.Plugin{Name: "import-loaded", Setup: func(build api.PluginBuild) {
		build.OnLoad(api.OnLoadOptions{Filter: `\.tsx?$`}, load)
	}}
}
