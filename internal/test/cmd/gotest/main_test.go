package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const sampleTests = `package sample

import (
	"os"
	"testing"
)

func TestPasses(t *testing.T) { t.Log("noise"); t.Log("NOTE they disagree") }
func TestSkips(t *testing.T)  { t.Skip("nginx is not installed") }
func TestTable(t *testing.T) {
	t.Run("it's (a) b", func(t *testing.T) { t.Error("wrong value") })
	t.Run("it's (a) b too", func(t *testing.T) {})
}
func TestDies(t *testing.T) { t.Run("inner", func(t *testing.T) { os.Exit(3) }) }
`

func TestReportedCommandsRepeatOnlyTheFailedTest(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"go.mod": "module quorumlab\n", "sample_test.go": sampleTests} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	failing := func(command string) []byte {
		cmd := exec.Command("sh", "-c", command)
		cmd.Dir = dir
		out, err := cmd.Output()
		if err == nil {
			t.Fatalf("%s passed:\n%s", command, out)
		}
		return out
	}
	var out strings.Builder
	report(&out, bytes.NewReader(failing("go test -trimpath -gcflags=all=-dwarf=false -json .")), "A=1 ")
	got := out.String()
	for _, want := range []string{
		"NOTE they disagree\n", "SKIP TestSkips: nginx is not installed\n", "wrong value\n", "FAILED quorumlab TestDies/inner\n",
		"go: 2 passed, 2 failed, 1 skipped\n",
	} {
		if !strings.Contains(got, want) || strings.Contains(got, "noise") {
			t.Errorf("want %q and no noise in:\n%s", want, got)
		}
	}
	commands := regexp.MustCompile(`repeat: (A=1 .*)`).FindAllStringSubmatch(got, -1)
	if len(commands) != 2 {
		t.Fatalf("want two commands in:\n%s", got)
	}
	if again := string(failing(commands[0][1] + " -v")); strings.Count(again, "=== RUN") != 2 ||
		!strings.Contains(again, "wrong value") {
		t.Errorf("%s printed:\n%s", commands[0][1], again)
	}
}

func TestATestCanGiveItsOwnCommand(t *testing.T) {
	var out strings.Builder
	report(&out, strings.NewReader(`{"Action":"output","Package":"quorumlab/a","Test":"TestA",`+
		`"Output":"    reproduce with: WASM_SEED=7 go test\n"}
{"Action":"fail","Package":"quorumlab/a","Test":"TestA"}`), "A=1 ")
	if !strings.Contains(out.String(), "\n    repeat: WASM_SEED=7 go test\n") {
		t.Error(out.String())
	}
}

func TestSlowTestsAreTimed(t *testing.T) {
	var out strings.Builder
	report(&out, strings.NewReader(`{"Action":"pass","Package":"quorumlab/a","Test":"TestQuick","Elapsed":0.2}
{"Action":"pass","Package":"quorumlab/a","Test":"TestParallel/one","Elapsed":7}
{"Action":"pass","Package":"quorumlab/a","Test":"TestParallel","Elapsed":0}
{"Action":"pass","Package":"quorumlab/a","Elapsed":9}`), "")
	if want := "TIME 7.0 a: TestParallel\ngo: 3 passed, 0 failed, 0 skipped\n"; out.String() != want {
		t.Errorf("got %q", out.String())
	}
}
