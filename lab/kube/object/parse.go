package object

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// Parse reads one object.
func Parse(text []byte) (Object, error) {
	v, err := ParseAny(text)
	if err != nil {
		return nil, err
	}
	o, ok := v.(Map)
	if !ok {
		return nil, fmt.Errorf("json: cannot unmarshal %s into Go value of type map[string]interface {}", JSONType(v))
	}
	return o, nil
}

// ParseAny reads any JSON value. Programs read leases and nodes several times a second, so what
// is written as programs write it is read in one go; everything else, mistakes above all, is
// left to encoding/json.
func ParseAny(text []byte) (any, error) {
	p := parser{text: string(bytes.TrimSuffix(text, []byte{'\n'}))} // the API server ends responses with a newline
	if v, ok := p.value(0); ok && p.at == len(p.text) {
		return v, nil
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, err
	}
	if _, err := d.Token(); err != io.EOF {
		return nil, errors.New("invalid character after top-level value")
	}
	return numbers(v), nil
}

// parser reads JSON without spaces. The strings that it returns share the memory of text.
type parser struct {
	text string
	at   int
}

// deepest is how far values nest in objects of Kubernetes, and more.
const deepest = 100

// next tells whether c comes next, and passes it.
func (p *parser) next(c byte) bool {
	if p.at < len(p.text) && p.text[p.at] == c {
		p.at++
		return true
	}
	return false
}

func (p *parser) value(depth int) (v any, ok bool) {
	if p.at == len(p.text) || depth > deepest {
		return nil, false
	}
	switch p.text[p.at] {
	case '{':
		return p.object(depth)
	case '[':
		p.at++
		list := List{}
		for !p.next(']') {
			one, ok := p.value(depth + 1)
			if !ok || !p.next(',') && (p.at == len(p.text) || p.text[p.at] != ']') {
				return nil, false
			}
			list = append(list, one)
		}
		return list, p.text[p.at-2] != ','
	case '"':
		return p.string()
	case 't':
		return true, p.word("true")
	case 'f':
		return false, p.word("false")
	case 'n':
		return nil, p.word("null")
	}
	return p.integer()
}

func (p *parser) object(depth int) (v any, ok bool) {
	p.at++
	m := Map{}
	for !p.next('}') {
		key, ok := p.string()
		if !ok || !p.next(':') {
			return nil, false
		}
		one, ok := p.value(depth + 1)
		if !ok || !p.next(',') && (p.at == len(p.text) || p.text[p.at] != '}') {
			return nil, false
		}
		m[key] = one
	}
	return m, p.text[p.at-2] != ','
}

func (p *parser) string() (s string, ok bool) {
	if !p.next('"') {
		return "", false
	}
	start, plain := p.at, true
	for ; p.at < len(p.text); p.at++ {
		switch c := p.text[p.at]; {
		case c == '"':
			end := p.at
			p.at++
			if plain {
				return p.text[start:end], true
			}
			return unquote(p.text[start-1 : p.at])
		case c == '\\':
			p.at++
			plain = false
		case c < ' ' || c > '~':
			plain = false
		}
	}
	return "", false
}

// unquote is a separate function because s escapes to the heap, which plain strings need not pay for.
func unquote(quoted string) (s string, ok bool) {
	err := json.Unmarshal([]byte(quoted), &s)
	return s, err == nil
}

func (p *parser) word(w string) bool {
	ok := strings.HasPrefix(p.text[p.at:], w)
	p.at += len(w)
	return ok
}

// integer reads one of up to 18 digits, which always fits.
func (p *parser) integer() (v any, ok bool) {
	start := p.at
	p.next('-')
	digits := p.at
	for p.at < len(p.text) && p.text[p.at] >= '0' && p.text[p.at] <= '9' {
		p.at++
	}
	if n := p.at - digits; n == 0 || n > 18 || n > 1 && p.text[digits] == '0' || p.at < len(p.text) && strings.IndexByte(",]}", p.text[p.at]) < 0 {
		return nil, false
	}
	n, err := strconv.ParseInt(p.text[start:p.at], 10, 64)
	return n, err == nil
}

// numbers makes int64 and float64 of json.Number, in place.
func numbers(v any) any {
	switch v := v.(type) {
	case Map:
		for key, one := range v {
			switch one.(type) {
			case string, bool, nil:
			default:
				v[key] = numbers(one)
			}
		}
	case List:
		for i := range v {
			v[i] = numbers(v[i])
		}
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n
		}
		f, _ := v.Float64() // the decoder has checked it
		return f
	}
	return v
}
