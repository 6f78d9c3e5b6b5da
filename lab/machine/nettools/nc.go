package nettools

//lint:file-ignore ST1005 the errors are those of the C library

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
)

const (
	ncUsage = "usage: nc [-nvz] [-w SECONDS] HOST PORT[-PORT]...\n       nc -l [-kv] [-p] PORT"
	// connectTimeout is how long Linux retries a SYN.
	connectTimeout = 127 * time.Second
)

// Netcat is the nc command. In a check script, nc -z answers without sending packets or waiting, and -s and -p can
// name any source address and port.
func (s *Stack) Netcat(p *shell.Process) int {
	instant := p.FS.IsReadOnly()
	given, args, err := shell.ParseOptions(p.Args[1:], "z", "v", "n", "4", "l", "k", "h,help", "w=", "p=", "s=")
	if err != nil {
		return p.Fail("%v (the lab does not simulate other options)\n%s", err, ncUsage)
	}
	timeout, ok := parseSeconds(given["w"], 0)
	switch {
	case !ok:
		return p.Fail("timeout invalid: %s", given["w"])
	case instant && (!given.Has("z") || given.Has("l")):
		return p.Fail("only -z is available in checks")
	case given.Has("s") && !instant:
		return report(p, notSimulated("-s"))
	case given.Has("l"):
		return s.listen(p, given, args)
	case given.Has("p") && !instant:
		return report(p, notSimulated("-p without -l"))
	case len(args) < 2:
		fmt.Fprintln(p.Stderr, ncUsage)
		return 1
	}
	sourcePort, err := strconv.ParseUint(cmp.Or(given["p"], "0"), 10, 16)
	if err != nil {
		return p.Fail("port number invalid: %s", given["p"])
	}
	source, name := network.Addr{IP: given["s"], Port: int(sourcePort)}, args[0]
	ip, ok := s.resolve(name)
	if !ok || given.Has("n") && ip != name {
		return p.Fail("getaddrinfo for host %q port %s: Name or service not known", name, args[1])
	}
	if ip != name {
		name += " (" + ip + ")"
	}
	code, verbose := 1, io.Discard
	if given.Has("v") {
		verbose = p.Stderr
	}
	for _, ports := range args[1:] {
		first, last, ok := parsePortRange(ports, "-")
		if !ok {
			return p.Fail("port number invalid: %s", ports)
		}
		for port := first; port <= last && p.Ctx.Err() == nil; port++ {
			conn, err := s.connect(p.Ctx, source, ip, port, cmp.Or(timeout, connectTimeout), instant)
			if err != nil {
				problem := "failed: " + err.Error()
				if err == errTimedOut && timeout > 0 {
					problem = "timed out: Operation now in progress"
				}
				fmt.Fprintf(verbose, "nc: connect to %s port %d (tcp) %s\n", name, port, problem)
				continue
			}
			code = 0
			fmt.Fprintf(verbose, "Connection to %s %d port [tcp/*] succeeded!\n", name, port)
			if wire, simulated := conn.(net.Conn); !simulated || given.Has("z") {
				conn.Close()
			} else {
				relay(p, wire, timeout)
			}
		}
	}
	return code
}

var errTimedOut = errors.New("Connection timed out")

// Connect opens a connection for the shell's /dev/tcp.
func (s *Stack) Connect(ctx context.Context, name, port string) (io.ReadWriteCloser, error) {
	ip, known := s.resolve(name)
	number, err := strconv.ParseUint(port, 10, 16)
	if !known || err != nil {
		return nil, errors.New("Name or service not known")
	}
	return s.connect(ctx, network.Addr{}, ip, int(number), connectTimeout, false)
}

// silentConn is a connection whose protocol the lab does not simulate. It discards writes and has nothing to read.
type silentConn struct{}

func (silentConn) Read([]byte) (int, error)    { return 0, io.EOF }
func (silentConn) Write(p []byte) (int, error) { return len(p), nil }
func (silentConn) Close() error                { return nil }

// connect dials a port. If instant is set, it only predicts the outcome, for the source address if there is one.
func (s *Stack) connect(
	ctx context.Context, source network.Addr, ip string, port int, timeout time.Duration, instant bool,
) (io.ReadWriteCloser, error) {
	switch reachable, listening := s.host.ProbeFrom(source, ip, port); {
	case instant && listening, reachable && !listening && s.implicit(ip, port):
		return silentConn{}, nil
	case instant:
		return nil, errTimedOut
	}
	const attempt = 10 * time.Second // bounds how long an interrupted dial continues
	var conn *network.Conn
	err := os.ErrDeadlineExceeded
	for ; timeout > 0 && errors.Is(err, os.ErrDeadlineExceeded); timeout -= attempt {
		done := make(chan struct{})
		go func() {
			defer close(done)
			if conn, err = s.host.Dial(ip, port, min(timeout, attempt)); err == nil && ctx.Err() != nil {
				conn.Close()
			}
		}()
		select {
		case <-done:
		case <-ctx.Done():
			return nil, errors.New("Interrupted system call")
		}
	}
	switch {
	case err == nil:
		return conn, nil
	case errors.Is(err, os.ErrDeadlineExceeded):
		return nil, errTimedOut
	case strings.Contains(err.Error(), "refused"):
		return nil, errors.New("Connection refused")
	}
	return nil, errors.New("No route to host")
}

// relay copies stdin to a connection and the connection to stdout, until it closes or is idle for too long.
func relay(p *shell.Process, conn net.Conn, idle time.Duration) {
	defer conn.Close()
	defer context.AfterFunc(p.Ctx, func() { conn.Close() })()
	go func() { // ends with the command line at the latest
		for p.Sleep(shell.Step) == nil { // an endless input must take virtual time
			if _, err := io.CopyN(conn, p.Stdin, 4096); err != nil {
				return
			}
		}
	}()
	for buffer := make([]byte, 4096); ; {
		if idle > 0 {
			conn.SetReadDeadline(time.Now().Add(idle))
		}
		n, readErr := conn.Read(buffer)
		if _, err := p.Stdout.Write(buffer[:n]); err != nil || readErr != nil {
			return
		}
	}
}

func (s *Stack) listen(p *shell.Process, given shell.OptionSet, args words) int {
	address := "0.0.0.0"
	if len(args) > 1 {
		address, _ = s.resolve(args.next())
	}
	text := cmp.Or(given["p"], args.next())
	port, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return p.Fail("port number invalid: %s", text)
	}
	l, err := s.host.Listen(int(port))
	if err != nil {
		return p.Fail("Address already in use")
	}
	l.Bind(address)
	defer l.Close()
	defer context.AfterFunc(p.Ctx, func() { l.Close() })()
	if given.Has("v") {
		fmt.Fprintln(p.Stderr, "Listening on", address, port)
	}
	for {
		conn, err := l.Accept()
		if err != nil {
			return 130
		}
		if relay(p, conn, 0); !given.Has("k") {
			return 0
		}
	}
}

// parseSeconds parses the value of an option. An empty value yields the fallback.
func parseSeconds(text string, fallback time.Duration) (time.Duration, bool) {
	if text == "" {
		return fallback, true
	}
	d, err := time.ParseDuration(text + "s")
	return d, err == nil && d >= time.Millisecond
}
