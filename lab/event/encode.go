package event

import (
	"encoding/json"
	"sort"
	"strconv"
	"unicode/utf8"
)

// Append appends the event as one JSON object without a newline. It writes
// what encoding/json would, several times faster: tens of thousands of events
// a second leave the world.
func (e *Event) Append(b []byte) []byte {
	b = append(b, `{"t":`...)
	b = strconv.AppendInt(b, e.T, 10)
	b = append(b, `,"type":"`...)
	b = append(b, e.Type...)
	b = append(b, '"')
	switch e.Type { // of the frequent ones, what they carry; of others, everything
	case Deliver, Resend:
		return append(appendUint(b, "id", e.ID), '}')
	case Send, Drop, Append, Commit, Apply:
		return append(e.appendMessage(b), '}')
	case Request, Reply, KV:
		b = e.appendMessage(b)
		b = e.appendRequest(b)
		return append(e.appendOps(b), '}')
	}
	b = e.appendMessage(b)
	b = e.appendRequest(b)
	b = e.appendOps(b)
	b = e.appendRest(b)
	return append(b, '}')
}

// appendMessage writes the fields that the frequent events use.
func (e *Event) appendMessage(b []byte) []byte {
	b = appendUint(b, "id", e.ID)
	b = appendString(b, "member", e.Member)
	b = appendString(b, "from", e.From)
	b = appendString(b, "to", e.To)
	b = appendString(b, "msg", e.Msg)
	b = appendString(b, "why", e.Why)
	b = appendUint(b, "term", e.Term)
	b = appendUint(b, "first", e.First)
	b = appendUint(b, "index", e.Index)
	b = appendUint(b, "logTerm", e.LogTerm)
	b = appendInt(b, "entries", int64(e.Entries))
	b = appendUint(b, "commit", e.Commit)
	b = appendBool(b, "granted", e.Granted)
	b = appendBool(b, "ok", e.OK)
	b = appendInt(b, "bytes", e.Bytes)
	b = appendInt(b, "used", e.Used)
	b = appendInt(b, "rev", e.Rev)
	b = appendString(b, "hash", e.Hash)
	b = appendString(b, "method", e.Method)
	return appendString(b, "key", e.Key)
}

// appendRequest writes what requests, their replies and what they change have
// beside that.
func (e *Event) appendRequest(b []byte) []byte {
	b = appendString(b, "client", e.Client)
	b = appendString(b, "what", e.What)
	b = appendString(b, "end", e.End)
	b = appendString(b, "error", e.Error)
	b = appendBool(b, "unknown", e.Unknown)
	b = appendString(b, "value", e.Value)
	return appendBool(b, "serializable", e.Serializable)
}

func (e *Event) appendOps(b []byte) []byte {
	if len(e.Ops) == 0 {
		return b
	}
	b = append(appendName(b, "ops"), '[')
	for i := range e.Ops {
		if i > 0 {
			b = append(b, ',')
		}
		b = e.Ops[i].append(b)
	}
	return append(b, ']')
}

func (o *Op) append(b []byte) []byte {
	b = quote(append(b, `{"op":`...), o.Op)
	b = quote(append(b, `,"key":`...), o.Key)
	b = appendString(b, "value", o.Value)
	b = appendInt(b, "bytes", o.Bytes)
	b = appendInt(b, "create", o.Create)
	b = appendInt(b, "mod", o.Mod)
	b = appendInt(b, "version", o.Version)
	b = appendString(b, "lease", o.Lease)
	b = appendString(b, "end", o.End)
	b = appendBool(b, "else", o.Else)
	return append(b, '}')
}

