package content

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	_ "image/gif" // registers the format with package image
	_ "image/jpeg"
	_ "image/png"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// The code in imagefile*.go reads the images of a custom course, and makes them safe to publish on any host.

// maxImageBytes limits one file. Every visitor downloads every image for offline use.
const maxImageBytes = 2_000_000

var extensions = []string{".png", ".jpg", ".jpeg", ".gif", ".svg"}

// imageFile is an image as a site publishes it.
type imageFile struct {
	Format        string // png, jpeg, gif or svg
	Data          []byte
	Width, Height int // as a browser displays it, in CSS pixels
}

// readImageFile reads the image at a slash-separated path in dir. Its errors are for authors, and do not repeat the path.
func readImageFile(dir fs.FS, name string) (*imageFile, error) {
	extension := strings.ToLower(path.Ext(name))
	if !slices.Contains(extensions, extension) {
		return nil, errors.New("unsupported type: use PNG, JPEG, GIF or SVG")
	}
	data, err := readRegular(dir, name)
	if err != nil {
		return nil, err
	}
	if extension == ".svg" {
		return readSVG(data)
	}
	config, format, err := image.DecodeConfig(bytes.NewReader(data))
	if err != nil || config.Width < 1 || config.Height < 1 {
		return nil, errors.New("the file is damaged, or is not a PNG, JPEG or GIF image")
	}
	if format == "jpeg" && isSideways(data) {
		config.Width, config.Height = config.Height, config.Width
	}
	return &imageFile{format, data, config.Width, config.Height}, nil
}

// readRegular refuses symbolic links, through which a course could publish files from elsewhere on the server.
func readRegular(dir fs.FS, name string) ([]byte, error) {
	for at := name; at != "."; at = path.Dir(at) {
		info, err := fs.Lstat(dir, at)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil, errors.New("the file does not exist")
		case err != nil:
			return nil, err
		case info.Mode()&fs.ModeSymlink != 0:
			return nil, errors.New("symbolic links are not followed: copy the file instead")
		case at == name && !info.Mode().IsRegular():
			return nil, errors.New("not a regular file")
		case at == name && info.Size() > maxImageBytes:
			return nil, fmt.Errorf("the file has %d bytes, and the limit is %d MB", info.Size(), maxImageBytes/1_000_000)
		}
	}
	return fs.ReadFile(dir, name)
}
