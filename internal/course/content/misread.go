package content

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/alecthomas/chroma/v2/lexers"
	"github.com/yuin/goldmark/ast"

	"quorumlab/internal/readable"
)

// Any text is valid Markdown. This file refuses the text that a page would not show as its author meant it.

// checkFence refuses a shell block that would be neither run nor tested, and a block that has lost its end.
func (r *rendering) checkFence(block Block) {
	fence := block.Line - 1
	if block.Lang != "sh" && isShell(block.Lang) {
		r.problem(fence, "a `%s` block would not run; use `sh`, or `sh norun` to only show it",
			readable.Text(block.Lang))
	}
	hasFence := strings.Contains("\n"+block.Text, "\n```")
	hasHeading := block.Lang == "text" && strings.Contains(block.Text, "\n## ")
	if (hasFence || hasHeading) && shortFence.Match(r.line(fence)) {
		r.problem(fence, "this block contains a heading or another block; add its closing ```, or fence it with ````")
	}
}

var shortFence = regexp.MustCompile("^[^`]*```([^`]|$)")

// line returns a line of the source, counted from 1.
func (r *rendering) line(number int) []byte {
	for line := range bytes.Lines(r.source) {
		if number--; number == 0 {
			return line
		}
	}
	return nil
}

// isShell recognizes every name of a script, such as bash, zsh and shell. A session, with its prompts, is only for show.
func isShell(language string) bool {
	if language == "" { // slow to look up
		return false
	}
	lexer := lexers.Get(language)
	return lexer != nil && lexer.Config().Name == "Bash"
}

// unparsedHeading matches a heading whose space is missing, or is a no-break space.
var unparsedHeading = regexp.MustCompile(`^#{2,6}[^#\s]`)

// unparsedCallout matches the marker of a callout after a no-break space.
var unparsedCallout = regexp.MustCompile(`^[\x{a0}\x{202f}]+\[![A-Z]+\]`)

func (r *rendering) checkUnparsedHeadings(paragraph ast.Node) {
	for i := range paragraph.Lines().Len() {
		line := paragraph.Lines().At(i)
		if unparsedHeading.Match(line.Value(r.source)) {
			r.problem(r.lineAt(line.Start), "this heading would be shown as text: put a regular space after ##")
		}
		if unparsedCallout.Match(line.Value(r.source)) {
			r.problem(r.lineAt(line.Start),
				"this callout would be shown as text: replace the no-break space after > with a regular one")
		}
	}
}

// checkControls keeps control characters, which HTML forbids, out of the rendered page.
func (r *rendering) checkControls() {
	if char, offset := readable.FindControl(string(r.source)); offset >= 0 {
		r.problem(r.lineAt(offset), "this line has a control character (%U), which a page cannot show; remove it", char)
	} else if char, offset := readable.FindControl(r.page.HTML); offset >= 0 {
		r.problem(1, "a reference such as &#%d; stands for a control character, which a page cannot show; remove it", char)
	}
}
