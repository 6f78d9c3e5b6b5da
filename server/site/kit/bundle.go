package kit

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/internal/course/content"
	"quorumlab/server/site/build"
)

const (
	codeCSS = "code.css" // made by package content

	// offlineEntry is the service worker, below static/.
	offlineEntry = "src/offline/worker.ts"
)

var (
	assetCall     = regexp.MustCompile(`\basset "([^"]+)"`)
	classicScript = regexp.MustCompile(`<script src="\{\{asset "([^"]+)"\}\}"`)
)

// findAssets notes the assets that a template asks for with {{asset "NAME"}},
// NAME being a file below static/ or static/src/.
func (m *making) findAssets(template string, source []byte) error {
	for _, found := range classicScript.FindAllSubmatch(source, -1) {
		m.classic[string(found[1])] = true
	}
	for _, at := range assetCall.FindAllSubmatchIndex(source, -1) {
		name := string(source[at[2]:at[3]])
		if base, isCSS := strings.CutSuffix(name, ".css"); isCSS && m.find(name) == "" && m.find(base+".ts") != "" {
			continue // the styles that the script imports
		}
		if name != codeCSS && m.find(name) == "" {
			line := 1 + bytes.Count(source[:at[0]], []byte("\n"))
			return fmt.Errorf("static/templates/%s:%d: asset %q not found at static/%s or static/src/%s",
				template, line, name, name, name)
		}
		m.names = append(m.names, name)
	}
	return nil
}

// find gives the file of an asset's name, relative to static/; empty if there
// is none.
func (m *making) find(name string) string {
	for _, candidate := range []string{name, "src/" + name} {
		if _, err := os.Stat(m.static(candidate)); err == nil {
			return candidate
		}
	}
	return ""
}

// separateScripts are those of the pages without a terminal. They are bundled together, apart from the lab's scripts.
var separateScripts = []string{
	build.LayoutScript, build.LogReaderScript, "page/class.ts", "page/home.ts", "page/review.ts", "page/scorm/launch.ts",
}

// bundle makes the scripts and style sheets that the templates ask for.
// TypeScript and CSS go through esbuild; anything else is copied.
func (m *making) bundle() error {
	scripts, styles, classic, workers := []string{}, []string{}, []string{}, []string{build.WorkerAsset, build.TrialsAsset}
	// A script that is bundled with the others splits their shared chunks further, which makes every lesson heavier.
	var separate []string
	if m.Tools != "" {
		workers = append(workers, build.LayoutWorkerAsset, build.CheckerAsset)
	}
	for _, name := range m.names {
		switch {
		case name == codeCSS:
			if err := m.addAsset(name, []byte(content.CSS())); err != nil {
				return err
			}
		case m.classic[name]:
			classic = append(classic, name)
		case slices.Contains(separateScripts, name):
			separate = append(separate, name)
		case path.Ext(name) == ".ts":
			scripts = append(scripts, name)
		case path.Ext(name) == ".css":
			styles = append(styles, name)
		default:
			data, err := os.ReadFile(m.static(m.find(name)))
			if err != nil {
				return err
			}
			if err := m.addAsset(name, data); err != nil {
				return err
			}
		}
	}
	return errors.Join(
		m.esbuild(scripts, api.FormatESModule, api.DefaultTarget), m.esbuild(styles, api.FormatDefault, api.DefaultTarget),
		m.esbuild(workers, api.FormatIIFE, api.DefaultTarget), m.esbuild(classic, api.FormatIIFE, api.ES5),
		m.esbuild(separate, api.FormatESModule, api.DefaultTarget))
}

// engines are the browsers that everything is compiled for; a page's classic
// scripts are ES5 besides, since they tell older ones.
func engines() []api.Engine {
	names := map[string]api.EngineName{"Chrome": api.EngineChrome, "Edge": api.EngineEdge, "Firefox": api.EngineFirefox, "Safari": api.EngineSafari}
	var all []api.Engine
	for _, b := range build.Browsers {
		all = append(all, api.Engine{Name: names[b.Name], Version: b.Version})
	}
	return all
}

// addAsset puts a file into the kit that esbuild does not make.
func (m *making) addAsset(name string, data []byte) error {
	data, err := build.Minify(name, data)
	if err != nil {
		return fmt.Errorf("static/%s: %w", name, err)
	}
	m.kit.Assets[name] = m.kit.AddHashed(path.Base(name), data).Path
	return nil
}

// compileAll asks Chromium to compile a script whole, beside the page's own
// thread, instead of each function when it is first called: while a page
// starts, that thread is what people wait for.
const compileAll = "//# allFunctionsCalledOnLoad"

