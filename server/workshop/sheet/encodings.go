package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

// ErrEncoding means that the user must choose one of [Encodings]. Most bytes are a letter in each of them, so only
// someone who knows the names can tell which is right.
var ErrEncoding = errors.New("this file is not UTF-8. Choose the encoding in which the names are spelled correctly")

type codePage struct {
	name, languages string
	encoding.Encoding
}

// codePages are those in which Excel saves a plain "CSV" file, depending on the system and its language.
var codePages = []codePage{
	{"Windows-1252", "Western European", charmap.Windows1252},
	{"Windows-1250", "Central European", charmap.Windows1250},
	{"Windows-1254", "Turkish", charmap.Windows1254},
	{"Windows-1257", "Baltic", charmap.Windows1257},
	{"Windows-1251", "Cyrillic", charmap.Windows1251},
	{"Windows-1253", "Greek", charmap.Windows1253},
	{"Windows-1255", "Hebrew", charmap.Windows1255},
	{"Windows-1256", "Arabic", charmap.Windows1256},
	{"Windows-1258", "Vietnamese", charmap.Windows1258},
	{"Windows-874", "Thai", charmap.Windows874},
	{"Shift_JIS", "Japanese", japanese.ShiftJIS},
	{"EUC-KR", "Korean", korean.EUCKR},
	{"GBK", "Simplified Chinese", simplifiedchinese.GBK},
	{"Big5", "Traditional Chinese", traditionalchinese.Big5},
	{"Macintosh", "Western European", charmap.Macintosh},
	{"CP850", "Western European, MS-DOS", charmap.CodePage850},
}

// decode writes U+FFFD for bytes that the code page does not have.
func (p codePage) decode(data []byte) string {
	text, _ := p.NewDecoder().Bytes(data) // these decoders never fail
	return newlines(string(text))
}

// fromCodePage reads a file in the encoding that the user has chosen.
func fromCodePage(data []byte, name string) (string, error) {
	i := slices.IndexFunc(codePages, func(p codePage) bool { return p.name == name })
	if i < 0 {
		return "", ErrEncoding
	}
	text := codePages[i].decode(data)
	if before, _, invalid := strings.Cut(text, "\ufffd"); invalid {
		return "", fmt.Errorf("line %d is not valid %s. Choose another encoding, or save the file as “CSV UTF-8”",
			1+strings.Count(before, "\n"), name)
	}
	return text, nil
}

// Encoding is one way to read a file.
type Encoding struct {
	Name, Languages string
	Sample          []string // cells of the file that depend on the encoding
}

// Encodings returns the choices for a file, or none if it needs no choice or none could help.
func Encodings(data []byte) (all []Encoding) {
	if _, err := decode(data, ""); !errors.Is(err, ErrEncoding) {
		return nil
	}
	for _, p := range codePages {
		all = append(all, Encoding{p.name, p.languages, sample(p.decode(data))})
	}
	return all
}

// mayBeInCodePage rules out binary files, UTF-16, and damaged files that declare UTF-8.
func mayBeInCodePage(data []byte) bool {
	return bytes.IndexByte(data, 0) < 0 && !bytes.HasPrefix(data, []byte("\ufeff"))
}

// sample takes only cells with a letter that it does not have yet. Related encodings differ in a few letters, and
// the first names of a list may have none of those.
func sample(text string) (cells []string) {
	const maxCells = 5
	shown := map[rune]bool{}
	isNew := func(r rune) bool { return r >= utf8.RuneSelf && !shown[r] }
	for cell := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(",;|\"\t\n", r) }) {
		if !strings.ContainsFunc(cell, isNew) {
			continue
		}
		for _, r := range cell {
			shown[r] = true
		}
		if cells = append(cells, fmt.Sprintf("%.40s", Clean(cell))); len(cells) == maxCells {
			break
		}
	}
	return cells
}
