package content

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/alecthomas/chroma/v2/lexers"
	"github.com/yuin/goldmark/ast"

	"quorumlab/internal/courseyaml"
)

// Warnings lists what the page probably does not show as its author intended, including its [Page.ImageWarnings].
// They are not errors, because released versions accept them.
func (p *Page) Warnings(file string) Problems {
	problems := p.ImageWarnings(file)
	for _, block := range p.Code {
		if block.Lang == "text" && strings.Contains(block.Text, "\n## ") {
			problems = append(problems, Problem{file, block.Line - 1, "this block contains a heading; is its closing ``` missing?"})
		}
		if block.Lang != "sh" && isShell(block.Lang) {
			problems = append(problems, Problem{file, block.Line - 1, "a `" + block.Lang + "` block has no Run button, " +
				"because only `sh` runs; use `sh` without prompts, `sh norun`, or `text` for output"})
		}
	}
	for _, w := range p.warnings {
		problems = append(problems, Problem{file, w.Line, w.Text})
	}
	slices.SortStableFunc(problems, func(a, b Problem) int { return a.Line - b.Line })
	return problems
}

// isShell recognizes every name of a script or a session, such as bash, zsh, shell and console.
func isShell(language string) bool {
	if language == "" { // slow to look up
		return false
	}
	lexer := lexers.Get(language)
	return lexer != nil && strings.HasPrefix(lexer.Config().Name, "Bash")
}

// unparsedHeading matches a heading whose space is missing, or is a no-break space.
var unparsedHeading = regexp.MustCompile(`^#{2,6}[^#\s]`)

// unparsedCallout matches the marker of a callout after a no-break space.
var unparsedCallout = regexp.MustCompile(`^[\x{a0}\x{202f}]+\[![A-Z]+\]`)

func (r *rendering) warn(line int, text string) {
	r.page.warnings = append(r.page.warnings, Problem{r.file, line, text})
}

// noteFrontMatter warns of YAML that is probably misread, and of a part that differs from a built-in one only in spelling.
func (r *rendering) noteFrontMatter(text []byte, part string) {
	for _, w := range courseyaml.Warnings(text) {
		r.warn(w.Line+1, "front matter: "+w.Text)
	}
	plain := strings.TrimFunc(part, func(r rune) bool { return !unicode.IsLetter(r) })
	for _, builtIn := range Parts {
		if part != builtIn && strings.EqualFold(plain, builtIn) {
			r.warn(1, "part: this starts a new part; for the built-in one, write exactly "+builtIn)
		}
	}
}

func (r *rendering) noteUnparsedHeadings(paragraph ast.Node) {
	for i := range paragraph.Lines().Len() {
		line := paragraph.Lines().At(i)
		if unparsedHeading.Match(line.Value(r.source)) {
			r.warn(r.lineAt(line.Start), "this heading is shown as text: put a regular space after ##")
		}
		if unparsedCallout.Match(line.Value(r.source)) {
			r.warn(r.lineAt(line.Start), "this callout is shown as text: replace the no-break space after > with a regular one")
		}
	}
}
