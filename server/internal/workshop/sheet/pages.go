package sheet

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/encoding/charmap"
)

// page is a code page in which spreadsheets write CSV.
type page struct {
	name string
	*charmap.Charmap
}

// pages has the likelier ones first.
var pages = []page{
	{"Windows-1252", charmap.Windows1252},
	{"Windows-1250", charmap.Windows1250},
	{"Windows-1251", charmap.Windows1251},
	{"Windows-1253", charmap.Windows1253},
	{"Windows-1254", charmap.Windows1254},
	{"Windows-1255", charmap.Windows1255},
	{"Windows-1256", charmap.Windows1256},
	{"Windows-1257", charmap.Windows1257},
	{"Mac Roman", charmap.Macintosh},
	{"code page 850", charmap.CodePage850},
}

func (p page) read(text []byte) string {
	var read strings.Builder
	for _, b := range text {
		read.WriteRune(p.DecodeByte(b))
	}
	return read.String()
}

// fromPage reads a text in the code page in which most of its words look like words,
// and tells which that is, with a word by which somebody can see whether it is right.
// No page, if none fits.
func fromPage(data []byte) (text []byte, word, as string) {
	words := foreign(data)
	strange := make([]int, len(pages))
	best := 0
	for i, p := range pages {
		for _, w := range words {
			if !plausible(p.read(w)) {
				strange[i]++
			}
		}
		if strange[i] < strange[best] {
			best = i
		}
	}
	if len(words) == 0 || 2*strange[best] >= len(words) {
		return nil, "", ""
	}
	as, word = pages[best].name, pages[best].read(words[0])
	for i, p := range pages {
		if i == best || strange[i] > strange[best] {
			continue
		}
		for _, w := range words { // another page fits as well: show where it matters
			if this, other := pages[best].read(w), p.read(w); this != other {
				return []byte(pages[best].read(data)), this, fmt.Sprintf("%s (in %s, “%s” would be “%s”)", as, p.name, this, other)
			}
		}
	}
	return []byte(pages[best].read(data)), word, as
}

// foreign gives words that are not ASCII; some hundred tell enough.
func foreign(data []byte) (words [][]byte) {
	const enough = 300
	seen := map[string]bool{}
	for len(data) > 0 && len(words) < enough {
		at := bytes.IndexFunc(data, func(r rune) bool { return r >= 0x80 })
		if at < 0 {
			break
		}
		start := 1 + bytes.LastIndexFunc(data[:at], notInWord)
		end := bytes.IndexFunc(data[at:], notInWord)
		if end < 0 {
			end = len(data) - at
		}
		word := data[start : at+end]
		if !seen[string(word)] {
			seen[string(word)] = true
			words = append(words, word)
		}
		data = data[at+end:]
	}
	return words
}

func notInWord(r rune) bool { return r < 0x80 && !unicode.IsLetter(r) }

// scripts are those that pages have.
var scripts = []*unicode.RangeTable{unicode.Latin, unicode.Cyrillic, unicode.Greek, unicode.Hebrew, unicode.Arabic}

// plausible tells whether a word could be one in some language: read in the wrong
// code page, letters become signs, capitals within a word, or those of other scripts.
func plausible(word string) bool {
	word = strings.Trim(word, "‘’‚“”„«»–—…©®")
	for _, part := range strings.FieldsFunc(word, func(r rune) bool { return r == '’' || unicode.IsSpace(r) }) {
		if !pronounceable([]rune(part)) {
			return false
		}
	}
	return true
}

func pronounceable(word []rune) bool {
	var script *unicode.RangeTable
	lower := strings.IndexFunc(string(word), unicode.IsLower) >= 0
	row := 0 // letters beyond ASCII, one after another
	for i, r := range word {
		if unicode.Is(unicode.Mn, r) && i > 0 {
			continue
		}
		if !unicode.In(r, unicode.Lu, unicode.Ll, unicode.Lo) {
			return false
		}
		for _, s := range scripts {
			if unicode.Is(s, r) && script != s {
				if script != nil {
					return false
				}
				script = s
			}
		}
		if r < 0x80 {
			row = 0
			continue
		}
		row++
		switch {
		case i > 0 && lower && unicode.IsUpper(r),
			i == 0 && unicode.IsLower(r) && script != unicode.Latin, // names begin with capitals
			r == 'ς' && i < len(word)-1,
			script == unicode.Latin && (row > 2 || row > 1 && row == len(word)):
			return false
		}
	}
	return true
}
