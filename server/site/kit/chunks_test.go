package kit

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
)

// chunksOf bundles modules that are written as "NAME IMPORT...", where ? marks a lazy import, and in which the entry
// points are named page*. It returns the modules of each output file.
func chunksOf(t *testing.T, modules ...string) string {
	t.Helper()
	root := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(t.TempDir(), root); err != nil {
		t.Fatal(err)
	}
	options := api.BuildOptions{
		AbsWorkingDir: root, Outdir: "out", Bundle: true, Splitting: true, Metafile: true, Format: api.FormatESModule,
	}
	for _, module := range modules {
		name, imports, _ := strings.Cut(module, " ")
		source := "export {}; console.log('<" + name + ">');"
		for other := range strings.FieldsSeq(imports) {
			if lazy, ok := strings.CutSuffix(other, "?"); ok {
				source += "import('./" + lazy + ".ts');"
			} else {
				source += "import './" + other + ".ts';"
			}
		}
		if err := os.WriteFile(filepath.Join(root, name+".ts"), []byte(source), 0o666); err != nil {
			t.Fatal(err)
		}
		if strings.HasPrefix(name, "page") {
			options.EntryPoints = append(options.EntryPoints, name+".ts")
		}
	}
	result := buildWithFewChunks(options)
	if len(result.Errors) > 0 {
		t.Fatal(result.Errors)
	}
	var chunks []string
	name := regexp.MustCompile(`<\w+>`)
	for _, file := range result.OutputFiles {
		chunks = append(chunks, strings.Join(name.FindAllString(string(file.Contents), -1), ""))
	}
	slices.Sort(chunks)
	return strings.TrimSpace(strings.Join(chunks, " "))
}

func TestChunks(t *testing.T) {
	for name, test := range map[string]struct {
		modules []string
		want    string
	}{
		"lazy modules do not split their page": {
			[]string{"page b a x? y?", "x a", "y b", "a", "b"}, "<b><a> <page> <x> <y>",
		},
		"nested and circular lazy modules": {
			[]string{"page a b x?", "x c d y?", "y a c x?", "a", "b", "c", "d"}, "<a><b> <c><d> <page> <x> <y>",
		},
		"a page gets no code of another page": {
			[]string{"page1 a c x?", "page2 b c x?", "x y?", "y", "a", "b", "c"}, "<a><page1> <b><page2> <c> <x> <y>",
		},
		"a lazy module that another page imports at once": {
			[]string{"page1 a x?", "page2 x", "x", "a"}, "<a><page1> <page2> <x>",
		},
	} {
		if got := chunksOf(t, test.modules...); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
