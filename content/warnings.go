package content

import (
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/chroma/v2/lexers"
	"github.com/yuin/goldmark/ast"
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
	for _, line := range p.unparsedHeadings {
		problems = append(problems, Problem{file, line, "this heading is shown as text: put a regular space after ##"})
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

func (r *rendering) noteUnparsedHeadings(paragraph ast.Node) {
	for i := range paragraph.Lines().Len() {
		line := paragraph.Lines().At(i)
		if unparsedHeading.Match(line.Value(r.source)) {
			r.page.unparsedHeadings = append(r.page.unparsedHeadings, r.lineAt(line.Start))
		}
	}
}
