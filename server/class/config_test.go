package class

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"quorumlab/server"
	. "quorumlab/server/internal/workshop/workshoptest"
)

// A program that listens on port 0 knows its address only after it has mounted the routes.
func TestConfigCanBeSetAfterMount(t *testing.T) {
	s := restoreSample(t, sampleOf13b49b9a)
	workshops, err := New(Config{Store: s, Frame: []byte(`<title></title><div id="class-content"></div>`)})
	NoError(t, err)
	site := httptest.NewUnstartedServer(server.New(server.Config{
		Static: http.NotFoundHandler(), Class: workshops.Mount, Log: Discard,
	}))
	defer site.Close()

	workshops.Judging = NewJudging(s, nil, nil, Discard)
	workshops.URL = &url.URL{Scheme: "http", Host: "lab.example.org"}
	workshops.Lessons = []Reading{{ID: "added-later", Title: "A lesson that was added later"}}
	site.Start()

	owner := newBrowser(t, site.URL).signIn("instructor", "fixture open password")
	owner.expect("/class/w/pludhxowqhdghgj3/wall", "lab.example.org/join")
	owner.expect("/class/w/pludhxowqhdghgj3/items/add", "A lesson that was added later")
}
