package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/cli"
)

// notPassed is the error of `play` for an attempt that ran to its end, and failed.
var notPassed = cli.ErrNotPassed

func TestFlagsWithoutEffectAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("s.sh", []byte("true\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for args, want := range map[string]string{
		"play --exercise split-six --topology kubeadm":   "--topology cannot be used with --exercise",
		"play --exercise split-six --on m1":              "--on cannot be used with --exercise",
		"play --exercise split-six --learner a --seed 2": "--seed cannot be used with --learner",
		"play --topology kubeadm --data kubernetes":      "--data cannot be used with --topology",
		"play --exercise=":                               "--exercise is empty",
		"play --record -":                                "--record: expected a file",
		"play --data foo":                                "--data: expected kubernetes",
		"play .":                                         ". is a directory; expected a script",
		"play --learner a":                               "--learner requires --exercise",
		"play --exercises .":                             "add --exercise ID",
		"play --members 0":                               "--members 0: expected 1 to 9",
		"play --members 010":                             "--members 10:",
		"play --members three":                           `"--members" flag: expected a whole number;`,
		"play --patience 30":                             "expected a number with a unit",
		"play --record s.sh s.sh":                        "would overwrite the input",
		"play --record missing/run.json s.sh":            "--record: open missing/run.json",
		"play s.sh s.sh":                                 "wrong number of arguments (2); usage: quorumlab play",
		"version --lab s.sh":                             "--lab: s.sh is not a WebAssembly file",
		"play --lab s.sh s.sh":                           "--lab: s.sh is not a WebAssembly file",
		"snapshot check /dev/zero":                       "/dev/zero: it is a device",
		"site --lab other.wasm --out public":             "unknown flag: --lab",
	} {
		if _, _, err := quorumlab(t, "", strings.Fields(args)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", args, err, want)
		}
	}
}

func TestStandardInputIsDecodedLikeAFile(t *testing.T) {
	const script = "echo é\r\n"
	for name, data := range map[string]string{
		"UTF-8":  "\ufeff" + script,
		"UTF-16": "\xff\xfee\x00c\x00h\x00o\x00 \x00\xe9\x00\r\x00\n\x00",
	} {
		if out, _, err := quorumlab(t, data, withLab(t, "play", "--members", "1")...); err != nil || out != "$ echo é\né\n" {
			t.Errorf("%s: got %q and %v", name, out, err)
		}
	}
	out, _, err := quorumlab(t, "echo a\necho caf\xe9 au lait\n", withLab(t, "play", "--members", "1")...)
	if err == nil || !strings.Contains(err.Error(), "standard input: line 2: the file is not UTF-8") || out != "$ echo a\na\n" {
		t.Errorf("Windows-1252: got %q and %v", out, err)
	}
}

func TestOversizedScriptsAreRefused(t *testing.T) {
	file := filepath.Join(t.TempDir(), "s.sh")
	for script, want := range map[string]string{
		strings.Repeat("true\n", 2<<20):           "over the limit of 8 MiB",
		"true\nx=" + strings.Repeat("x", 200<<10): "line 2: the line is longer than 128 KiB",
	} {
		if err := os.WriteFile(file, []byte(script), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, _, err := quorumlab(t, "", withLab(t, "play", "--members", "1", file)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %.200v, want %s", err, want)
		}
	}
}
