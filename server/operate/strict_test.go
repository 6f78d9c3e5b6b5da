package operate

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/internal/test/simtest/native"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// cluster runs scripts as tests, one after another, in one simulation.
type cluster struct {
	player *engine.Player
	test   *StrictTest
}

func withCluster(t *testing.T, world recording.World, run func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{test: NewStrictTest("")}
		options := engine.PlayOptions{World: world, Patience: 20 * time.Second}
		options.Host.OnEvent = func(line []byte) {
			if e, err := event.Decode(line); err == nil && e.Session == 1 {
				c.test.See(&e)
			}
		}
		var err error
		c.player, err = engine.StartPlayerIn("", func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
			return native.Start(t, o.World, o.Seed, see)
		}, options)
		if err != nil {
			t.Fatal(err)
		}
		defer c.player.Close()
		run(t, c)
	})
}

// expect runs a script, whose error must begin with want. An empty want means that it passes.
func (c *cluster) expect(t *testing.T, script, want string) {
	t.Helper()
	c.test = NewStrictTest("f")
	if err := c.player.Strict(); err != nil {
		t.Fatal(err)
	}
	if err := c.test.Run(strings.NewReader(script), c.player.Line); err != nil && !errors.As(err, new(*engine.Stuck)) {
		t.Fatal(err)
	}
	err := c.test.Result("in time")
	if (err == nil) != (want == "") || err != nil && !strings.HasPrefix(err.Error(), "f: "+want) {
		t.Errorf("%.80q:\n got %v\nwant %s", script, err, want)
	}
	c.test = NewStrictTest("")
	if err := errors.Join(c.player.Interrupt(), c.player.Wait(time.Second/10, func() bool { return false })); err != nil {
		t.Fatal(err)
	}
}

func TestFailuresCannotHide(t *testing.T) {
	const typo = "`lab kil m1` exited with status 2"
	withCluster(t, recording.World{Members: 1}, func(t *testing.T, c *cluster) {
		for _, row := range [][2]string{
			{"# comment\n\nlab kil m1", "line 3: " + typo},
			{"lab kil m1; true", "line 1: " + typo},
			{"lab kil m1 && true; true", "line 1: " + typo},
			{"lab kil m1 | cat", "line 1: " + typo},
			{"echo $(lab kil m1)", "line 1: " + typo},
			{"echo $(< none)", "line 1: `< none` exited with status 1"},
			{"export x=$(lab kil m1)", "line 1: " + typo},
			{"cat <(lab kil m1)", "line 1: " + typo},
			{"(lab kil m1; true)", "line 1: " + typo},
			{"for i in 1 2; do\n  lab kil m1\n  true\ndone", "line 2: " + typo},
			{"f() { lab kil m1; true; }\nf", "line 2: " + typo},
			{"sh -c 'lab kil m1; true'", "line 1: " + typo},
			{"eval 'lab kil m1; true'", "line 1: " + typo},
			{"set +e\nlab kil m1; true", "line 2: " + typo},
			{"(sleep 0.1; lab kil m1) &\nwait", "line 1: " + typo},
			{"if lab kil m1; then true; fi", "line 1: " + typo},
			{"! etcdclt get a", "line 1: `! etcdclt get a` exited with status 127"},
			{"! true; true", "line 1: `! true` exited with status 1"},
			{"false || false; true", "line 1: `false` exited with status 1"},
			{"{ true; } >/none/file; true", "line 1: `{ true; } >/none/file` exited with status 1"},
			{"lab $UNSET", "line 1: `lab $UNSET` exited with status 2"},
			{"timeout 0.1 sleep 1; true", "line 1: `timeout 0.1 sleep 1` exited with status 124"},
			{"x=$(yes) &\nwait", "line 1: `x=$(yes)` exited with status 1"},
			{"echo )", "line 1: `echo )` exited with status 2"},
			{"truncate -s 16M full; exec 3>>full\necho a >&3 || true", "line 1: output to `/"},
			{"exit 3", "line 1: `exit 3` exited with status 3"},
			{"trap 'lab kil m1' EXIT\ntrue", "EXIT trap: " + typo},
			{"trap 'lab kil m1' EXIT\nexit 0", "line 2: " + typo},
			{"! etcdctl putt a b", "line 1: `etcdctl putt a b` has an unknown command"},
			{"! etcdctl --endpoint=m1:2379 put a b", "line 1: `etcdctl --endpoint=m1:2379 put a b` has an"},
			{"if etcdctl get; then true; fi", "line 1: `etcdctl get` has an"},
			{"etcdctl member lst", "line 1: `etcdctl member lst` has an"},
			{"! timeout 5 etcdutl snapshot status --hash a", "line 1: `etcdutl snapshot status --hash a` has an"},
			{"lab latency 500", "line 1: `lab latency 500` exited with status 2"},

			{"", "line 1: the script has no commands"},
			{"# lab kill m1\n", "line 1: the script has no commands"},
			{"true\necho 'a\nlab kill m1", "line 2: the script ends inside this command"},
			{"cat <<EOF\nlab kill m1", "line 1: the script ends inside this command"},
			{"lab kill \\", "line 1: the script ends inside this command"},
			{"read x\nlab kill m1", "line 1: `read x` is waiting for input"},
			{"sleep 100", "line 1: `sleep 100` did not finish in time"},
			{"true\n" + strings.Repeat("x", MaxLineBytes), "line 2: the line is longer than 128 KiB"},
			{"true\nsleep 100 &\ntrue", "line 2: the background job `sleep 100` did not finish in time"},
			{"lab drop snapshot m1 workstation", "line 1: `lab drop snapshot m1 workstation` matched no message in time"},

			{"if true; then exit 0; fi\nfalse", ""},
			{"sleep 100 &\ntrap 'kill $!' EXIT", ""},
			{"! etcdctl lease revoke 1; ! etcdutl snapshot status none; etcdctl putt || true; etcdctl member --help", ""},
			{"lab start all; lab resume all; lab latency 0; lab latency 1ms", ""},
			{"! false\nfalse || true\nlab kil m1 || true", ""},
			{"if false; then false; fi; while false; do false; done; until true; do false; done", ""},
			{"f() { false; false; }\n! f\nsh -c 'false; false' || true\nx=$(false) || true", ""},
			{"! echo a | grep b\nyes | head -1", ""},
			{"echo a | rev; expr 1 + 1; echo a b | column -t; uptime", ""}, // utilities that are scripts
			{"sleep 0.1 &\nwait $!\n(sleep 100; false) &\nkill $!\nsleep 100 &\ndisown", ""},
			{"lab delay request workstation m1 10ms\netcdctl put a b\nsleep 0.1", ""},
			{"cat <<EOF\r\ntext\r\nEOF\r\n", ""},
		} {
			c.expect(t, row[0], row[1])
		}
	})
}

