package content

import (
	"cmp"
	"slices"
	"strings"

	"github.com/alecthomas/chroma/v2"
	"github.com/alecthomas/chroma/v2/formatters/html"
	"github.com/alecthomas/chroma/v2/lexers"
	lru "github.com/hashicorp/golang-lru/v2"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"

	"quorumlab/internal/readable"
)

// Block is one fenced block of a text.
type Block struct {
	Lang string // sh, console, yaml, …; empty for plain text
	Text string
	Line int  // of its first line of text, from 1
	Run  bool // a learner can run it: ```sh without norun

	// Optional is set by ```sh optional. Later blocks work without this one, so the page lets a learner skip it.
	Optional bool

	// Output is what running it shows, as the ```text block right behind it has
	// it: … stands for anything within a line, and on a line of its own for any
	// lines. Nil if the lesson shows none.
	Output *Block
}

// unsafeLabel gives no reason, which could answer a prediction.
const unsafeLabel = `<figcaption class="run-unsafe">Unsafe: do not copy this to a real cluster</figcaption>`

// codeRenderer writes fenced blocks: highlighted by class names, and commands
// in a figure that the page gives a button, to run or to copy them.
type codeRenderer struct{ *rendering }

// RegisterFuncs implements renderer.NodeRenderer.
func (cr codeRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(ast.KindFencedCodeBlock, cr.render)
}

func (cr codeRenderer) render(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	block := cr.block(n.(*ast.FencedCodeBlock))
	cr.page.Code = append(cr.page.Code, block)
	open, closing := "", "\n"
	switch {
	case slices.Contains(fenceWords(n.(*ast.FencedCodeBlock), source), sourceOption):
		open, closing = "<details class=\"shown step-source\"><summary>Source</summary>\n", "</details>\n"
	case block.Optional:
		open, closing = commandFigure("data-run data-optional", block), "</figure>\n"
	case block.Run:
		open, closing = commandFigure("data-run", block), "</figure>\n"
	case block.Lang == "sh" && !inQuestion(n):
		open, closing = commandFigure("data-copy", block), "</figure>\n"
	case cr.showsOutput(n):
		open, closing = "<details class=\"shown\"><summary>Expected output</summary>\n", "</details>\n"
	}
	if slices.Contains(fenceWords(n.(*ast.FencedCodeBlock), source), "unsafe") {
		open = cmp.Or(open, `<figure class="run">`) + unsafeLabel
		closing = "</figure>\n"
	}
	_, _ = w.WriteString(open)
	if err := highlight(w, block); err != nil {
		return ast.WalkStop, err
	}
	_, err := w.WriteString(closing)
	return ast.WalkSkipChildren, err
}

// commandFigure opens the figure of a block. The page runs and copies data-command, because a browser's translator may
// change the visible text.
func commandFigure(attributes string, block Block) string {
	return `<figure class="run" ` + attributes + ` data-command="` + string(util.EscapeHTML([]byte(block.Text))) + `">`
}

// fenceWords are those behind the opening fence.
func fenceWords(n *ast.FencedCodeBlock, source []byte) []string {
	if n.Info == nil {
		return nil
	}
	return strings.Fields(string(n.Info.Segment.Value(source)))
}

// runs says whether a learner can run a block.
func runs(n *ast.FencedCodeBlock, source []byte) bool {
	words := fenceWords(n, source)
	return len(words) > 0 && words[0] == "sh" && !slices.Contains(words, "norun")
}

func (cr codeRenderer) block(n *ast.FencedCodeBlock) Block {
	block := Block{Line: cr.fenceLine(n) + 1, Text: string(n.Lines().Value(cr.source)), Run: runs(n, cr.source)}
	words := fenceWords(n, cr.source)
	if len(words) > 0 {
		block.Lang = words[0]
	}
	block.Optional = block.Run && slices.Contains(words, "optional")
	for _, word := range words {
		if names, found := strings.CutPrefix(word, stepOption); found {
			block.Text += cr.included(names, block.Line-1)
		}
	}
	cr.checkBlock(block, words)
	return block
}

// sourceOption folds a block away. Only the generated steps of a procedure have it.
const sourceOption = "source"

// stepOption appends the commands of built-in steps to a block.
const stepOption = "step="

func (cr codeRenderer) included(names string, fence int) string {
	commands, err := stepCommands(names)
	if err != nil {
		cr.problem(fence, "%v", err)
	}
	return commands
}

// showsOutput gives the newest block to the one before it, if it stands right
// behind one that runs and is ```text. Such a block is folded on the page: it
// would answer a prediction before the learner has run anything.
func (cr codeRenderer) showsOutput(n ast.Node) bool {
	last := len(cr.page.Code) - 1
	if _, fenced := before(n).(*ast.FencedCodeBlock); !fenced || last < 1 {
		return false
	}
	block := cr.page.Code[last]
	if block.Lang != "text" || !cr.page.Code[last-1].Run {
		return false
	}
	cr.page.Code[last-1].Output = &block
	return true
}

// fenceLine is the line of the opening fence.
func (cr codeRenderer) fenceLine(n *ast.FencedCodeBlock) int {
	if n.Info != nil {
		return cr.lineAt(n.Info.Segment.Start)
	}
	return cr.lineOf(n) - 1
}

func (cr codeRenderer) checkBlock(block Block, words []string) {
	fence := block.Line - 1
	if len(words) > 1 && (block.Lang != "sh" || slices.ContainsFunc(words[1:], isUnknownOption)) {
		cr.problem(fence, "expected a language or `sh norun` after ```, not %q; `sh` also accepts `optional`, `unsafe` and `step=NAME`",
			strings.Join(words, " "))
	}
	if block.Lang != "" && lexers.Get(block.Lang) == nil {
		cr.problem(fence, "```%s: unknown language; use sh, yaml, json or text", readable.Text(block.Lang))
	}
	cr.checkFence(block)
	if block.Run && strings.TrimSpace(block.Text) == "" {
		cr.problem(fence, "an empty block cannot be run")
	}
}

func isUnknownOption(word string) bool {
	return !slices.Contains([]string{"norun", "optional", "unsafe", sourceOption}, word) && !strings.HasPrefix(word, stepOption)
}

var formatter = html.New(html.WithClasses(true), html.WithPreWrapper(preWrapper{}))

func highlight(w util.BufWriter, block Block) error {
	key := [2]string{block.Lang, block.Text}
	if markup, found := highlighted.Get(key); found {
		_, err := w.WriteString(markup)
		return err
	}
	lexer := lexers.Fallback
	if block.Lang != "" { // to find no lexer, Get tries every pattern of file names
		lexer = cmp.Or(lexers.Get(block.Lang), lexer)
	}
	tokens, err := chroma.Coalesce(lexer).Tokenise(nil, block.Text)
	if err != nil {
		return err
	}
	var markup strings.Builder
	if err := formatter.Format(&markup, lightStyle, tokens); err != nil {
		return err
	}
	if markup.Len() <= maxHighlightedBytes {
		highlighted.Add(key, markup.String())
	}
	_, err = w.WriteString(markup.String())
	return err
}

// highlighted has the markup of recent blocks, which variants and every rebuild of a watched course repeat.
var highlighted, _ = lru.New[[2]string, string](2048) // fails only for a size below 1

const maxHighlightedBytes = 8 << 10

// preWrapper makes a block reachable with the keyboard, since a long line
// scrolls inside it.
type preWrapper struct{}

func (preWrapper) Start(bool, string) string {
	return `<pre class="chroma" translate="no" tabindex="0"><code>`
}
func (preWrapper) End(bool) string { return `</code></pre>` }
