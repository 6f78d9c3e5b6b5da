package object

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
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

// ParseAny reads any JSON value. Integers become int64, and other numbers float64.
func ParseAny(text []byte) (any, error) {
	var v any
	if jsonv2.Unmarshal(text, &v, lenient) == nil {
		return v, nil
	}
	// Kubernetes reports errors in the words of encoding/json's decoder, which stops after the first value.
	if err := json.NewDecoder(bytes.NewReader(text)).Decode(new(json.RawMessage)); err != nil {
		return nil, err
	}
	return nil, errors.New("invalid character after top-level value")
}

// lenient accepts what Kubernetes accepts.
var lenient = jsonv2.JoinOptions(
	jsontext.AllowDuplicateNames(true),
	jsontext.AllowInvalidUTF8(true),
	jsonv2.WithUnmarshalers(jsonv2.UnmarshalFromFunc(func(d *jsontext.Decoder, v *any) (err error) {
		*v, err = readValue(d)
		return err
	})),
)

// readValue uses no reflection, because programs read leases and nodes several times a second.
func readValue(d *jsontext.Decoder) (any, error) {
	token, err := d.ReadToken()
	if err != nil {
		return nil, err
	}
	switch token.Kind() {
	case '{':
		m := Map{}
		for d.PeekKind() != '}' {
			name, err := d.ReadToken()
			if err != nil {
				return nil, err
			}
			key := name.String()
			if m[key], err = readValue(d); err != nil {
				return nil, err
			}
		}
		_, err = d.ReadToken()
		return m, err
	case '[':
		list := List{}
		for d.PeekKind() != ']' {
			one, err := readValue(d)
			if err != nil {
				return nil, err
			}
			list = append(list, one)
		}
		_, err = d.ReadToken()
		return list, err
	case '"':
		return token.String(), nil
	case '0':
		digits := json.Number(token.String())
		if n, err := digits.Int64(); err == nil {
			return n, nil
		}
		f, _ := digits.Float64() // the decoder has checked its syntax
		return f, nil
	case 'n':
		return nil, nil
	}
	return token.Bool(), nil
}
