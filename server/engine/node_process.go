package engine

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"time"
)

const (
	pipeBytes = 64 << 10 // what a pipe holds on Linux
	// loadTimeout is far above the fraction of a second that loading takes, because a busy machine must not fail it.
	loadTimeout = 2 * time.Minute
)

// errLost says that a process has exited, or was killed because it did not reply.
var errLost = errors.New("node stopped")

// inherited is what Node.js and its version managers need. The rest of the environment may contain passwords.
var inherited = []string{"PATH", "HOME", "LD_LIBRARY_PATH", "SYSTEMROOT"}

// environment returns the inherited variables. It is never nil, which would pass on all of them.
func environment() []string {
	env := []string{}
	for _, name := range inherited {
		if value, set := os.LookupEnv(name); set {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// process is a child that has loaded one lab.
type process struct {
	lab     string
	cmd     *exec.Cmd
	in      *bufio.Writer
	out     *bufio.Reader
	stderr  bytes.Buffer
	stopped bool
}

// A tiering budget is how much a function must run before V8 optimizes it.
const (
	// optimizeHotCodeOnly keeps V8 from optimizing the many large functions that run only while a cluster boots. That
	// shortens the first runs of a process, and later ones are no slower.
	optimizeHotCodeOnly = "--wasm-tiering-budget=100000000"
	// optimizeSooner suits real clients, whose requests spread their time over hundreds of functions.
	optimizeSooner = "--wasm-tiering-budget=10000000"
)

func (e *Node) spawn(ctx context.Context, lab Lab) (*process, error) {
	tiering := optimizeHotCodeOnly
	if e.config.Live {
		tiering = optimizeSooner
	}
	// --permission denies all files, the network and further processes. So the script and the lab do not come from files,
	// and a read-only file system works.
	cmd := exec.Command(e.node, "--permission", "--expose-gc", tiering, "--wasm-lazy-validation",
		fmt.Sprint("--wasm-max-mem-pages=", e.config.MemoryBytes/pageBytes),
		"--eval", `new Function("require", process.env.QUORUMLAB_SCRIPT)(require)`)
	cmd.Env = append(environment(), "QUORUMLAB_SCRIPT="+e.config.Script)
	p := &process{lab: lab.SHA256, cmd: cmd}
	cmd.Stderr, cmd.SysProcAttr, cmd.WaitDelay = &p.stderr, childAttributes(), time.Second
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	p.in, p.out = bufio.NewWriterSize(in, pipeBytes), bufio.NewReaderSize(out, pipeBytes)
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	wasm, err := lab.Wasm() // while Node.js starts
	if err != nil {
		p.stop()
		return nil, err
	}
	_, err = p.exchange(ctx, loadTimeout, exportGlobals(wasm), nil, io.Discard)
	return p, err
}

// exchange sends a message, followed by a state if there is one. It waits for the reply, and copies the bytes that
// follow it to out. If ctx or the patience ends first, or the process fails, the process is gone and the error is errLost.
func (p *process) exchange(
	ctx context.Context, patience time.Duration, message []byte, state io.Reader, out io.Writer,
) (got reply, err error) {
	if patience > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, patience)
		defer cancel()
	}
	disarm := context.AfterFunc(ctx, func() { _ = p.cmd.Process.Kill() })
	var line []byte
	var failed error
	if err = errors.Join(p.send(message, state), p.in.Flush()); err == nil {
		line, err = p.out.ReadBytes('\n')
	}
	if err == nil {
		err = json.Unmarshal(line, &got)
	}
	if err == nil {
		payload := &io.LimitedReader{R: p.out, N: got.Bytes}
		_, failed = io.Copy(out, payload)
		_, err = p.out.Discard(int(payload.N))
	}
	if disarm() && err == nil {
		return got, failed
	}
	p.stop()
	return got, fmt.Errorf("%w (%s)%s", errLost, p.cmd.ProcessState, stderrSuffix(p.stderr.String()))
}

// stderrSuffix is the standard error of a failed process, for the end of a message.
func stderrSuffix(stderr string) string {
	if stderr = strings.TrimSpace(stderr); stderr == "" {
		return ""
	}
	return fmt.Sprintf(": %.500s", stderr)
}

// send writes a message as one frame, and a state as several frames of which the last is empty.
func (p *process) send(message []byte, state io.Reader) error {
	frames := frameWriter{p.in}
	if _, err := frames.Write(message); err != nil || state == nil {
		return err
	}
	if _, err := io.CopyBuffer(frames, state, make([]byte, 256<<10)); err != nil {
		return err
	}
	_, err := frames.Write(nil)
	return err
}

// frameWriter puts its length before each write.
type frameWriter struct{ io.Writer }

func (w frameWriter) Write(b []byte) (int, error) {
	frame := net.Buffers{binary.LittleEndian.AppendUint32(nil, uint32(len(b))), b}
	_, err := frame.WriteTo(w.Writer)
	return len(b), err
}

func (p *process) stop() {
	if !p.stopped {
		p.stopped = true
		_ = p.cmd.Process.Kill() // it may have exited already
		_ = p.cmd.Wait()
	}
}
