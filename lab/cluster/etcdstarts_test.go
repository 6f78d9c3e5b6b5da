package cluster

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// TestEtcdStartsOrRefuses requires the results that the real etcd gave for the configurations in etcd-starts.txt.
func TestEtcdStartsOrRefuses(t *testing.T) {
	table, err := os.ReadFile("../testdata/etcd-starts.txt")
	if err != nil {
		t.Fatal(err)
	}
	cases := regexp.MustCompile(`(?m)^([^#\t\n].*)\n(?:\t(.*)$)?`).FindAllStringSubmatch(string(table), -1)
	script := "curl -sL https://github.com/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz | tar xz\n" +
		"cp etcd-*/etcd /usr/local/bin\n"
	for _, c := range cases {
		script += "echo ==case; cd $(mktemp -d)\n"
		command := regexp.MustCompile(`^(ETCD_\S* *)*`).ReplaceAllString(c[1], "$0 timeout 4 etcd ")
		if yaml, isFile := strings.CutPrefix(c[1], "file "); isFile {
			script += "cat > etcd.yml <<'EOF'\n" + strings.ReplaceAll(yaml, `\n`, "\n") + "\nEOF\n"
			command = "timeout 4 etcd --config-file etcd.yml"
		}
		script += command + "; echo status $?\n"
	}
	outputs := strings.Split(runScriptIn(t, recording.World{Topology: "bare"}, script), "==case\n")[1:]
	if len(outputs) != len(cases) || len(cases) == 0 {
		t.Fatalf("%d of %d cases ran", len(outputs), len(cases))
	}
	for i, c := range cases {
		got, want := outputs[i], c[2]
		running := strings.HasSuffix(got, "status 124\n")
		switch logged := strings.Trim(strconv.Quote(want), `"`); {
		case want == "":
			t.Errorf("%s: no result was recorded", c[1])
		case want == "starts" && running && strings.Contains(got, "serving client traffic"):
		case want != "starts" && !running && (strings.Contains(got, want) || strings.Contains(got, logged)):
		default:
			t.Errorf("%s\nwant: %s\ngot: %s", c[1], want, got)
		}
	}
}
