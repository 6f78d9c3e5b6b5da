package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// container is an unpacked image. If the test runs as root, files and processes have the image's user.
type container struct {
	t    *testing.T
	root string
}

func (c container) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func unpackImage(t *testing.T) container {
	c := container{t, t.TempDir()}
	c.check(errors.Join(os.Chmod(filepath.Dir(c.root), 0o755), os.Chmod(c.root, 0o755)))
	r, program := begin(t)
	c.check(r.image(here, program))
	image, err := tarball.ImageFromPath(r.file("-image-linux-amd64.tar"), nil)
	c.check(err)
	config, err := image.ConfigFile()
	c.check(err)
	if _, ok := config.Config.Volumes["/data"]; !ok {
		t.Errorf("volumes: %v, want /data", config.Config.Volumes)
	}
	untar := exec.Command("tar", "-xpf", "-", "-C", c.root)
	untar.Stdin, untar.Stderr = mutate.Extract(image), os.Stderr
	c.check(untar.Run())
	return c
}

// command maps absolute paths into the image, and --addr to a free loopback port.
func (c container) command(line string) *exec.Cmd {
	args := strings.Fields(line)
	for i, arg := range args {
		if strings.HasPrefix(arg, "/") {
			args[i] = c.root + arg
		} else if i > 0 && args[i-1] == "--addr" {
			args[i] = "127.0.0.1:0"
		}
	}
	ctx, cancel := context.WithTimeout(c.t.Context(), 2*time.Minute)
	c.t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, c.root+"/quorumlab", args...)
	cmd.Dir, cmd.Env = c.root, []string{"XDG_CACHE_HOME=" + c.root + "/cache"}
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	return cmd
}

// admin runs a command as the test's own user.
func (c container) admin(line string) string {
	c.t.Helper()
	cmd := c.command(line)
	cmd.SysProcAttr, cmd.Stderr = nil, os.Stderr
	out, err := cmd.Output()
	c.check(err)
	return strings.TrimSpace(string(out))
}

// signIn starts a server, posts the instructor's password to a path, and kills the server.
func (c container) signIn(serve, path string) {
	c.t.Helper()
	cmd := c.command(serve)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	c.check(err)
	c.check(cmd.Start())
	defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }()
	var entry struct{ URL string }
	for lines := bufio.NewScanner(out); entry.URL == "" && lines.Scan(); {
		c.check(json.Unmarshal(lines.Bytes(), &entry))
	}
	response, err := http.PostForm(entry.URL+path, url.Values{"name": {"Ada"}, "password": {"correct horse"}})
	c.check(err)
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		c.t.Fatalf("%s: %s", path, response.Status)
	}
}

func TestDocumentedContainerKeepsItsData(t *testing.T) {
	c := unpackImage(t)
	docs, err := os.ReadFile("../../../docs/host/server.md")
	c.check(err)
	match := regexp.MustCompile(`docker run .* -v \w+:/data quorumlab:VERSION (serve .*)`).FindSubmatch(docs)
	if match == nil {
		t.Fatal("docs/host/server.md has no container command with a named volume")
	}
	serve := string(match[1])
	c.signIn(serve, strings.TrimPrefix(c.admin("class link --data /data Ada"), "http://127.0.0.1:8080/"))
	c.signIn(serve, "class/sign-in")
	if link := c.admin("class link --data /data Eve"); !strings.HasPrefix(link, "http://lab.example.org:8080/class/") {
		t.Errorf("class link printed %s, want the server's --url", link)
	}

	c.admin("class backup --data /data /tmp/backup")
	for _, dir := range []string{"/data", "/data/new/class"} {
		c.admin("class restore --data " + dir + " /tmp/backup")
		c.signIn("serve --addr 127.0.0.1:0 --data "+dir, "class/sign-in")
	}

	for _, path := range []string{"/data", "/data/class.sqlite", "/data/in-use.sqlite"} {
		c.check(os.Chmod(c.root+path, 0o500))
		out, err := c.command("serve --addr 127.0.0.1:0 --data /data").CombinedOutput()
		if err == nil || !strings.Contains(string(out), path+": permission denied") {
			t.Errorf("read-only %s: %v, %s", path, err, out)
		}
		c.check(os.Chmod(c.root+path, 0o700))
	}
}
