package runner

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
	"quorumlab/lab/recording"
)

const (
	sandboxName     = "real-etcd-sandbox" // the argv[0] of a sandbox
	exitUnavailable = 69                  // EX_UNAVAILABLE
	isolation       = syscall.CLONE_NEWNET | syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWIPC
)

// job is the standard input of a sandbox.
type job struct {
	Script  *realetcd.Script
	Options Options
	Outside map[string]string // the caller's namespaces
}

// progress is what a sandbox reports after each line.
type progress struct {
	Reply        realetcd.Reply
	Measurements []layout.Measurement
	Stall        time.Duration
}

// Run runs a script in a new sandbox. The program must have called [Init]. It is safe for concurrent use.
func Run(ctx context.Context, script *realetcd.Script, options Options) (*Result, error) {
	return runIn(ctx, isolation, script, options)
}

func runIn(ctx context.Context, cloneFlags uintptr, script *realetcd.Script, options Options) (*Result, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, options.Timeout, fmt.Errorf("timed out after %v", options.Timeout))
	defer cancel()
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, "/proc/self/exe")
	cmd.Args, cmd.Env, cmd.Stderr = []string{sandboxName}, []string{"PATH=" + searchPath}, &stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | cloneFlags,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}},
		Setsid:      true,
	}
	if script.World.HasComputers() {
		remove, err := allowMachines(cmd.SysProcAttr)
		if err != nil {
			return nil, err
		}
		defer remove()
	}
	stdin, inErr := cmd.StdinPipe()
	stdout, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr, context.Cause(ctx)); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("%w: creating user, network, mount and PID namespaces: %v", ErrUnavailable, err)
	}
	passOnPriority(cmd.Process.Pid)
	_ = json.NewEncoder(stdin).Encode(job{script, options, namespaces()}) // Wait reports a sandbox that has exited
	result := collect(stdout, cmp.Or(options.Output, io.Discard))
	err := cmd.Wait()
	message := strings.TrimSpace(stderr.String())
	switch {
	case err == nil:
		return result, nil
	case cmd.ProcessState.ExitCode() == exitUnavailable:
		return nil, fmt.Errorf("%w: %s", ErrUnavailable, message)
	case message != "":
		err = errors.New(message)
	}
	return nil, fmt.Errorf("%s: %w", script.Position(len(result.Transcript)), cmp.Or(context.Cause(ctx), err))
}

// passOnPriority makes nice(1) apply to a sandbox. Where the kernel groups processes by session, a nice value counts
// only within the session, and a sandbox has its own. See "The autogroup feature" in sched(7).
func passOnPriority(pid int) {
	if priority, err := syscall.Getpriority(syscall.PRIO_PROCESS, 0); err == nil && priority != 20 {
		nice := fmt.Append(nil, 20-priority)
		_ = os.WriteFile(fmt.Sprintf("/proc/%d/autogroup", pid), nice, 0) // without autogroups, nothing is needed
	}
}

func collect(reports io.Reader, output io.Writer) *Result {
	result := &Result{}
	for decoder := json.NewDecoder(reports); ; {
		var p progress
		if decoder.Decode(&p) != nil {
			return result
		}
		fmt.Fprint(output, p.Reply.Output)
		result.Transcript, result.Stall = append(result.Transcript, p.Reply), p.Stall
		result.Measurements = append(result.Measurements, p.Measurements...)
	}
}

// The main thread represents the process in /proc, so onThread must never get it.
func init() {
	if os.Args[0] == sandboxName {
		runtime.LockOSThread()
	}
}

// Init must be called first in main. If the process is a sandbox, Init runs its script and exits.
func Init() {
	if os.Args[0] != sandboxName {
		return
	}
	var j job
	exitOn(json.NewDecoder(os.Stdin).Decode(&j), 1)
	exitOn(verifyIsolation(j.Outside), exitUnavailable)
	go func() { // the pipe closes however the caller ends, even by SIGKILL
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(1)
	}()
	// Each disk waits in a system call, which holds one of Go's processors until the scheduler notices.
	runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + recording.MaxMembers)
	exitOn(enterRoot(j.Options.Programs, j.Options.Releases), exitUnavailable)
	exitOn(findTools(), exitUnavailable)
	network, err := newNetwork()
	exitOn(err, exitUnavailable)
	exitOn(j.run(network), 1)
	os.Exit(0)
}

func exitOn(err error, code int) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(code)
	}
}

// boot starts the cluster, and the shell: on the first machine of a topology, and otherwise on the workstation.
func (j *job) boot(network *network, lab *labServer) (_ *shell, err error) {
	if !j.Script.World.HasComputers() {
		if lab.cluster, err = bootCluster(network, j.Script.World, !j.Options.NoMaturity); err != nil {
			return nil, err
		}
		if err := lab.listen(network.workstation); err != nil {
			return nil, err
		}
		return openShell(exec.Command, network.workstation.do, "HOME="+home, "ETCDCTL_ENDPOINTS="+lab.endpoints())
	}
	exitOn(findMachineTools(), exitUnavailable)
	if lab.cluster, err = bootMachines(network, j.Script.World, j.Options.Version); err != nil {
		return nil, err
	}
	for _, m := range lab.members() {
		if err := lab.listen(m.host); err != nil {
			return nil, err
		}
	}
	return openShell(lab.members()[0].system.command, onThread, "HOME="+rootHome, "GOMAXPROCS=1")
}

func (j *job) run(network *network) error {
	lab := &labServer{healWait: !j.Options.NoHealWait}
	shell, err := j.boot(network, lab)
	if err != nil {
		return fmt.Errorf("starting the cluster: %w", err)
	}
	var stall atomic.Int64
	go watchTimer(&stall)
	reports := json.NewEncoder(os.Stdout)
	for i, block := range j.Script.Blocks {
		if i > 0 {
			time.Sleep(realetcd.Pause)
		}
		lines := block.Lines()
		for n, line := range lines {
			reply, err := shell.enter(line)
			if err != nil {
				return err
			}
			if reply.Incomplete && n == len(lines)-1 {
				return errors.New("the text ends in the middle of a command")
			}
			reply.Unsupported = lab.takeUnsupported()
			if err := reports.Encode(progress{reply, lab.takeMeasurements(), time.Duration(stall.Load())}); err != nil {
				return err
			}
		}
	}
	return nil
}

func watchTimer(longestDelay *atomic.Int64) {
	const period = 50 * time.Millisecond
	for last := time.Now(); ; {
		time.Sleep(period)
		now := time.Now()
		longestDelay.Store(max(longestDelay.Load(), int64(now.Sub(last)-period)))
		last = now
	}
}
