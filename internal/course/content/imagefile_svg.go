package content

import (
	"bytes"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// InSVG returns an SVG document of the given size that shows the image, centered and undistorted.
func (f *imageFile) InSVG(width, height int) []byte {
	media := "image/" + strings.Replace(f.Format, "svg", "svg+xml", 1)
	return fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d">`+
		`<image width="%[1]d" height="%[2]d" href="data:%s;base64,%s"/></svg>`,
		width, height, media, base64.StdEncoding.EncodeToString(f.Data))
}

// readSVG wraps the author's document in one of ours. A browser runs no script and loads no URL for an SVG that is
// used as an image, so the result is harmless when it is opened directly, even on a host that sends no security
// headers. A sanitizer would have to remove the embedded HTML that diagram editors write.
func readSVG(data []byte) (*imageFile, error) {
	attributes, err := rootAttributes(data)
	if err != nil {
		return nil, err
	}
	width, height := pixels(attributes["width"]), pixels(attributes["height"])
	if box := strings.Fields(strings.ReplaceAll(attributes["viewBox"], ",", " ")); len(box) == 4 {
		switch boxWidth, boxHeight := pixels(box[2]), pixels(box[3]); {
		case width == 0 && height == 0:
			width, height = boxWidth, boxHeight
		case width == 0:
			width = height * boxWidth / boxHeight
		case height == 0:
			height = width * boxHeight / boxWidth
		}
	}
	if !(min(width, height) > 0 && max(width, height) < 1e6) { // also rejects NaN
		return nil, errors.New("the <svg> element needs a viewBox, or a width and a height")
	}
	f := &imageFile{"svg", data, int(math.Ceil(width)), int(math.Ceil(height))}
	f.Data = f.InSVG(f.Width, f.Height)
	return f, nil
}

// rootAttributes reads the whole document, so that a truncated file is reported.
func rootAttributes(data []byte) (map[string]string, error) {
	decoder := xml.NewDecoder(bytes.NewReader(data))
	decoder.Strict = false // editors declare their own entities
	decoder.CharsetReader = func(_ string, input io.Reader) (io.Reader, error) {
		text, err := io.ReadAll(input)
		return bytes.NewReader(bytes.ToValidUTF8(text, nil)), err // only ASCII matters here
	}
	var root struct {
		XMLName    xml.Name   `xml:"svg"`
		Attributes []xml.Attr `xml:",any,attr"`
	}
	if decoder.Decode(&root) != nil {
		line, _ := decoder.InputPos()
		return nil, fmt.Errorf("not an SVG image, or damaged at its line %d", line)
	}
	if root.XMLName.Space == "" {
		return nil, errors.New(`the <svg> element needs xmlns="http://www.w3.org/2000/svg"`)
	}
	attributes := map[string]string{}
	for _, attribute := range root.Attributes {
		if attribute.Name.Space == "" {
			attributes[attribute.Name.Local] = attribute.Value
		}
	}
	return attributes, nil
}

var (
	length        = regexp.MustCompile(`^\s*([0-9.e+-]*[0-9])([a-z]*)\s*$`)
	pixelsPerUnit = map[string]float64{
		"": 1, "px": 1, "pt": 96.0 / 72, "pc": 16, "em": 16, "in": 96, "cm": 96 / 2.54, "mm": 96 / 25.4,
	}
)

// pixels converts an SVG length. It returns 0 for a percentage and for anything else that has no fixed size.
func pixels(value string) float64 {
	match := length.FindStringSubmatch(value)
	if match == nil {
		return 0
	}
	number, _ := strconv.ParseFloat(match[1], 64)
	return number * pixelsPerUnit[match[2]]
}
