// Package pgtest runs a temporary PostgreSQL server on loopback, for tests and benchmarks.
package pgtest

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	mathrand "math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// ErrNotInstalled means that PostgreSQL's server binaries were not found.
var ErrNotInstalled = errors.New("PostgreSQL is not installed. On Debian, run: sudo apt-get install postgresql")

// Options configure a server.
type Options struct {
	Durable bool // commits wait for the disk, as in production
}

// Server is a PostgreSQL server with its own data directory and port.
type Server struct {
	Password string

	options   Options
	bin, dir  string
	port      int
	attribute *syscall.SysProcAttr
	process   *os.Process
	exited    chan struct{}
}

func binDir() (string, error) {
	if found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb"); len(found) > 0 {
		return filepath.Dir(found[len(found)-1]), nil
	}
	path, err := exec.LookPath("postgres")
	if err != nil {
		return "", ErrNotInstalled
	}
	return filepath.Dir(path), nil
}

// Require skips a test if PostgreSQL is not installed. In CI, the test fails instead.
func Require(t interface {
	Skip(...any)
	Fatal(...any)
}) {
	if _, err := binDir(); err != nil && os.Getenv("CI") != "" {
		t.Fatal(err)
	} else if err != nil {
		t.Skip(err)
	}
}

// Start creates a server and waits until it accepts connections. The caller must stop it.
func Start(options Options) (_ *Server, err error) {
	s := &Server{options: options, Password: rand.Text()}
	if s.bin, err = binDir(); err != nil {
		return nil, err
	}
	if s.dir, err = os.MkdirTemp("", "quorumlab-postgres-"); err != nil {
		return nil, err
	}
	if err := s.create(); err != nil {
		return nil, errors.Join(err, s.Stop())
	}
	return s, nil
}

func (s *Server) create() (err error) {
	passwordFile := filepath.Join(s.dir, "password")
	if err := os.WriteFile(passwordFile, []byte(s.Password), 0o600); err != nil {
		return err
	}
	if s.attribute, err = unprivileged(s.dir, passwordFile); err != nil {
		return err
	}
	// SCRAM would be the largest cost of the many short connections in tests.
	out, err := s.command("initdb", "--username=postgres", "--pwfile=password", "--auth=md5", "--encoding=UTF8",
		"--no-locale", "--no-sync").CombinedOutput()
	if err != nil {
		return fmt.Errorf("initdb: %w\n%s", err, out)
	}
	if s.port, err = freePort(); err != nil {
		return err
	}
	return s.Resume()
}

// freePort avoids the ephemeral range, in which an outgoing connection could take the port during a restart.
func freePort() (port int, err error) {
	for range 100 {
		var listener net.Listener
		port = 20_000 + mathrand.IntN(10_000)
		if listener, err = net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port)); err == nil {
			return port, listener.Close()
		}
	}
	return 0, err
}

func (s *Server) command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(s.bin, name), append([]string{"-D", "data"}, args...)...)
	cmd.Dir, cmd.SysProcAttr = s.dir, s.attribute
	return cmd
}

// Resume starts the server again after [Server.Crash], on the same port.
func (s *Server) Resume() error {
	cmd := s.command("postgres", "-h", "127.0.0.1", "-p", strconv.Itoa(s.port), "--unix_socket_directories=",
		"--max_connections=200", "--fsync="+strconv.FormatBool(s.options.Durable))
	var log strings.Builder
	cmd.Stderr = &log // Wait then also waits for the child processes, which inherit the pipe
	if err := cmd.Start(); err != nil {
		return err
	}
	exited := make(chan struct{})
	s.process, s.exited = cmd.Process, exited
	go func() {
		_ = cmd.Wait()
		close(exited)
	}()
	for deadline := time.Now().Add(2 * time.Minute); ; {
		select {
		case <-exited:
			return fmt.Errorf("postgres exited:\n%s", log.String())
		case <-time.After(50 * time.Millisecond):
		}
		if err := s.Exec("postgres", "SELECT 1"); err == nil || time.Now().After(deadline) {
			return err
		}
	}
}

// Addr returns the server's HOST:PORT.
func (s *Server) Addr() string { return "127.0.0.1:" + strconv.Itoa(s.port) }

// URL returns the URL of a database. It has a query, so more parameters can be appended with &.
func (s *Server) URL(database string) string {
	return "postgres://postgres:" + s.Password + "@" + s.Addr() + "/" + database + "?sslmode=disable"
}

// PID returns the process ID of the postmaster.
func (s *Server) PID() int { return s.process.Pid }

// Exec runs statements on a new connection.
func (s *Server) Exec(database, statements string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	conn, err := pgconn.Connect(ctx, s.URL(database))
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	return conn.Exec(ctx, statements).Close()
}

// CreateDatabase returns the URL of a new, empty database.
func (s *Server) CreateDatabase() (string, error) {
	name := "test_" + strings.ToLower(rand.Text())
	return s.URL(name), s.Exec("postgres", "CREATE DATABASE "+name)
}

// Load runs a plain dump from pg_dump in the database at a URL.
func (s *Server) Load(url string, dump io.Reader) error {
	script, err := io.ReadAll(dump)
	if err != nil {
		return err
	}
	cmd := exec.Command(filepath.Join(s.bin, "psql"), "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", url)
	cmd.Stdin = bytes.NewReader(restriction.ReplaceAll(script, nil))
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("psql: %w\n%s", err, out)
	}
	return nil
}

// restriction matches the commands that pg_dump has written since 15.14, and that an earlier psql rejects.
var restriction = regexp.MustCompile(`(?m)^\\(un)?restrict \w+$`)

// Crash stops the server without a checkpoint, so the next start runs crash recovery.
func (s *Server) Crash() error {
	if s.process == nil {
		return nil
	}
	if err := s.process.Signal(syscall.SIGQUIT); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	<-s.exited
	return nil
}

// Stop stops the server and deletes its data.
func (s *Server) Stop() error { return errors.Join(s.Crash(), os.RemoveAll(s.dir)) }