func TestARoleFailsUnlessEveryMemberEndsUpAsAsked(t *testing.T) {
	withCluster(t, recording.World{Members: 3}, func(t *testing.T, c *cluster) {
		c.expect(t, "lab kill m1; lab start all; lab pause m1; lab resume all; lab kill m1", "")
		c.expect(t, "lab start m2", "line 1: `lab start m2` exited with status 1")
		c.expect(t, "lab wipe all", "line 1: `lab wipe all` exited with status 1")
		c.expect(t, "lab kill all; lab disk m2 corrupt\nlab start all", "line 2: `lab start all` exited with status 1")
	})
}

func TestFailuresOnAnotherMachine(t *testing.T) {
	withCluster(t, recording.World{Topology: recording.Bare}, func(t *testing.T, c *cluster) {
		c.expect(t, "ssh localhost 'false; true'", "line 1: `false` exited with status 1")
		c.expect(t, "ssh localhost\nexit\nfalse", "line 3: `false` exited with status 1")
		c.expect(t, "trap false EXIT\nssh localhost", "EXIT trap: `false` exited with status 1")
		c.expect(t, "vi a\n:q\nvi a\nlab kill m1", "line 3: the script ends inside this command")
		c.expect(t, "! ssh localhost 'false; false'", "")
	})
}

func TestTyposOfKubectl(t *testing.T) {
	withCluster(t, recording.World{Topology: recording.Kubeadm}, func(t *testing.T, c *cluster) {
		c.expect(t, "! kubectl gett pods", "line 1: `kubectl gett pods` has an")
		c.expect(t, "! kubectl get pods --al", "line 1: `kubectl get pods --al` has an")
		c.expect(t, "! kubectl get pod none", "")
	})
}

func TestALabThatReportsNothingCannotPass(t *testing.T) {
	test := NewStrictTest("f")
	_ = test.Run(strings.NewReader("true"), func(line string) error {
		for _, kind := range []event.Type{event.Command, event.Exit, event.Prompt} {
			test.See(&event.Event{Type: kind, N: 1, Text: line})
		}
		return nil
	})
	if err := test.Result(""); err == nil || !strings.Contains(err.Error(), "does not support --strict") {
		t.Errorf("got %v", err)
	}
}
