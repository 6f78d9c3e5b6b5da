package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"quorumlab/internal/savedtext"
)

// kinds are files that people take for a table, by how they begin.
var kinds = []struct{ start, what string }{
	{"PK\x03\x04", "a workbook (ods, or a damaged xlsx)"},
	{"\xd0\xcf\x11\xe0", "a workbook (xls)"},
	{"%PDF", "a PDF"},
	{`{\rtf`, "a text document (rtf)"},
	{"<", "a web page"},
}

// decode gives the text of a file with "\n" at the end of lines. The remark says what
// was assumed where the file does not declare its encoding; nil if nothing was.
func decode(data []byte) (string, *Remark, error) {
	start := bytes.TrimLeft(bytes.TrimPrefix(data, []byte("\ufeff")), " \t\r\n")
	for _, kind := range kinds {
		if bytes.HasPrefix(start, []byte(kind.start)) {
			return "", nil, fmt.Errorf("this is %s: open it in a spreadsheet and save it as CSV", kind.what)
		}
	}
	text, err := savedtext.Text(data)
	var assumed *Remark
	var at *savedtext.Error
	if errors.As(err, &at) && bytes.IndexByte(data, 0) < 0 {
		read, word, as := fromPage(data)
		if as == "" {
			lines := strings.Split(newlines(string(data)), "\n")
			return "", nil, errors.New(Remark{at.Line, strings.ToValidUTF8(lines[at.Line-1], "�"), "this is neither UTF-8 nor in a code page that fits. Save the file as “CSV UTF-8”"}.String())
		}
		text, err = read, nil
		assumed = &Remark{line(read, word), word, fmt.Sprintf("the file does not declare its encoding and was read as %s. If a name is wrong, save the file as “CSV UTF-8”", as)}
	}
	if err != nil {
		return "", nil, fmt.Errorf("%w. Save the table as “CSV UTF-8”", err)
	}
	if len(bytes.Trim(text, " ,;|\t\r\n")) == 0 {
		return "", nil, errors.New("the file is empty: it should have a line for each person")
	}
	return newlines(string(text)), assumed, nil
}

// line is where a text has a word for the first time.
func line(text []byte, word string) int {
	before, _, _ := strings.Cut(string(text), word)
	return 1 + strings.Count(newlines(before), "\n")
}

// newlines ends all lines alike: a file that was put together has several kinds.
func newlines(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}