// esbuild bundles entries of one kind and takes what comes of them.
func (m *making) esbuild(names []string, format api.Format, target api.Target) error {
	if len(names) == 0 {
		return nil
	}
	byPath := map[string]string{"src/" + build.LabScript: build.LabScript}
	var entries []string
	for _, name := range names {
		source := m.find(name)
		if source == "" {
			return fmt.Errorf("static/src/%s: there is no such file", name)
		}
		byPath[source] = name
		entries = append(entries, source)
	}
	absolute, err := filepath.Abs(m.static())
	if err != nil {
		return err
	}
	out := filepath.Join(absolute, "out")
	banner := map[string]string{}
	if format == api.FormatESModule {
		banner["js"] = compileAll
	}
	result := buildWithFewChunks(api.BuildOptions{
		AbsWorkingDir:     absolute,
		Define:            map[string]string{"LOCALE": strconv.Quote(m.Locale)},
		EntryPoints:       entries,
		Bundle:            true,
		Splitting:         format == api.FormatESModule,
		Format:            format,
		Target:            target,
		Engines:           engines(),
		Plugins:           []api.Plugin{colours},
		MinifyWhitespace:  true,
		MinifySyntax:      true,
		MinifyIdentifiers: true,
		Charset:           api.CharsetUTF8,
		LegalComments:     api.LegalCommentsNone, // the notices are at /licenses/
		Banner:            banner,
		Loader:            map[string]api.Loader{".svg": api.LoaderFile, ".woff2": api.LoaderFile, ".png": api.LoaderFile},
		Outdir:            out,
		EntryNames:        "assets/[name]-[hash]",
		ChunkNames:        "assets/[name]-[hash]",
		AssetNames:        "assets/[name]-[hash]",
		Metafile:          true,
	})
	if len(result.Errors) > 0 {
		return mistakes(result.Errors)
	}
	for _, f := range result.OutputFiles {
		relative, err := filepath.Rel(out, f.Path)
		if err != nil {
			return err
		}
		m.kit.Add("/"+filepath.ToSlash(relative), f.Contents)
	}
	return m.readMetafile(result.Metafile, byPath)
}

// mistakes are esbuild's messages, one a line: file:line:column: text.
func mistakes(messages []api.Message) error {
	var errs []error
	for _, message := range messages {
		at := ""
		if l := message.Location; l != nil {
			at = fmt.Sprintf("static/%s:%d:%d: ", l.File, l.Line, l.Column+1)
		}
		errs = append(errs, errors.New(at+message.Text))
	}
	return errors.Join(errs...)
}

// metafile is the part of esbuild's report that we use; paths are relative to
// static/.
type metafile struct {
	Inputs  map[string]struct{} `json:"inputs"`
	Outputs map[string]struct {
		EntryPoint string `json:"entryPoint"`
		CSSBundle  string `json:"cssBundle"`
		Imports    []struct {
			Path string `json:"path"`
			Kind string `json:"kind"`
		} `json:"imports"`
	} `json:"outputs"`
}

func (m *making) readMetafile(text string, names map[string]string) error {
	var meta metafile
	if err := json.Unmarshal([]byte(text), &meta); err != nil {
		return err
	}
	for output, of := range meta.Outputs {
		for _, i := range of.Imports {
			name := outputAddress(output)
			m.kit.Imports[name] = append(m.kit.Imports[name], build.Import{Path: outputAddress(i.Path), Later: i.Kind == "dynamic-import"})
		}
		if name, ok := names[of.EntryPoint]; ok && of.EntryPoint != "" {
			m.kit.Assets[name] = outputAddress(output)
			if of.CSSBundle != "" {
				m.kit.Assets[strings.TrimSuffix(name, ".ts")+".css"] = outputAddress(of.CSSBundle)
			}
		}
	}
	for input := range meta.Inputs {
		if _, below, found := strings.Cut(input, "node_modules/"); found {
			m.packages = append(m.packages, packageName(below))
		}
	}
	return nil
}

// outputAddress is the address of one of esbuild's outputs.
func outputAddress(output string) string { return strings.TrimPrefix(output, "out") }

// packageName is the npm package of a path below node_modules.
func packageName(below string) string {
	parts := strings.SplitN(below, "/", 3)
	if strings.HasPrefix(below, "@") && len(parts) > 1 {
		return parts[0] + "/" + parts[1]
	}
	return parts[0]
}

// addOffline bundles the service worker, whose manifest comes with the pages; a
// tree may have none.
func (m *making) addOffline() error {
	if m.find(offlineEntry) == "" {
		return nil
	}
	absolute, err := filepath.Abs(m.static())
	if err != nil {
		return err
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: absolute, EntryPoints: []string{offlineEntry}, Bundle: true, Format: api.FormatIIFE, Engines: engines(),
		MinifyWhitespace: true, MinifySyntax: true, MinifyIdentifiers: true, Charset: api.CharsetUTF8,
		LegalComments: api.LegalCommentsNone, Metafile: true,
	})
	if len(result.Errors) > 0 {
		return mistakes(result.Errors)
	}
	m.kit.Offline = string(result.OutputFiles[0].Contents)
	return m.readMetafile(result.Metafile, nil) // for the license notices
}

// lineOf is the line of a JSON text that an error is about.
func lineOf(text []byte, err error) int {
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	at := int64(0)
	switch {
	case errors.As(err, &syntax):
		at = syntax.Offset
	case errors.As(err, &kind):
		at = kind.Offset
	}
	return 1 + bytes.Count(text[:min(at, int64(len(text)))], []byte("\n"))
}
