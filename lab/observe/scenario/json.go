package scenario

import (
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"

	"quorumlab/internal/readable"
)

// Field is one name of a JSON object with its value.
type Field struct {
	Name  string
	Value any
}

// Object is a JSON object whose fields keep their order. Values are Object,
// []any, string, json.Number, bool and nil; what Set is given may be any of Go's
// that encoding/json writes.
type Object []Field

// Get is the value of a field, and whether there is one.
func (o Object) Get(name string) (any, bool) {
	for _, f := range o {
		if f.Name == name {
			return f.Value, true
		}
	}
	return nil, false
}

// Has tells whether there is a field of this name.
func (o Object) Has(name string) bool {
	_, found := o.Get(name)
	return found
}

// Text is a field's string; "" if it has none.
func (o Object) Text(name string) string {
	value, _ := o.Get(name)
	text, _ := value.(string)
	return text
}

// Set replaces a field's value, or adds the field at the end.
func (o *Object) Set(name string, value any) {
	for i := range *o {
		if (*o)[i].Name == name {
			(*o)[i].Value = value
			return
		}
	}
	*o = append(*o, Field{name, value})
}

// Into reads the object into a Go value, as encoding/json does.
func (o Object) Into(v any) error { return json.Unmarshal([]byte(Encode(o)), v) }

// Decode reads one JSON value and keeps the order of its objects' fields.
func Decode(text []byte) (value any, err error) {
	err = jsonv2.Unmarshal(text, &value, ordered...)
	return value, err
}

// ordered accepts what real programs print, which can repeat a name or cut a character in half.
var ordered = []jsonv2.Options{
	jsontext.AllowDuplicateNames(true),
	jsontext.AllowInvalidUTF8(true),
	jsonv2.WithUnmarshalers(jsonv2.UnmarshalFromFunc(decodeValue)),
}

// decodeValue handles objects and numbers, whose order and digits the default for `any` would lose.
func decodeValue(dec *jsontext.Decoder, value *any) error {
	switch dec.PeekKind() {
	case '0':
		digits, err := dec.ReadValue()
		*value = json.Number(digits)
		return err
	case '{':
		o := Object{}
		_, err := dec.ReadToken()
		for err == nil && dec.PeekKind() != '}' {
			var f Field
			if err = jsonv2.UnmarshalDecode(dec, &f.Name); err == nil {
				err = jsonv2.UnmarshalDecode(dec, &f.Value)
			}
			o = append(o, f)
		}
		if err == nil {
			_, err = dec.ReadToken()
		}
		*value = o
		return err
	}
	return errors.ErrUnsupported
}

// MarshalJSONTo writes the fields in their order.
func (o Object) MarshalJSONTo(enc *jsontext.Encoder) error {
	err := enc.WriteToken(jsontext.BeginObject)
	for _, f := range o {
		err = cmp.Or(err, enc.WriteToken(jsontext.String(f.Name)), jsonv2.MarshalEncode(enc, f.Value))
	}
	return cmp.Or(err, enc.WriteToken(jsontext.EndObject))
}

// Encode writes a value as the recordings are written: on one line, with a
// blank after each comma and colon, nothing escaped that need not be.
func Encode(value any) string {
	text, err := readable.MarshalJSON(value, jsontext.SpaceAfterColon(true), jsontext.SpaceAfterComma(true),
		jsonv2.FormatNilSliceAsNull(false))
	if err != nil {
		panic(fmt.Sprintf("scenario: a value that JSON cannot hold: %v", err))
	}
	return string(text)
}
