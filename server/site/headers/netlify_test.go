package headers

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// netlifySetting returns the value of a string setting in netlify.toml.
func netlifySetting(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../../netlify.toml")
	if err != nil {
		t.Fatal(err)
	}
	match := regexp.MustCompile(`(?m)^\s*` + name + ` = ["'](.*)["']$`).FindSubmatch(text)
	if match == nil {
		t.Fatalf("netlify.toml does not set %s", name)
	}
	return string(match[1])
}

func TestNetlifyUsesTheReleaseToolchain(t *testing.T) {
	got := netlifySetting(t, "GO_VERSION")
	if !regexp.MustCompile(`^\d+\.\d+\.\d+$`).MatchString(got) {
		t.Errorf("GO_VERSION = %q, want a version with a patch number", got)
	}
	pinned, err := os.ReadFile("../../../.go-version")
	if err != nil {
		t.Fatal(err)
	}
	if want := strings.TrimSpace(string(pinned)); got != want {
		t.Errorf("GO_VERSION = %q, but .go-version has %q", got, want)
	}
}

func TestNetlifyBuildsForThePublicURL(t *testing.T) {
	build := netlifySetting(t, "command")
	cmd := exec.Command("sh", "-c", build+" --dry-run")
	cmd.Dir = "../../.."
	cmd.Env = append(os.Environ(), "URL=https://lab.example.org", "MAKEFLAGS=")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", build, err, out)
	}
	if !regexp.MustCompile(`buildsite -netlify .*-url ['"]?https://lab\.example\.org\b`).Match(out) {
		t.Errorf("%s does not pass Netlify's URL to buildsite:\n%s", build, out)
	}
}
