package web_test

import (
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/web/handler"
)

// deployed serves the town on a machine whose network address is 192.168.7.9.
func (c *town) deployed(t *testing.T, public *url.URL) http.Handler {
	s := c.store
	judging := grading.NewJudging(s, PassAll, GradeScript, slog.New(slog.DiscardHandler))
	rooms, err := web.New(handler.Config{Store: s, Judging: judging, Frame: []byte(Frame), Listens: "0.0.0.0:8080", URL: public})
	NoError(t, err)
	rooms.Tasks = []handler.Task{{ID: ExerciseB, Edition: EditionFunc(ExerciseB, "Put")}}
	web.SetAddress(rooms, net.IPv4(192, 168, 7, 9))
	return server.New(server.Config{Static: http.NotFoundHandler(), Class: rooms.Mount, URL: public})
}

func TestLinksShownOnLocalhostWorkOnOtherDevices(t *testing.T) {
	c := newTown(t)
	for base, public := range map[string]*url.URL{
		"http://192.168.7.9:8080":       nil,
		"https://example.org:8443/etcd": {Scheme: "https", Host: "example.org:8443", Path: "/etcd"},
	} {
		c.reset()
		app := c.deployed(t, public)
		qr, err := handler.QRCode(base + "/join?code=" + c.adas["{code}"])
		NoError(t, err)
		for _, test := range []struct{ route, want string }{
			{"GET /class/w/{id}/wall", base + "/join<"},
			{"GET /class/w/{id}/wall", string(qr)},
			{"GET /my/?link={link}", base + "/join/"},
			{"POST /class/w/{id}/people/links", base + "/join/"},
			{"POST /class/w/{id}/people/{learner}/link", base + "/join/"},
		} {
			route := strings.Replace(test.route, " /", " http://localhost:8080/", 1)
			if w := c.ask(app, whose(test.route), route, "", c.adas); !strings.Contains(w.Body.String(), test.want) {
				t.Errorf("%s: want %.60q in %.600s", route, test.want, w.Body)
			}
		}
	}
}

func TestEveryRouteStaysUnderTheSubpath(t *testing.T) {
	SQLiteOnly(t)
	c, public := newTown(t), &url.URL{Scheme: "http", Host: "example.org", Path: "/etcd"}
	link := regexp.MustCompile(`(?:href|action|src)="([^"]+)"`)
	app := c.deployed(t, public)
	for _, row := range access {
		c.reset()
		route := strings.Replace(row.route, " /", " /etcd/", 1)
		w := c.ask(app, whose(row.route), route, row.body, c.adas,
			"Origin", "http://example.org", "Authorization", "Bearer "+c.adas["{bearer}"])
		if refused := strings.HasPrefix(row.comes, fmt.Sprint(w.Code)) && w.Code != http.StatusUnauthorized; w.Code >= 400 &&
			w.Code != http.StatusUnprocessableEntity && !refused {
			t.Errorf("%s: status %d", route, w.Code)
		}
		paths := w.Header().Values("Location")
		if target, err := url.Parse(w.Header().Get("Location")); err == nil && target.Host == "lms.test" {
			paths = []string{strings.TrimPrefix(target.Query().Get("redirect_uri"), "http://example.org")}
		}
		for _, match := range link.FindAllStringSubmatch(w.Body.String(), -1) {
			paths = append(paths, match[1])
		}
		for _, cookie := range w.Result().Cookies() {
			paths = append(paths, cookie.Path)
		}
		for _, path := range paths {
			if !strings.HasPrefix(path, "/etcd/") {
				t.Errorf("%s refers to %s", route, path)
			}
		}
	}
}
