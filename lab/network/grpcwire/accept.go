package grpcwire

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/network/rpc"
)

const (
	contentType = "application/grpc"
	// clockLead is how far the simulation can be ahead of a real client's clock: up starts a tick of 10 ms as much as
	// 50 ms early. With [Client.Lag], it keeps a deadline from expiring on the server before it does on the client.
	clockLead = 60 * time.Millisecond
	// minTimeout is about what a real server needs to begin a call. A shorter timeout has expired on arrival.
	minTimeout = 100 * time.Microsecond
)

var errDeadline = &rpc.Failure{Code: "DeadlineExceeded", Text: context.DeadlineExceeded.Error()}

// Takes reports whether etcd would pass a request to gRPC.
func (c *Conn) Takes(r *http.Request) bool {
	return c.http2 && (c.native || strings.Contains(r.Header.Get("Content-Type"), contentType))
}

// Accept begins a call, which the caller must finish. If the headers are invalid, it responds and returns nil. Messages
// above maxBytes are refused.
func (c *Conn) Accept(out http.ResponseWriter, r *http.Request, maxBytes int) *Call {
	call := &Call{conn: c, out: out, request: r, maxBytes: maxBytes}
	call.ctx = rpc.WithToken(r.Context(), cmp.Or(call.Metadata("Token"), call.Metadata("Authorization")))
	given := call.Metadata("Content-Type")
	subtype, valid := strings.CutPrefix(given, contentType)
	if !valid || subtype != "" && subtype[0] != '+' && subtype[0] != ';' {
		call.begin(contentType)
		return call.refuse(http.StatusUnsupportedMediaType, "InvalidArgument",
			fmt.Sprintf("invalid gRPC request content-type %q", given))
	}
	call.begin(given)
	timeout, err := time.Duration(math.MaxInt64), error(nil)
	if values := r.Header["Grpc-Timeout"]; values != nil && (c.native || values[0] != "") {
		timeout, err = parseTimeout(values[0])
	}
	switch encoding := call.Metadata("Grpc-Encoding"); {
	case err != nil:
		return call.refuse(http.StatusBadRequest, "Internal", "malformed grpc-timeout: "+err.Error())
	case r.Method != http.MethodPost && c.native:
		return call.refuse(http.StatusMethodNotAllowed, "Internal",
			fmt.Sprintf("Received a HEADERS frame with :method %q which should be POST", r.Method))
	case r.Method != http.MethodPost:
		out.Header().Set("Allow", http.MethodPost)
		return call.refuse(http.StatusMethodNotAllowed, "", fmt.Sprintf("invalid gRPC request method %q", r.Method))
	case timeout < minTimeout:
		call.writeStatus(errDeadline)
		return nil
	case encoding != "" && encoding != "identity" && encoding != "gzip":
		call.writeStatus(&rpc.Failure{Code: "Unimplemented", Text: fmt.Sprintf(
			"grpc: Decompressor is not installed for grpc-encoding %q", encoding)})
		return nil
	case timeout < math.MaxInt64:
		call.ctx, call.cancel = context.WithTimeout(call.ctx, timeout+clockLead+c.lag())
		call.stopExpiry = context.AfterFunc(call.ctx, func() { call.expiry.Do(call.expire) })
	}
	return call
}

// begin prepares the response's headers.
func (c *Call) begin(contentType string) {
	header := c.out.Header()
	header["Content-Type"], header["Date"] = []string{contentType}, nil
	header["Content-Length"] = nil // some clients take it for the end of the call, before the trailers
	if !c.conn.native {
		header["Trailer"] = []string{"Grpc-Status", "Grpc-Message", "Grpc-Status-Details-Bin"}
	}
}

// refuse responds with an HTTP error, and returns nil.
func (c *Call) refuse(httpStatus int, code, text string) *Call {
	if c.conn.native {
		c.writeStatus(&rpc.Failure{Code: code, Text: text})
		c.out.WriteHeader(httpStatus)
	} else {
		c.out.Header().Del("Trailer")
		http.Error(c.out, text, httpStatus)
	}
	return nil
}

// parseTimeout returns the longest duration for a timeout of more than a century. Its errors are grpc-go's.
func parseTimeout(text string) (time.Duration, error) {
	digits := len(text) - 1
	if digits < 1 {
		return 0, fmt.Errorf("transport: timeout string is too short: %q", text)
	} else if digits > 8 {
		return 0, fmt.Errorf("transport: timeout string is too long: %q", text)
	}
	i := strings.IndexByte("HMSmun", text[digits])
	if i < 0 {
		return 0, fmt.Errorf("transport: timeout unit is not recognized: %q", text)
	}
	unit := [...]time.Duration{time.Hour, time.Minute, time.Second, time.Millisecond, time.Microsecond, 1}[i]
	count, err := strconv.ParseUint(text[:digits], 10, 64)
	if time.Duration(count) > math.MaxInt64/2/unit {
		return math.MaxInt64, nil
	}
	return time.Duration(count) * unit, err
}

// expire acts on a deadline that has passed. grpc-go's transport resets the stream, although the handler's status
// sometimes gets there first. With TLS, the handler always sends the status, so it must stop waiting for a request.
func (c *Call) expire() {
	switch {
	case c.ctx.Err() != context.DeadlineExceeded:
	case c.conn.native:
		_ = http.NewResponseController(c.out).SetWriteDeadline(time.Unix(1, 0))
	default:
		c.request.Body.Close()
	}
}
