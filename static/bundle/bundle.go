// Package bundle turns the TypeScript of static/src into files that
// Node runs. It is esbuild's Go API with this project's settings;
// nothing but Go is needed to build the site.
//
// May import: nothing.
package bundle

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// Node bundles entry files for Node into a directory, one .js for each;
// packages named external are left to be found in node_modules.
func Node(outDir string, entries []string, external ...string) error {
	_, err := build(api.BuildOptions{
		EntryPoints: entries,
		Outdir:      outDir,
		Platform:    api.PlatformNode,
		Target:      api.ES2023,
		External:    external,
		Write:       true,
		Sourcemap:   api.SourceMapInline,
	})
	return err
}

// NodeScript bundles one entry file into a minified CommonJS script for Node.
func NodeScript(entry string) (string, error) {
	files, err := build(api.BuildOptions{
		EntryPoints: []string{entry}, Platform: api.PlatformNode, Target: api.ES2023, Format: api.FormatCommonJS,
		MinifyWhitespace: true, MinifyIdentifiers: true,
	})
	if err != nil {
		return "", err
	}
	return string(files[0].Contents), nil
}

func build(options api.BuildOptions) ([]api.OutputFile, error) {
	options.Bundle = true
	options.Format = cmp.Or(options.Format, api.FormatESModule)
	options.LogLevel = api.LogLevelSilent
	result := api.Build(options)
	if len(result.Errors) > 0 {
		text := api.FormatMessages(result.Errors, api.FormatMessagesOptions{Kind: api.ErrorMessage})
		return nil, fmt.Errorf("bundle: %s", strings.TrimSpace(strings.Join(text, "")))
	}
	return result.OutputFiles, nil
}
