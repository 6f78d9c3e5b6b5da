package content

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
)

// Image is a file that the site must publish for a lesson or a logo.
type Image struct {
	Address       string // from the site's root; it contains the hash of Data
	Data          []byte
	Width, Height int // in CSS pixels
}

func publish(f *imageFile) Image {
	sum := sha256.Sum256(f.Data)
	return Image{fmt.Sprintf("/assets/figure-%x.%s", sum[:8], f.Format), f.Data, f.Width, f.Height}
}

// narrowestColumn is the width of the text on a phone, in CSS pixels.
const narrowestColumn = 320

// A page can show two kinds of image that are not the author's files. The Content-Security-Policy blocks all others.
var (
	embeddedImage = regexp.MustCompile(`^data:image/(png|gif|jpeg|webp|svg\+xml);`)
	imageOfSite   = regexp.MustCompile(`^/[^/:][^:]*\.(png|jpeg|gif|svg)$`)
)

const misplacedImage = "image %.80s: an image must be a file in the directory of the lesson.md that shows it"

// image publishes a file from the lesson's directory.
func (r *rendering) image(n *ast.Image) {
	line, source := r.lineAt(n.Pos()), string(n.Destination)
	name := string(util.UnescapePunctuations(n.Destination))
	if decoded, err := url.PathUnescape(name); err == nil {
		name = decoded
	}
	name = path.Clean(name)
	local := r.dir != nil && fs.ValidPath(name) && name != "." && !strings.Contains(source, ":")
	if n.ChildCount() == 0 || local && !r.hasText(n) {
		r.problem(line, "an image needs alt text: ![description](URL)")
		return
	}
	switch {
	case local:
		r.publishImage(n, line, name)
	case source == "":
		r.problem(line, "an image has no file name")
	case imageOfSite.MatchString(source):
		r.page.Links = append(r.page.Links, Link{source, line})
		r.page.linkedImages = append(r.page.linkedImages, Link{source, line})
	case !embeddedImage.MatchString(source):
		r.problem(line, misplacedImage, source)
	}
}

func (r *rendering) publishImage(n *ast.Image, line int, name string) {
	file, err := readImageFile(r.dir, name)
	if err != nil {
		r.problem(line, "image %.80s: %v", n.Destination, err)
		return
	}
	image := publish(file)
	r.page.Images = append(r.page.Images, image)
	n.Destination = []byte(image.Address)
	n.SetAttributeString("width", strconv.Itoa(image.Width))
	n.SetAttributeString("height", strconv.Itoa(image.Height))
	n.SetAttributeString("loading", "lazy")
	if image.Width > narrowestColumn {
		r.wideImages = append(r.wideImages, n)
	}
}

// hasText reports whether a node contains more than white space.
func (r *rendering) hasText(n ast.Node) bool {
	if text, ok := n.(*ast.Text); ok {
		return strings.TrimSpace(string(text.Value(r.source))) != ""
	}
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		if r.hasText(child) {
			return true
		}
	}
	return false
}

// ImageProblem explains one of the page's Links that leads nowhere, if it is an image. Otherwise it returns "".
func (p *Page) ImageProblem(broken Link) string {
	if !slices.Contains(p.linkedImages, broken) {
		return ""
	}
	return fmt.Sprintf(misplacedImage, broken.URL)
}

// unparsedImage matches text that was meant as an image, such as one whose file name has spaces.
var unparsedImage = regexp.MustCompile(`(^|[^\\])!\[(\[|[^\]]*\]\()`)

// checkUnparsedImage looks at the text of a paragraph, without its code spans.
func (r *rendering) checkUnparsedImage(paragraph ast.Node) {
	var plain []byte
	for child := paragraph.FirstChild(); child != nil; child = child.NextSibling() {
		if text, ok := child.(*ast.Text); ok {
			plain = append(plain, text.Value(r.source)...)
			if bytes.Contains(plain, []byte("![")) && unparsedImage.Match(plain) { // the pattern alone is slow
				r.problem(r.lineOf(text), "this image would be shown as text: write ![description](FILE), "+
					"or ![description](<FILE>) if the name has spaces")
				return
			}
		}
	}
}

// linkToFullSize lets readers enlarge an image, because the text column is narrow. It changes the tree, so it must
// not run during a walk.
func linkToFullSize(n *ast.Image) {
	for above := n.Parent(); above != nil; above = above.Parent() {
		if above.Kind() == ast.KindLink {
			return
		}
	}
	link := ast.NewLink()
	link.Destination = n.Destination
	link.SetAttributeString("target", "_blank")
	n.Parent().ReplaceChild(n.Parent(), n, link)
	link.AppendChild(link, n)
}
