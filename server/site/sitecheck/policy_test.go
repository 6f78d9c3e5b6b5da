package sitecheck

import (
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/site"
)

// failures has the start of the finding for each word of testdata/policies.txt.
var failures = map[string]string{
	"scripts":     "blocks the site's scripts",
	"styles":      "blocks the site's styles",
	"Workers":     "blocks Workers",
	"WebAssembly": "blocks WebAssembly",
	"downloads":   "blocks the download of the lab",
	"offline":     "blocks the offline copy",
	"forms":       "blocks forms",
	"tabs":        "blocks links",
	"saving":      "blocks saving",
	"fonts":       "blocks the site's fonts",
	"images":      "blocks the site's images",
}

// checkPolicyAt returns the findings for a site that sends a header with every file.
func checkPolicyAt(t *testing.T, root string, header http.Header) string {
	t.Helper()
	address, err := url.Parse(root)
	if err != nil {
		t.Fatal(err)
	}
	manifest := &site.OfflineManifest{Packs: []site.Pack{{URL: pack}}}
	for _, path := range []string{"/", script, worker, style, lab, "/assets/sans.woff2", "/favicon.svg"} {
		manifest.Files = append(manifest.Files, site.OfflineFile{URL: path, Lab: path == lab, Compressed: path == lab})
	}
	c := &checker{client: &client{root: address}, report: &Report{}, manifest: manifest}
	for _, file := range []string{"/", worker, site.WorkerPath} {
		c.checkPolicy(file, &response{header: header})
	}
	var texts []string
	for _, finding := range c.report.Findings {
		texts = append(texts, finding.Text)
	}
	slices.Sort(texts)
	return strings.Join(texts, " ")
}

func expectFailure(t *testing.T, row, want, findings string) {
	t.Helper()
	text, known := failures[want]
	if want == "nothing" && findings == "" || known && strings.Contains(findings, text) {
		return
	}
	t.Errorf("%s\n\tthe findings are: %s", row, findings)
}

func TestPoliciesGetTheVerdictsOfChromium(t *testing.T) {
	table, err := os.ReadFile("testdata/policies.txt")
	if err != nil {
		t.Fatal(err)
	}
	for row := range strings.Lines(string(table)) {
		row = strings.TrimSpace(row)
		if row == "" || strings.HasPrefix(row, "#") {
			continue
		}
		cells := strings.Split(row+"|", "|")
		header := http.Header{csp: {cells[1]}}
		origin := "http://lab.school.localhost:8080"
		extra := strings.TrimSpace(cells[2])
		if name, value, isHeader := strings.Cut(extra, ": "); isHeader {
			header.Set(name, value)
		} else if extra != "" {
			origin = extra
		}
		expectFailure(t, row, strings.TrimSpace(cells[0]), checkPolicyAt(t, origin+"/", header))
	}
}

// The browser test has neither TLS nor a subpath, so these follow the specification alone.
func TestPoliciesOfAnHTTPSSiteUnderASubpath(t *testing.T) {
	for policy, want := range map[string]string{
		"style-src http:":                                                 "nothing",
		"style-src http://school.example":                                 "nothing",
		"style-src school.example:443":                                    "nothing",
		"style-src school.example:8443":                                   "styles",
		"style-src https://school.example/%7Esmith/":                      "nothing",
		"style-src https://school.example/assets/":                        "styles",
		"style-src https://school.example/~smith/lab":                     "styles",
		"upgrade-insecure-requests":                                       "nothing",
		"default-src school.example/~smith/lab/ data: 'wasm-unsafe-eval'": "nothing",
	} {
		findings := checkPolicyAt(t, "https://school.example/~smith/lab/", http.Header{csp: {policy}})
		expectFailure(t, policy, want, findings)
	}
}
