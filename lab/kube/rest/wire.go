package rest

import (
	"encoding/binary"
	"errors"
	"net/url"
	"strconv"
)

// A request or answer is sent as headMark, the number of fields in its head, each field after its length, and the body.
// Numbers are varints.

// headMark distinguishes an answer from a watch event, which begins with a letter.
const headMark = 0

var errMalformed = errors.New("rest: malformed message")

func pack(head []string, body []byte) []byte {
	size := 2 + len(body)
	for _, field := range head {
		size += 2 + len(field)
	}
	b := binary.AppendUvarint(append(make([]byte, 0, size), headMark), uint64(len(head)))
	for _, field := range head {
		b = append(binary.AppendUvarint(b, uint64(len(field))), field...)
	}
	return append(b, body...)
}

// unpack stores the first fields of the head in fixed, and returns the others.
func unpack(b []byte, fixed ...*string) (others []string, body []byte, err error) {
	if len(b) == 0 || b[0] != headMark {
		return nil, nil, errMalformed
	}
	count, n := binary.Uvarint(b[1:])
	if n <= 0 || count < uint64(len(fixed)) {
		return nil, nil, errMalformed
	}
	b = b[1+n:]
	for i := range count {
		size, n := binary.Uvarint(b)
		if n <= 0 || size > uint64(len(b)-n) {
			return nil, nil, errMalformed
		}
		if field := string(b[n:][:size]); i < uint64(len(fixed)) {
			*fixed[i] = field
		} else {
			others = append(others, field)
		}
		b = b[n:][size:]
	}
	return others, b, nil
}

func (r *Request) pack() []byte {
	return pack(append([]string{r.Method, r.Path, r.Query.Encode(), r.Type, r.As, r.Token}, r.Groups...), r.Body)
}

func unpackRequest(b []byte) (r *Request, err error) {
	r = new(Request)
	var query string
	r.Groups, r.Body, err = unpack(b, &r.Method, &r.Path, &query, &r.Type, &r.As, &r.Token)
	if err == nil && query != "" {
		r.Query, err = url.ParseQuery(query)
	}
	return r, err
}

func (a *Answer) pack() []byte {
	return pack(append([]string{strconv.Itoa(a.Code), a.Type}, a.Warnings...), a.Body)
}

func unpackAnswer(b []byte) (a *Answer, err error) {
	a = new(Answer)
	var code string
	if a.Warnings, a.Body, err = unpack(b, &code, &a.Type); err == nil {
		a.Code, err = strconv.Atoi(code)
	}
	return a, err
}
