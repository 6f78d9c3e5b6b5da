package crowd

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
)

// The documented configuration uses both servers, and skips a stopped one.
func TestNginxConfig_slow(t *testing.T) {
	if _, err := FindNginx(); err != nil && os.Getenv("CI") == "" {
		t.Skip("nginx is not installed; run `make tools`")
	}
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
