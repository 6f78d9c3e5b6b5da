package rest

import (
	"net/url"
	"reflect"
	"strings"
	"testing"
)

func TestRequestsAndAnswersSurviveTheWire(t *testing.T) {
	request := &Request{
		Method: "PATCH", Path: "/api/v1/" + strings.Repeat("é", 200), Query: url.Values{"labelSelector": {"a=b&c", ""}},
		Type: "application/json", As: "jane", Groups: []string{"dev", "", "a\nb"}, Token: "\x00", Body: []byte("{}\n"),
	}
	packed := request.pack()
	if got, err := unpackRequest(packed); err != nil || !reflect.DeepEqual(got, request) {
		t.Errorf("got %+v (%v), want %+v", got, err, request)
	}
	for n := range len(packed) - len(request.Body) {
		if _, err := unpackRequest(packed[:n]); err == nil {
			t.Errorf("a head that ends after %d bytes was read", n)
		}
	}
	answer := &Answer{Code: 409, Type: "text/plain", Warnings: []string{"one", "two"}, Body: []byte("\x00conflict")}
	if got, err := unpackAnswer(answer.pack()); err != nil || !reflect.DeepEqual(got, answer) {
		t.Errorf("got %+v (%v), want %+v", got, err, answer)
	}
}
