package runner

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/etcdmain"

	"quorumlab/internal/test/realetcd"
)

// TestMain lets the test binary act as etcd. The tests use curl as its client, which saves building etcdctl.
func TestMain(m *testing.M) {
	Init()
	if filepath.Base(os.Args[0]) == "etcd" {
		etcdmain.Main(os.Args)
		return
	}
	os.Exit(m.Run())
}

// onMachines is the first line of a script that needs a topology.
const onMachines = "# on machines"

func run(t *testing.T, cloneFlags uintptr, timeout time.Duration, text string) (*Result, error) {
	t.Helper()
	self, selfErr := os.Executable()
	script, parseErr := realetcd.Parse("test.sh", text)
	if err := errors.Join(selfErr, parseErr); err != nil {
		t.Fatal(err)
	}
	options := Options{Programs: map[string]string{"etcd": self}, Timeout: timeout}
	if strings.HasPrefix(text, onMachines) {
		script.World.Topology = "external"
		options.Version = "0"
		options.Releases = map[string]string{"0": t.TempDir()}
		if err := os.Symlink(programDir+"/etcd", options.Releases["0"]+"/etcd"); err != nil {
			t.Fatal(err)
		}
	}
	result, err := runIn(t.Context(), cloneFlags, script, options)
	if errors.Is(err, ErrUnavailable) && !strings.Contains(err.Error(), "refusing") {
		if os.Getenv("CI") != "" {
			t.Fatal(err)
		}
		t.Skip(err)
	}
	return result, err
}

type step struct {
	line string
	exit int
}

const definePut = `put() { curl -fs -m $1 m1:2379/v3/kv/put -d '{"key":"aw=="}'; }`

func TestFaultsAreReal(t *testing.T) {
	t.Parallel()
	checkSteps(t, []step{
		{definePut + `; put 10`, 0},
		{`lab disk all slow 500ms; put 0.3`, 28},
		{`lab disk all ok; put 10`, 0},
		{`lab latency 200ms; put 0.3`, 28},
		{`lab latency 5ms; lab partition m1; put 0.5`, 28},
		{`lab heal && lab until leader`, 0},
		{`lab firewall m2 2379 drop; curl -m 0.3 m2:2379/version`, 28},
		{`lab kill m1; put 10`, 7},
		{`test "$(ip route | cut -d' ' -f1)" = 10.0.0.0/24`, 0},
		{`test -w /usr/bin -o -w /opt/bin/etcd -o -e /run -o -e ` + t.TempDir(), 1},
		{`grep -E '^CapPrm:\s0+$' /proc/self/status`, 0},
		{`lab alerts 2>/dev/null || true`, 0},
	})
}

func TestSitesAreReal(t *testing.T) {
	t.Parallel()
	checkSteps(t, []step{
		{`# site=east=1 site=west=2 rtt=400ms election-timeout=2000`, 0},
		{definePut + `; put 0.3`, 28},
		{`lab logs m1 -n 1000 | grep -q '"election-timeout":"2s"'`, 0},
		{`lab site rtt 2ms; lab measure --leader m2 && lab until leader == m2`, 0},
		{`lab site east off; curl -m 0.3 m1:2379/version`, 28}, // a reset would give 7
		{`lab start m1`, 1},
		{`lab site east on && lab until 'up(m1)' && put 10`, 0},
		{`lab site east west cut; put 0.3`, 28},
		{`lab site west off; lab measure --timeout 300ms`, 1},
	})
}

func checkSteps(t *testing.T, steps []step) {
	t.Helper()
	var text string
	for _, step := range steps {
		text += step.line + "\n"
	}
	result, err := run(t, isolation, 2*time.Minute, text)
	if err != nil {
		t.Fatal(err)
	}
	for i, step := range steps {
		reply := result.Transcript[i]
		if reply.Exit != step.exit || (reply.Unsupported != "") != strings.Contains(step.line, "alerts") {
			t.Errorf("%s: got %+v, want exit status %d", step.line, reply, step.exit)
		}
	}
}

// The sandbox always gets a new user namespace, so it could not change the host even if this guard were broken.
func TestRefusesToShareANamespace(t *testing.T) {
	t.Parallel()
	kinds := map[string]uintptr{"net": syscall.CLONE_NEWNET, "mnt": syscall.CLONE_NEWNS, "pid": syscall.CLONE_NEWPID}
	for kind, flag := range kinds {
		_, err := run(t, isolation&^flag, time.Minute, "true")
		if err == nil || !strings.Contains(err.Error(), "not in a new "+kind+" namespace") {
			t.Errorf("with the caller's %s namespace: %v", kind, err)
		}
	}
}

func TestRunIsBounded(t *testing.T) {
	t.Parallel()
	_, err := run(t, isolation, time.Second, "# members=1\nsleep 20")
	if err == nil || !strings.Contains(err.Error(), "timed out after 1s") {
		t.Errorf("got %v, want a timeout", err)
	}
}

func TestMachinesHaveTheirOwnFilesAndServices(t *testing.T) {
	t.Parallel()
	checkSteps(t, []step{
		{onMachines, 0},
		{`echo a > /root/a; ssh etcd-2 test -e /root/a`, 1},
		{`ssh etcd-2 'cat > /root/b' < /root/a && ssh etcd-2 grep a b`, 0},
		{`ssh etcd-2 pgrep -x etcd`, 0},
		{`ssh etcd-2 'systemctl disable --now etcd; pgrep -x etcd'`, 1},
		{`lab disk etcd-2 mount; ssh etcd-2 mv /var/lib/etcd /var/lib/old 2>&1 | grep busy`, 0},
		{`lab power etcd-2 etcd-3 off; ssh -o ConnectTimeout=2 etcd-2 true`, 255},
		{`lab power etcd-2 etcd-3 on; ssh etcd-3 'until pgrep -x etcd; do sleep 0.1; done'`, 0},
		{`ssh etcd-2 pgrep -x etcd`, 1},
		{`ssh etcd-3 'test -w /usr/bin -o -w /opt/etcd-v0-linux-amd64'`, 1},
	})
}