func (e *Event) appendRest(b []byte) []byte {
	b = appendString(b, "peer", e.Peer)
	b = appendString(b, "state", e.State)
	b = appendString(b, "role", e.Role)
	b = appendString(b, "verb", e.Verb)
	b = appendString(b, "text", e.Text)
	b = appendInt(b, "keys", e.Keys)
	b = appendInt(b, "latencyMicros", e.LatencyMicros)
	b = appendInt(b, "jitterMicros", e.JitterMicros)
	b = appendInt(b, "lossPermille", e.LossPermille)
	b = appendInt(b, "fsyncMicros", e.FsyncMicros)
	b = appendInt(b, "timeoutMicros", e.TimeoutMicros)
	b = appendInt(b, "heartbeatMicros", e.HeartbeatMicros)
	b = appendInt(b, "port", int64(e.Port))
	b = appendBool(b, "full", e.Full)
	b = appendBool(b, "corrupt", e.Corrupt)
	b = appendBool(b, "wiped", e.Wiped)
	b = appendString(b, "path", e.Path)
	b = appendString(b, "body", e.Body)
	b = appendInt(b, "session", int64(e.Session))
	b = appendInt(b, "n", int64(e.N))
	b = appendInt(b, "code", int64(e.Code))
	b = appendString(b, "stream", e.Stream)
	b = appendString(b, "cwd", e.Cwd)
	b = appendInt(b, "cursor", int64(e.Cursor))
	b = appendInt(b, "start", int64(e.Start))
	b = appendStrings(b, "candidates", e.Offers)
	b = appendStrings(b, "members", e.Members)
	b = appendStrings(b, "learners", e.Learners)
	b = appendMap(b, "addresses", e.Addresses)
	b = appendString(b, "epoch", e.Epoch)
	b = appendUint(b, "seed", e.Seed)
	b = appendString(b, "leader", e.Leader)
	b = appendString(b, "title", e.Title)
	b = appendString(b, "step", e.Step)
	b = appendString(b, "expected", e.Expected)
	b = appendString(b, "seen", e.Seen)
	b = appendInt(b, "at", e.At)
	b = appendBool(b, "passed", e.Passed)
	b = appendInt(b, "points", int64(e.Points))
	b = appendInt(b, "of", int64(e.Of))
	b = appendInt(b, "seconds", e.Seconds)
	b = appendInt(b, "commands", int64(e.Commands))
	b = appendInt(b, "unavailableMs", e.UnavailableMs)
	b = appendBool(b, "revealed", e.Revealed)
	if len(e.Steps) > 0 {
		b = appendJSON(b, "steps", e.Steps)
	}
	return b
}

func appendName(b []byte, name string) []byte {
	b = append(b, ',', '"')
	b = append(b, name...)
	return append(b, '"', ':')
}

func appendUint(b []byte, name string, v uint64) []byte {
	if v == 0 {
		return b
	}
	return strconv.AppendUint(appendName(b, name), v, 10)
}

func appendInt(b []byte, name string, v int64) []byte {
	if v == 0 {
		return b
	}
	return strconv.AppendInt(appendName(b, name), v, 10)
}

func appendBool(b []byte, name string, v bool) []byte {
	if !v {
		return b
	}
	return append(appendName(b, name), "true"...)
}

func appendString(b []byte, name, v string) []byte {
	if v == "" {
		return b
	}
	return quote(appendName(b, name), v)
}

func appendStrings(b []byte, name string, v []string) []byte {
	if len(v) == 0 {
		return b
	}
	b = append(appendName(b, name), '[')
	for i, s := range v {
		if i > 0 {
			b = append(b, ',')
		}
		b = quote(b, s)
	}
	return append(b, ']')
}

func appendMap(b []byte, name string, m map[string]string) []byte {
	if len(m) == 0 {
		return b
	}
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	sort.Strings(keys)
	b = append(appendName(b, name), '{')
	for i, k := range keys {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(quote(b, k), ':')
		b = quote(b, m[k])
	}
	return append(b, '}')
}

func appendJSON(b []byte, name string, v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic("event: " + err.Error()) // strings and numbers always encode
	}
	return append(appendName(b, name), text...)
}

const hexDigits = "0123456789abcdef"

// quote appends s as a JSON string; bytes that are not UTF-8 become U+FFFD.
func quote(b []byte, s string) []byte {
	b = append(b, '"')
	start := 0
	for i := 0; i < len(s); {
		c := s[i]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(s[i:])
			if r == utf8.RuneError && size == 1 {
				b = append(append(b, s[start:i]...), "\ufffd"...)
				start = i + 1
			}
			i += size
			continue
		}
		if c >= ' ' && c != '"' && c != '\\' {
			i++
			continue
		}
		b = append(b, s[start:i]...)
		switch c {
		case '"', '\\':
			b = append(b, '\\', c)
		case '\n':
			b = append(b, '\\', 'n')
		case '\r':
			b = append(b, '\\', 'r')
		case '\t':
			b = append(b, '\\', 't')
		default:
			b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
		}
		i++
		start = i
	}
	return append(append(b, s[start:]...), '"')
}
