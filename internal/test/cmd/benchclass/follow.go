package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"path"
	"sync/atomic"
	"time"

	"quorumlab/internal/test/crowd"
	"quorumlab/server/workshop/live"
)

// The presenter behaves like static/src/page/live/presenter.ts, and enters a command every four seconds.
const (
	followers      = 300
	horizonEvery   = 100 * time.Millisecond
	horizonsPerRun = 700 // longer than one stream lasts, so every follower reconnects
	inputEvery     = 40  // horizons
	followInputs   = horizonsPerRun / inputEvery
)

// presentation measures how inputs reach followers.
type presentation struct {
	id       string
	entered  [followInputs]atomic.Pointer[time.Time]
	delays   samples
	received atomic.Int64 // by all followers, including HTTP headers and framing
}

// follow returns the p99 delay of an input in milliseconds, and what each follower receives in kB per minute.
func (b *bench) follow(ctx context.Context) (p99, kbPerMinute float64, err error) {
	presenter, err := b.room.Instructor(ctx, b.server)
	if err != nil {
		return 0, 0, err
	}
	base := presenter.URL + "/class/w/" + b.room.Workshop.ID + "/live"
	started, err := presenter.PostForm(base, nil)
	if err != nil {
		return 0, 0, err
	}
	started.Body.Close()
	p := &presentation{id: path.Base(started.Request.URL.Query().Get("present"))}
	ctx, cancel := context.WithTimeout(ctx, 2*horizonsPerRun*horizonEvery)
	defer cancel()
	count, begun := min(followers, len(b.people)), time.Now()
	err = together(count+1, func(i int) error {
		if i == count {
			return p.present(presenter, base+"/"+p.id+"/update.json", b.runs[0].Lab)
		}
		return p.follow(ctx, b.people[i].Browser)
	})
	return p.delays.part(99), round(float64(p.received.Load()) / 1000 / float64(count) / time.Since(begun).Minutes()), err
}

func (p *presentation) present(presenter *crowd.Browser, address, lab string) error {
	type object = map[string]any
	ticker := time.NewTicker(horizonEvery)
	defer ticker.Stop()
	for i, sent := 0, 0; sent < followInputs; i++ {
		due := <-ticker.C
		update := object{"tab": p.id, "run": p.id, "sequence": i, "from": sent, "tick": 10 * i}
		switch {
		case i == 0:
			update["take"], update["begun"] = true, object{"format": 1, "lab": lab, "seed": 1, "world": object{"members": 3}}
		case i%inputEvery == 0:
			line := object{"type": "line", "session": 1, "text": "etcdctl endpoint status --cluster -w table"}
			update["inputs"] = [][]any{{10 * i, line}}
			p.entered[sent].Store(&due)
			sent++
		case i%inputEvery == inputEvery/2:
			update["scene"] = object{"playing": true, "speed": 1}
		}
		body, err := json.Marshal(update)
		if err != nil {
			return err
		}
		response, err := presenter.Post(address, "application/json", bytes.NewReader(body))
		if err != nil {
			return err
		}
		body, err = io.ReadAll(response.Body)
		if response.Body.Close(); err != nil || string(bytes.TrimSpace(body)) != "{}" {
			return errors.Join(err, fmt.Errorf("the presenter's update was refused: %s", body))
		}
	}
	return nil
}

type countingConn struct {
	net.Conn
	total *atomic.Int64
}

func (c countingConn) Read(buffer []byte) (int, error) {
	n, err := c.Conn.Read(buffer)
	c.total.Add(int64(n))
	return n, err
}

// follow receives every input. Like a browser, it polls once before each stream.
func (p *presentation) follow(ctx context.Context, browser crowd.Browser) error {
	transport := browser.Transport.(*http.Transport).Clone()
	transport.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		return countingConn{conn, &p.received}, err
	}
	browser.Transport = transport
	defer browser.CloseIdleConnections()
	var at live.Cursor
	for i := 0; at.Inputs < followInputs; i++ {
		query := url.Values{"run": {at.Run}, "count": {fmt.Sprint(at.Inputs)}, "version": {at.Version}}
		request, err := http.NewRequestWithContext(ctx, "GET", browser.URL+"/my/live/"+p.id+"/stream.json?"+query.Encode(), nil)
		if err != nil {
			return err
		}
		if i%2 == 1 {
			request.Header.Set("Accept", "text/event-stream")
		}
		response, err := browser.Do(request)
		if err != nil {
			return err
		}
		if err := errors.Join(p.read(response, &at), response.Body.Close()); err != nil {
			return err
		}
	}
	return nil
}

func (p *presentation) read(response *http.Response, at *live.Cursor) error {
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("a follower got %s", response.Status)
	}
	lines := bufio.NewScanner(response.Body)
	for at.Inputs < followInputs && lines.Scan() {
		var frame live.Frame
		if json.Unmarshal(bytes.TrimPrefix(lines.Bytes(), []byte("data:")), &frame) != nil {
			continue // only time has passed
		}
		if at.Inputs+len(frame.Inputs) != frame.Cursor.Inputs {
			return fmt.Errorf("a follower with %d inputs got %s", at.Inputs, lines.Bytes())
		}
		for i := range frame.Inputs {
			p.delays.add(time.Since(*p.entered[at.Inputs+i].Load()))
		}
		*at = frame.Cursor
	}
	return lines.Err()
}
