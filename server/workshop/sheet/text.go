package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"quorumlab/internal/saved"
)

// kinds are files that people take for a table, by how they begin.
var kinds = []struct{ start, what string }{
	{"PK\x03\x04", "a workbook (ods, or a damaged xlsx)"},
	{"\xd0\xcf\x11\xe0", "a workbook (xls)"},
	{"%PDF", "a PDF"},
	{`{\rtf`, "a text document (rtf)"},
	{"<", "a web page"},
}

// decode returns the text of a file with "\n" at the end of lines.
func decode(data []byte, encoding string) (string, error) {
	start := bytes.TrimLeft(bytes.TrimPrefix(data, []byte("\ufeff")), " \t\r\n")
	for _, kind := range kinds {
		if bytes.HasPrefix(start, []byte(kind.start)) {
			return "", fmt.Errorf("this is %s: open it in a spreadsheet and save it as CSV", kind.what)
		}
	}
	text, err := saved.Text(data)
	switch {
	case err != nil && mayBeInCodePage(data):
		return fromCodePage(data, encoding)
	case err != nil:
		return "", err
	case len(bytes.Trim(text, " ,;|\t\r\n")) == 0:
		return "", errors.New("the file is empty: it should have a line for each person")
	}
	return newlines(string(text)), nil
}

// newlines ends all lines alike: a file that was put together has several kinds.
func newlines(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}
