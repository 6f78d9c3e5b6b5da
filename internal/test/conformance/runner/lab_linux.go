package runner

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/pflag"

	"quorumlab/internal/layout"
)

// labProgram sends its arguments and exported ETCD_ variables to the labServer, as two counted lists. A shell script
// starts several times faster than this binary would.
const labProgram = `#!/bin/bash
variables=()
for name in ${!ETCD_*}; do variables+=("$name=${!name}"); done
exec 3<>/dev/tcp/127.0.0.1/7000 || exit
printf '%s\0' $# "$@" ${#variables[@]} "${variables[@]}" >&3
for part in out err status; do IFS= read -r -d '' $part <&3; done
printf %s "$out"
printf %s "$err" >&2
exit $status
`

// labServer implements the `lab` command, with the messages of lab/cluster/labctl.
type labServer struct {
	*cluster
	healWait    bool
	unsupported atomic.Value // string

	measuring    sync.Mutex
	measurements []layout.Measurement // since the last prompt
}

// call is one use of `lab`.
type call struct {
	*labServer
	args, environ []string
	flags         *pflag.FlagSet
	out, stderr   strings.Builder
	exit          int // unless the subcommand returns an error
}

var subcommands = map[string]func(*call) error{
	"kill":   func(c *call) error { return c.each("killed", (*member).kill) },
	"stop":   func(c *call) error { return c.each("stopped", (*member).stop) },
	"pause":  func(c *call) error { return c.each("paused", (*member).pause) },
	"resume": func(c *call) error { return c.each("resumed", (*member).resume) },
	"wipe":   func(c *call) error { return c.each("wiped", (*member).wipe) },

	"start": (*call).start, "disk": (*call).disk, "partition": (*call).partition, "cut": (*call).cut,
	"heal": (*call).heal, "latency": (*call).latency, "loss": (*call).loss, "firewall": (*call).firewall,
	"wait": (*call).wait, "until": (*call).until, "load": (*call).load,
	"status": (*call).status, "members": (*call).list, "logs": (*call).logs,
	"site": (*call).site, "measure": (*call).measure,
	"power": (*call).power,
}

// errUnsupported is for anything that the runner does not understand, since the lab may. It reaches the run's result
// even if the script ignores the failure.
var errUnsupported = errors.New("not supported on real etcd")

func (s *labServer) takeUnsupported() string {
	command, _ := s.unsupported.Swap("").(string)
	return command
}

func (s *labServer) listen(h *host) error {
	return h.do(func() error {
		listener, err := net.Listen("tcp4", "127.0.0.1:7000")
		if err != nil {
			return err
		}
		go func() {
			for {
				conn, err := listener.Accept()
				exitOn(err, 1)
				go s.serve(conn)
			}
		}()
		return os.WriteFile(programDir+"/lab", []byte(labProgram), 0o755)
	})
}

func (s *labServer) serve(conn net.Conn) {
	defer conn.Close()
	request := bufio.NewReader(conn)
	args := readList(request)
	if len(args) == 0 {
		args = []string{"help"}
	}
	c := &call{labServer: s, args: args[1:], environ: readList(request), flags: pflag.NewFlagSet("", pflag.ContinueOnError)}
	err := errUnsupported
	if run := subcommands[args[0]]; run != nil {
		err = run(c)
	}
	message, status := c.stderr.String(), c.exit
	if errors.Is(err, errUnsupported) {
		command := strings.TrimPrefix("lab "+strings.Join(args, " "), "lab missing-program ")
		s.unsupported.Store(command)
		message, status = fmt.Sprintf("%s: %v\n", command, err), 2
	} else if err != nil {
		message, status = fmt.Sprintf("lab %s: %v\n", args[0], err), 1
	}
	fmt.Fprintf(conn, "%s\x00%s\x00%d\x00", &c.out, message, status)
}

func readList(r *bufio.Reader) (list []string) {
	next := func() string {
		word, _ := r.ReadString(0)
		return strings.TrimSuffix(word, "\x00")
	}
	for count, _ := strconv.Atoi(next()); count > 0; count-- {
		list = append(list, next())
	}
	return list
}

func (c *call) printf(format string, args ...any) { fmt.Fprintf(&c.out, format, args...) }

// parse takes the flags out of c.args, and checks the number of the remaining arguments.
func (c *call) parse(least, most int) error {
	c.flags.SetOutput(io.Discard)
	if err := c.flags.Parse(c.args); err != nil {
		return fmt.Errorf("%w: %v", errUnsupported, err)
	}
	c.args = c.flags.Args()
	if len(c.args) < least || len(c.args) > most {
		return fmt.Errorf("%w: wrong number of arguments", errUnsupported)
	}
	return nil
}

// duration takes a plain number for seconds, as the lab does.
func duration(word string) (time.Duration, error) {
	d, err := time.ParseDuration(word)
	seconds, plainErr := time.ParseDuration(word + "s")
	if err != nil && plainErr != nil || strings.HasPrefix(word, "-") {
		return 0, fmt.Errorf("%w: %q is not a duration", errUnsupported, word)
	}
	return cmp.Or(d, seconds), nil
}
