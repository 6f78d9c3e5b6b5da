package content

import (
	"bytes"
	"fmt"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

// autoLinkRenderer shows <https://HOST/PATH> as HOST/PATH. A screen reader would spell out the scheme, and Lighthouse
// counts a whole URL as a link without a description.
type autoLinkRenderer struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (autoLinkRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(ast.KindAutoLink, renderAutoLink)
}

func renderAutoLink(w util.BufWriter, source []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	link := node.(*ast.AutoLink)
	target := util.URLEscape(link.URL(source), false)
	switch {
	case link.AutoLinkType == ast.AutoLinkEmail:
		target = append([]byte("mailto:"), target...)
	case html.IsDangerousURL(target):
		target = nil
	}
	label := bytes.TrimPrefix(link.Label(source), []byte("https://"))
	_, err := fmt.Fprintf(w, `<a href="%s">%s</a>`, util.EscapeHTML(target), util.EscapeHTML(label))
	return ast.WalkContinue, err
}
