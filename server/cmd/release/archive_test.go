package main

import (
	"archive/zip"
	"io/fs"
	"os/exec"
	"strings"
	"testing"
)

func TestArchivesCanBeUnpacked(t *testing.T) {
	r, _ := begin(t)
	program := strings.Repeat("a program ", 100)
	for _, system := range []target{here, {"windows", "amd64"}} {
		if err := r.archive(system, []byte(program)); err != nil {
			t.Fatal(err)
		}
	}

	out, err := exec.Command("tar", "-xzOf", r.file("-linux-amd64.tar.gz")).CombinedOutput()
	if err != nil || string(out) != program+string(r.notices) {
		t.Errorf("tar: %v, after %d bytes", err, len(out))
	}

	files, err := zip.OpenReader(r.file("-windows-amd64.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	got, err := fs.ReadFile(files, "quorumlab-20261218.1752-windows-amd64/quorumlab.exe")
	if err != nil || string(got) != program {
		t.Errorf("zip: %v, after %d bytes", err, len(got))
	}
}
