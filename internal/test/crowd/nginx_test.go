package crowd

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func requireNginx(t *testing.T) {
	if _, err := FindNginx(); err != nil && os.Getenv("CI") == "" {
		t.Skip("nginx is not installed; run `make tools`")
	}
}

// The documented configuration uses both servers, and skips a stopped one.
func TestNginxConfig_slow(t *testing.T) {
	requireNginx(t)
	backend := func(name string) *httptest.Server {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, name) }))
		t.Cleanup(server.Close)
		return server
	}
	a, b := backend("a"), backend("b")
	front, err := freeAddresses(1)
	if err != nil {
		t.Fatal(err)
	}
	servers := []string{a.Listener.Addr().String(), b.Listener.Addr().String()}
	nginx, err := startNginx(t.Context(), nginxConfig, t.TempDir(), front[0], servers)
	if err != nil {
		t.Fatal(err)
	}
	defer nginx.Kill()
	browser := newBrowser(nginx)
	expect := func(want string) {
		t.Helper()
		got := ""
		for range want {
			name, err := browser.ask(t.Context(), http.MethodGet, "/", "", nil)
			if err != nil {
				t.Fatal(err)
			}
			got += string(name)
		}
		if got != want {
			t.Errorf("responses came from %s, want %s", got, want)
		}
	}
	expect("abab")
	a.Close()
	expect("bbbb")
}

func TestNginxLogsNoSignInLinks_slow(t *testing.T) {
	requireNginx(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	read := func(path ...string) string {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(path...))
		check(err)
		return string(text)
	}
	guide := strings.ReplaceAll(read("../../../docs/host/server.md"), "127.0.0.1:8080", "server1:8080")
	blocks := regexp.MustCompile("(?s)```nginx\n(.*?)```").FindAllStringSubmatch(guide, -1)
	if len(blocks) != 2 {
		t.Fatalf("docs/host/server.md has %d configurations, and this test knows 2", len(blocks))
	}
	const (
		defaults = "events {} http { access_log access.log;\n%s }" // distributions log every request
		host     = "server {\nlisten 443 ssl; ssl_certificate fullchain.pem; ssl_certificate_key privkey.pem;\n%s }"
	)
	for name, test := range map[string]struct{ config, root, logged string }{
		"a dedicated host": {config: fmt.Sprintf(defaults, blocks[0][1])},
		"a subpath":        {config: fmt.Sprintf(defaults, fmt.Sprintf(host, blocks[1][1])), root: "/courses/etcd"},
		"a load balancer":  {config: read(nginxConfig), logged: "GET 502 upstream: 127.0.0.1:"},
	} {
		dir := t.TempDir()
		file := filepath.Join(dir, "documented.conf")
		check(os.WriteFile(file, []byte("error_log error.log info;\n"+test.config), 0o600))
		free, err := freeAddresses(3) // nothing listens on the two upstream addresses
		check(err)
		nginx, err := startNginx(t.Context(), file, dir, free[0], free[1:])
		check(err)
		defer nginx.Kill()
		client, base := http.Client{Transport: &http.Transport{TLSClientConfig: nginx.tls}}, nginx.URL+test.root
		// nginx logs a request after responding, and before it handles the next one.
		for _, link := range []string{"/join/SECRET", "/my/?link=SECRET", "/class/setup/SECRET", "/class/invitation/SECRET", "/"} {
			for path, referer := range map[string]string{link: "/", "/assets/page.js": link} {
				request, err := http.NewRequest(http.MethodGet, base+path, nil)
				check(err)
				request.Header.Set("Referer", base+referer)
				response, err := client.Do(request)
				check(err)
				if check(response.Body.Close()); response.StatusCode != http.StatusBadGateway {
					t.Fatalf("%s: %s has status %d", name, path, response.StatusCode)
				}
			}
		}
		if logs := read(dir, "error.log") + read(dir, "access.log"); strings.Contains(logs, "SECRET") ||
			!strings.Contains(logs, test.logged) {
			t.Errorf("%s: the logs must have %q and no link:\n%s", name, test.logged, logs)
		}
	}
}
