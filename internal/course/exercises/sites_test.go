package exercises

import (
	"fmt"
	"strings"
	"testing"
)

func TestSitesOfACluster(t *testing.T) {
	e := load(t, folder(withYAML("latency: 20ms", `sites: [east=2, "west=m3,m4"], rtt: 30ms`)))
	if got, want := fmt.Sprint(e.World.Sites, e.World.RoundTrips), "[{east [m1 m2]} {west [m3 m4]}] [{[] 30000}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	_, err := Load(Folder{FS: folder(withYAML("latency: 20ms", `sites: [east=2], rtt: ["east,west=4ms"]`))})
	if err == nil || !strings.Contains(err.Error(), `:46: rtt "east,west=4ms": there is no site "west"`) {
		t.Errorf("got %v", err)
	}
}

func TestSettingsOfAClusterThatWouldHaveNoEffect(t *testing.T) {
	for settings, want := range map[string]string{
		`sites: [east=3], rtt: 30ms`:          "there is only one",
		`topology: stacked, data: kubernetes`: "data: remove this field",
	} {
		_, err := Load(Folder{FS: folder(withYAML("latency: 20ms", settings))})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v", settings, err)
		}
	}
}
