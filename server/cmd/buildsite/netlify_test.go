package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"quorumlab/server/site"
)

func TestAProductionBuildKeepsThePublishedLabs(t *testing.T) {
	files, err := site.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	page, err := files.Read("/lab/index.html")
	if err != nil {
		t.Fatal(err)
	}
	current := files.List.Lab.SHA256
	var released []string
	for _, lab := range site.EarlierLabs() {
		if lab.SHA256 != current {
			released = append(released, lab.SHA256)
		}
	}
	same := append([]string{current}, released...)
	changed := append([]string{strings.Repeat("0", 64)}, released...)

	type variables = map[string]string
	rebuilt := variables{"CONTEXT": "production", "COMMIT_REF": "b", "CACHED_COMMIT_REF": "a"}
	uncached := variables{"CONTEXT": "production", "COMMIT_REF": "a", "CACHED_COMMIT_REF": "a"}
	for name, test := range map[string]struct {
		status    int // 0 refuses connections
		body      string
		labs      []string
		variables variables
		stops     bool
		want      string
	}{
		"the same lab":            {200, string(page), same, rebuilt, false, "has every lab"},
		"a kept lab":              {200, string(page), append(changed, current), rebuilt, false, "has every lab"},
		"another lab":             {200, string(page), changed, uncached, true, "lacks the lab " + current[:10]},
		"a release is missing":    {200, string(page), same[:len(same)-1], rebuilt, true, same[len(same)-1][:10]},
		"a preview":               {200, string(page), changed, variables{"CONTEXT": "deploy-preview"}, false, "not a production"},
		"this lab may go":         {200, string(page), changed, variables{replaceVariable: current[:10]}, false, "removing"},
		"another lab could go":    {200, string(page), changed, variables{replaceVariable: "0123456789"}, true, "make keep"},
		"any lab may go":          {401, "", changed, variables{replaceVariable: "any"}, false, "warning"},
		"nothing is published":    {404, "", changed, rebuilt, false, "yet"},
		"no cache, no address":    {0, "", changed, uncached, true, firstVariable + ` to "0000000000"`},
		"no cache, a password":    {401, "", changed, uncached, true, "status 401"},
		"no cache, a firewall":    {403, "", changed, uncached, true, "status 403"},
		"a parked domain":         {200, "For sale", changed, uncached, true, "not a page of Quorum Lab"},
		"a first deployment":      {0, "", changed, variables{firstVariable: "0000000000"}, false, "first deployment"},
		"a later lab, unreadable": {0, "", append(changed, current), variables{firstVariable: current[:10]}, true, "cannot tell"},
		"not the first after all": {200, string(page), changed, variables{firstVariable: "0000000000"}, true, "lacks the lab"},
		"an outage":               {503, "", changed, uncached, true, "status 503"},
		"no connection":           {0, "", changed, rebuilt, true, "cannot tell"},
		"a sign-in page":          {200, "Sign in", changed, rebuilt, true, "not a page of Quorum Lab"},
	} {
		host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/lab/" {
				t.Errorf("%s: requested %s", name, r.URL)
			}
			w.WriteHeader(test.status)
			_, _ = io.WriteString(w, test.body)
		}))
		if test.status == 0 {
			host.Close()
		}
		got, err := checkPublishedLabs(t.Context(), host.URL, test.labs, func(name string) string { return test.variables[name] })
		host.Close()
		if err != nil {
			got = err.Error()
		}
		if (err != nil) != test.stops || !strings.Contains(got, test.want) {
			t.Errorf("%s: stops is %v, want %v with %q:\n%s", name, err != nil, test.stops, test.want, got)
		}
	}
}
