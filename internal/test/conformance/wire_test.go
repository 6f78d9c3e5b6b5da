package conformance

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
)

// wire is a client that sends single HTTP/2 frames, and keeps a transcript of those that it receives. The transcript
// omits dates, the contents of messages, and what the lab does not simulate: flow control, compressed responses and --cors.
type wire struct {
	conn       net.Conn
	secure     bool
	framer     *http2.Framer
	last       uint32          // the newest stream
	halfClosed map[uint32]bool // by the client
	ignored    map[uint32]bool
	ping       [8]byte // the server's latest, which is not acknowledged automatically
	closed     bool
	transcript []string
}

// bandwidthPing is how grpc-go sizes its flow-control window.
var bandwidthPing = [8]byte{2, 4, 16, 16, 9, 14, 7, 7}

// dialWire returns an error instead of panicking, which in a goroutine would leave the servers running.
func dialWire(endpoint string, config *tls.Config) (*wire, error) {
	_, address, _ := strings.Cut(endpoint, "://")
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return nil, err
	}
	w := &wire{conn: conn, secure: config != nil, halfClosed: map[uint32]bool{}, ignored: map[uint32]bool{}}
	if w.secure {
		w.conn = tls.Client(conn, config)
	}
	_ = w.conn.SetDeadline(time.Now().Add(patience / 4))
	_, _ = io.WriteString(w.conn, http2.ClientPreface) // here and below, a failed write shows in the next read
	w.framer = http2.NewFramer(w.conn, w.conn)
	w.framer.ReadMetaHeaders = hpack.NewDecoder(4096, nil)
	_ = w.framer.WriteSettings()
	_, err = w.framer.ReadFrame() // the server's settings
	_ = w.framer.WriteSettingsAck()
	return w, err
}

// open starts a call. The pairs of names and values add or replace headers.
func (w *wire) open(method string, pairs ...string) uint32 {
	fields := []string{":method", "POST", ":scheme", "http", ":path", method, ":authority", "127.0.0.1",
		"content-type", "application/grpc", "te", "trailers"}
	for pair := range slices.Chunk(pairs, 2) {
		if i := slices.Index(fields, pair[0]); i >= 0 {
			fields[i+1] = pair[1]
		} else {
			fields = append(fields, pair...)
		}
	}
	var block bytes.Buffer
	for pair := range slices.Chunk(fields, 2) {
		_ = hpack.NewEncoder(&block).WriteField(hpack.HeaderField{Name: pair[0], Value: pair[1], Sensitive: true})
	}
	w.last += 1 + w.last%2
	_ = w.framer.WriteHeaders(http2.HeadersFrameParam{StreamID: w.last, BlockFragment: block.Bytes(), EndHeaders: true})
	return w.last
}

type message interface{ Marshal() ([]byte, error) }

func (w *wire) send(stream uint32, m message, last bool) {
	body := must(m.Marshal())
	w.halfClosed[stream] = last
	_ = w.framer.WriteData(stream, last, append([]byte{0, 0, 0, 0, byte(len(body))}, body...))
}

// call makes a unary call, and reads its response.
func (w *wire) call(method string, m message, pairs ...string) {
	w.send(w.open(method, pairs...), m, true)
	w.finish(w.last)
}

// finish reads to the end of a stream. The server resets one that the client has left open.
func (w *wire) finish(stream uint32) {
	if w.halfClosed[stream] {
		w.until(fmt.Sprint(stream, " end"), fmt.Sprint(stream, " RST_STREAM"))
	} else {
		w.until(fmt.Sprint(stream, " RST_STREAM"))
	}
	w.ignored[stream] = true // whether a further reset follows depends on timing
}

// pings sends pings in one write, so that no delay can separate them, and reads their acknowledgments.
func (w *wire) pings(count int) {
	var burst bytes.Buffer
	for range count {
		_ = http2.NewFramer(&burst, nil).WritePing(false, [8]byte{})
	}
	_, _ = burst.WriteTo(w.conn)
	for range count {
		w.until("PING ack")
	}
}

func (w *wire) note(format string, args ...any) {
	w.transcript = append(w.transcript, fmt.Sprintf(format, args...))
}

// until reads to a frame whose description has one of the prefixes, or else to the end of the connection.
func (w *wire) until(prefixes ...string) {
	for !w.closed {
		line := w.read()
		if line == "" {
			continue
		}
		w.note("%s", line)
		if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(line, prefix) }) {
			return
		}
	}
}

func (w *wire) read() string {
	frame, err := w.framer.ReadFrame()
	if w.closed = err != nil; errors.Is(err, os.ErrDeadlineExceeded) {
		return "no response"
	} else if w.closed {
		return "closed"
	} else if w.ignored[frame.Header().StreamID] {
		return ""
	}
	stream := fmt.Sprint(frame.Header().StreamID)
	if ender, ok := frame.(interface{ StreamEnded() bool }); ok && ender.StreamEnded() {
		stream += " end"
	}
	switch f := frame.(type) {
	case *http2.MetaHeadersFrame:
		var fields []string
		for _, field := range f.Fields {
			if field.Name != "date" && field.Name != "grpc-encoding" && !strings.HasPrefix(field.Name, "access-control-") {
				fields = append(fields, field.Name+"="+field.Value)
			}
		}
		slices.Sort(fields)
		return fmt.Sprintf("%s HEADERS %q", stream, fields)
	case *http2.DataFrame:
		if len(f.Data()) > 0 && f.Data()[0] <= 1 {
			return stream + " DATA, a message"
		}
		return fmt.Sprintf("%s DATA %q", stream, f.Data())
	case *http2.RSTStreamFrame:
		if f.ErrCode != http2.ErrCodeNo || !w.halfClosed[f.StreamID] { // otherwise it has crossed the client's last frame
			return fmt.Sprint(stream, " RST_STREAM ", f.ErrCode)
		}
	case *http2.GoAwayFrame:
		return fmt.Sprintf("GOAWAY %v %q, last stream %d", f.ErrCode, f.DebugData(), f.LastStreamID)
	case *http2.PingFrame:
		if f.IsAck() {
			return "PING ack"
		} else if f.Data != bandwidthPing {
			w.ping = f.Data
			return fmt.Sprint("PING ", f.Data)
		}
	}
	return ""
}
