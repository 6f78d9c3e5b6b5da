package readable

import (
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"io"
)

// This file writes JSON as encoding/json does, but leaves <, > and & unescaped. Shell commands are full of
// them, and only JSON inside an HTML page needs the escapes.

// plain keeps the rules of v1, such as sorted map keys and null for a nil slice. Hashes of exercises and events depend
// on them, and so do scripts that read the output of commands.
var plain = json.JoinOptions(jsonv1.DefaultOptionsV1(), jsontext.EscapeForHTML(false))

// MarshalJSON returns a value's JSON, without a final newline.
func MarshalJSON(value any, options ...json.Options) ([]byte, error) {
	return json.Marshal(value, plain, json.JoinOptions(options...))
}

// WriteJSON writes a value's JSON and a newline in one call of w.Write, or nothing if the value cannot be encoded.
func WriteJSON(w io.Writer, value any, options ...json.Options) error {
	text, err := MarshalJSON(value, options...)
	if err != nil {
		return err
	}
	_, err = w.Write(append(text, '\n'))
	return err
}

// Indented is the option for output that people read too.
var Indented = jsontext.WithIndent("  ")
