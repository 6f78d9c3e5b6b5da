package up

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"quorumlab/lab/event"
)

// These functions read single fields of an event's line, because decoding every event would slow the cluster down.
// They rely on event.Append: there is no white space, and a quote inside a string is escaped, so a value cannot
// contain what they search for.

// maxKeyBytes and maxValueBytes are how much is kept of a client's key and value. The page shows less of a value.
const (
	maxKeyBytes   = 512
	maxValueBytes = 200
)

// field returns the value after a prefix such as `"member":"`, or nothing. It must contain no quote or comma.
func field(line []byte, prefix string) []byte {
	_, rest, _ := bytes.Cut(line, []byte(prefix))
	for i, c := range rest {
		if c == '"' || c == ',' || c == '}' {
			return rest[:i]
		}
	}
	return nil
}

func number(line []byte, prefix string) (n uint64) {
	for _, digit := range field(line, prefix) {
		n = 10*n + uint64(digit-'0')
	}
	return n
}

func timeOf(line []byte) int64 { return int64(number(line, `"t":`)) }

func typeOf(line []byte) event.Type { return event.Type(field(line, `"type":"`)) }

// retimed returns a copy of a line with another time.
func retimed(line []byte, t int64) []byte {
	_, rest, _ := bytes.Cut(line, []byte(","))
	head := strconv.AppendInt(append(make([]byte, 0, len(rest)+24), `{"t":`...), t, 10)
	return append(append(head, ','), rest...)
}

func decode(line []byte) *event.Event {
	e, _ := event.Decode(line) // the lab wrote it, and an event without a type is ignored
	return &e
}

func encode(e *event.Event) []byte {
	line, _ := json.Marshal(e) // its fields cannot fail
	return line
}

func encodeAt(micros int64, e event.Event) []byte {
	e.T = micros
	return encode(&e)
}

// withShortKey returns a copy of a line whose key, if it has one, is of bounded size.
func withShortKey(line []byte) []byte {
	if len(line) <= maxKeyBytes || !bytes.Contains(line, []byte(`"key":"`)) {
		return bytes.Clone(line)
	}
	e := decode(line)
	e.Key, e.End = shorten(e.Key, maxKeyBytes), shorten(e.End, maxKeyBytes)
	return encode(e)
}

// shorten marks the text if it cuts it.
func shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}
