//go:build !wasip1

package main

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
)

// sockets does the job of `quorumlab up` in virtual time: it turns in-memory connections into a simulation's inputs.
type sockets struct {
	mu      sync.Mutex
	inputs  []object
	outputs []chan []byte // to the client, by connection ID - 1; closed with the connection
	closed  map[string]bool
}

type object = map[string]any

func (s *sockets) send(input object) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.inputs = append(s.inputs, input)
}

// dial connects to an address such as m1:80.
func (s *sockets) dial(_ context.Context, _, address string) (net.Conn, error) {
	member, _, _ := strings.Cut(address, ":")
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed[member] {
		return nil, errors.New("connection refused")
	}
	near, far := net.Pipe()
	output := make(chan []byte, 100)
	s.outputs = append(s.outputs, output)
	id := len(s.outputs)
	s.inputs = append(s.inputs, object{"type": "connect", "id": id, "host": member})
	go func() {
		defer far.Close()
		for data := range output {
			_, _ = far.Write(data) // the client may have hung up
		}
	}()
	go func() {
		defer s.send(object{"type": "hangup", "id": id})
		for buffer := make([]byte, 4096); ; {
			n, err := far.Read(buffer)
			if err != nil {
				return
			}
			s.send(object{"type": "feed", "id": id, "body": bytes.Clone(buffer[:n])})
		}
	}()
	return near, nil
}

func (s *sockets) see(e *event.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case e.Type == event.Port:
		s.closed[e.Member] = !e.OK
	case e.Type == event.Answer && e.State == "closed":
		close(s.outputs[e.ID-1])
		s.outputs[e.ID-1] = nil
	case e.Type == event.Answer:
		data, _ := base64.StdEncoding.DecodeString(e.Body)
		s.outputs[e.ID-1] <- data
	}
}

// deliver passes on what the client has sent since the last tick.
func (s *sockets) deliver(w *cluster.World) {
	s.mu.Lock()
	inputs := s.inputs
	s.inputs = nil
	s.mu.Unlock()
	for _, input := range inputs {
		data, _ := json.Marshal(input)
		_ = w.Input(data) // a refusal is also an error event
	}
}

func (s *sockets) close() {
	for _, output := range s.outputs {
		if output != nil {
			close(output)
		}
	}
}

// gatewayClient calls etcd's JSON gateway. Its variant names the one way in which it differs from a reference solution.
type gatewayClient struct {
	ctx     context.Context // ends with the attempt
	http    http.Client
	member  int // counts from 0, and wraps around
	variant string
}

type keyValue struct {
	Key, Value  []byte
	ModRevision int64 `json:"mod_revision,string"`
}

// reply has the fields of every response that the clients read.
type reply struct {
	Header struct {
		Revision int64 `json:",string"`
	}
	Kvs       []keyValue
	Succeeded bool
	Responses []struct {
		Range reply `json:"response_range"`
	}
	ID     string
	Key    []byte
	Events []struct {
		Type string
		Kv   keyValue
	}
	CompactRevision int64 `json:"compact_revision,string"`
}

func (c *gatewayClient) is(variant string) bool { return c.variant == variant }

func (c *gatewayClient) running() bool { return c.ctx.Err() == nil }

func (c *gatewayClient) post(ctx context.Context, path string, request object, header http.Header) (io.ReadCloser, error) {
	body, _ := json.Marshal(request)
	url := fmt.Sprintf("http://m%d/v3/%s", c.member%3+1, path)
	if c.is("takes the members in turn") {
		c.member++
	}
	r, _ := http.NewRequestWithContext(ctx, "POST", url, bytes.NewReader(body))
	r.Host, r.Header = "localhost", header // members refuse other names
	response, err := c.http.Do(r)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body)
		return nil, errors.New(string(text))
	}
	return response.Body, nil
}

func (c *gatewayClient) once(path string, request object) (r reply, err error) {
	deadline := 2 * time.Second
	switch c.variant {
	case "is slow":
		deadline = 9 * time.Second
		time.Sleep(300 * time.Millisecond)
	case "has no deadline", "exits after an error", "assumes that a failed write was applied":
		deadline = time.Hour
	}
	ctx, cancel := context.WithTimeout(c.ctx, deadline)
	defer cancel()
	body, err := c.post(ctx, path, request, http.Header{})
	if err != nil {
		return r, err
	}
	defer body.Close()
	return r, json.NewDecoder(body).Decode(&r)
}

// call sends a request once, and prepares the next try if it fails.
func (c *gatewayClient) call(path string, request object) (reply, error) {
	r, err := c.once(path, request)
	if err != nil {
		c.failOver(err)
	}
	return r, err
}

func (c *gatewayClient) failOver(cause error) {
	time.Sleep(100 * time.Millisecond)
	stay := c.is("takes the members in turn")
	switch c.variant {
	case "moves only if it cannot connect":
		stay = !strings.Contains(cause.Error(), "connection refused")
	case "stays while serializable reads succeed":
		_, err := c.once("kv/range", object{"key": []byte("health"), "serializable": true})
		stay = err == nil
	}
	if !stay {
		c.member++
	}
}

// retry repeats a request until it succeeds, or the attempt ends.
func (c *gatewayClient) retry(path string, request object) reply {
	for {
		if r, err := c.call(path, request); err == nil || !c.running() {
			return r
		}
	}
}

func key(name string) object { return object{"key": []byte(name)} }

func prefix(name string) object {
	return object{"key": []byte(name), "range_end": []byte(strings.TrimSuffix(name, "/") + "0")}
}

func put(name, value string) object { return object{"key": []byte(name), "value": []byte(value)} }
