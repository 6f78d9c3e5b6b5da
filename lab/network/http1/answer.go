package http1

import (
	"bufio"
	"errors"
	"io"
	"net/http"
	"strings"
)

// Answer is a response as a client reads it: the head, then Body as it comes.
type Answer struct {
	Line   string // the status line
	Status int
	Minor  int // of HTTP/1.Minor
	Header Header
	// Body ends in io.EOF if all of it came, else in io.ErrUnexpectedEOF or the
	// connection's error.
	Body io.Reader
	// Length is of the body, -1 if only its end will tell.
	Length int64
	keep   bool
}

// ErrNotHTTP is an answer that does not begin as HTTP does.
var ErrNotHTTP = errors.New("http1: the response is not HTTP")

// ReadAnswer reads the head of the answer to a request of this method; interim
// answers (1xx) are passed over. io.EOF: the connection ended before anything
// came.
func ReadAnswer(r *bufio.Reader, method string) (*Answer, error) {
	for {
		lines, err := peekHead(r)
		if err != nil {
			return nil, err
		}
		response, err := http.ReadResponse(r, &http.Request{Method: method})
		switch {
		case isConnectionError(err):
			return nil, err
		case err != nil || response.ProtoMajor != 1:
			return nil, ErrNotHTTP
		case response.StatusCode >= http.StatusOK || response.StatusCode == http.StatusSwitchingProtocols:
			return answerOf(response, lines), nil
		}
	}
}

// peekHead returns the header lines without consuming them, because net/http does not keep their order. It returns
// nil if they are malformed or do not fit in the buffer.
func peekHead(r *bufio.Reader) ([]string, error) {
	for size := 1; ; size = r.Buffered() + 1 {
		_, err := r.Peek(size)
		buffered, _ := r.Peek(r.Buffered())
		head, _, complete := strings.Cut(strings.ReplaceAll(string(buffered), "\r\n", "\n"), "\n\n")
		switch {
		case !strings.HasPrefix("HTTP/", head[:min(len(head), len("HTTP/"))]):
			return nil, ErrNotHTTP
		case complete:
			return strings.Split(head, "\n")[1:], nil
		case err == bufio.ErrBufferFull, err == io.EOF && head != "":
			return nil, nil
		case err != nil:
			return nil, err
		}
	}
}

func answerOf(r *http.Response, lines []string) *Answer {
	a := &Answer{
		Line: r.Proto + " " + r.Status, Status: r.StatusCode, Minor: r.ProtoMinor, Body: r.Body, keep: !r.Close,
	}
	if r.Body != http.NoBody {
		a.Length = r.ContentLength
	}
	if lines == nil {
		a.Header = headerOf(r.Header)
	}
	for _, line := range lines {
		name, value, _ := strings.Cut(line, ":")
		a.Header = append(a.Header, Field{name, strings.TrimSpace(value)})
	}
	return a
}

// Keep tells whether the connection can carry another request once the body
// was read to its end.
func (a *Answer) Keep() bool { return a.keep }
