package curl

import (
	"bufio"
	"fmt"
	"strings"

	"quorumlab/lab/network/http1"
)

// download answers a request from the simulated mirror instead of the network.
func (t *transfer) download() error {
	t.request()
	t.call = &call{} // not an etcd request, so it has no events
	status := "200 OK"
	body, err := mirrorGet(t.addr.host + t.addr.path)
	switch {
	case err != nil: // also with --silent: the learner cannot know what the lab has
		fmt.Fprintln(t.Stderr, err)
		status, body = "404 Not Found", []byte("Not Found")
	case mirrorRedirects(t.addr.host) && !t.follow:
		status, body = "302 Found", nil
	}
	response := fmt.Sprintf("HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s", status, len(body), body)
	if t.answer, err = http1.ReadAnswer(bufio.NewReader(strings.NewReader(response)), t.method); err != nil {
		return failf(exitReceive, "%v", err)
	}
	t.connected, t.sent, t.first = t.began, t.began, t.began
	err = t.receive()
	if t.answer.Status == 200 && mirrorIsRelease(t.addr.path) {
		t.Notice("checksums differ from the published ones: the lab does not simulate the contents of releases")
	}
	if t.file != nil {
		_ = t.file.Close()
	}
	return err
}
