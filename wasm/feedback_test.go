//go:build !wasip1

package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
)

func builtInExercises(t *testing.T) []*exercises.Exercise {
	all, err := exercises.Load(exercises.Folder{FS: os.DirFS("../exercises"), Name: "exercises"})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func exerciseNamed(all []*exercises.Exercise, id string) *exercises.Exercise {
	return all[slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == id })].ForSeed(1)
}

func wrongAttempt(all []*exercises.Exercise, attempt string) (*exercises.Exercise, string) {
	id, name, _ := strings.Cut(attempt, "/")
	e := exerciseNamed(all, id)
	return e, e.Wrong[slices.IndexFunc(e.Wrong, func(s exercises.Script) bool { return s.Name == name })].Text
}

func verdictOf(t *testing.T, executor engine.Executor, e *exercises.Exercise, script string) *grader.Verdict {
	outcome, err := executor.Play(t.Context(), &engine.Attempt{
		Exercise: engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		Seed:     1, Script: script, Grace: engine.Grace(&e.Spec),
	})
	if err != nil {
		t.Fatal(err)
	}
	return &outcome.Verdict.Verdict
}

// stoppedStep plays a script and returns the first step that it does not pass.
func stoppedStep(t *testing.T, executor engine.Executor, e *exercises.Exercise, script string) grader.StepReport {
	verdict := verdictOf(t, executor, e, script)
	stop := e.Spec.StepIndex(verdict.StopsAt())
	if stop < 0 {
		t.Fatalf("%s: the attempt passes", e.ID)
	}
	return verdict.Steps[stop]
}

func TestFeedbackNamesTheUnmetClause(t *testing.T) {
	all, executor := builtInExercises(t), native(t)
	for _, test := range []struct {
		attempt, want string
		suggests      bool
	}{
		{"kill-the-leader/write-first", `no write to "name" since this step began (the one at 0:0`, true},
		{"kill-the-leader/hand-over", "the two followers did not take over", false},
		{"kill-the-leader/kill-all", "the leader must go down while both followers run", false},
		{"kill-the-leader/follower-first", "did not take over within 10 seconds. Run `lab start all`", true},
		{"snapshot-restore/three-separate-clusters", "m1 was restored as a cluster of 1, not 3", false},
		{"snapshot-restore/only-data-dir", "m1 was restored as a cluster of 1, not 3. Wipe it", false},
		{"snapshot-restore/no-data-dir", "a directory that no member uses. Restore m1 with `--data-dir m1.etcd`", false},
		{"split-six/wrote-after-healing", "Now the two groups of three are gone. Partition the network again", false},
		{"kill-the-leader/kill-a-follower", "you took down a follower, not the leader. Run `lab start all`", false},
		{"kill-the-leader/pause-a-follower", "`lab resume all` after a pause", false},
		{"split-six/three-groups-of-two", "the members form 3 groups, and the largest has 2 members", false},
		{"split-six/left-at-two-and-four", "the largest has 4 members. Run `lab partition` again", false},
		{"stale-read/default-read-wrong-port", "through m3 went to the peer port", false},
		{"pre-vote/too-short", " of the required 9.9 s. Now ", false},
		{"tls-rotation/let-it-expire", "midnight yet (when a broken rule ended the attempt)", false},
		{"backup-cronjob/no-host-network", "Without hostNetwork", false},
		{"cka-certificate/only-admin", ".conf has no valid certificate for system:kube-", false},
	} {
		e, script := wrongAttempt(all, test.attempt)
		step := stoppedStep(t, executor, e, script)
		if !strings.Contains(step.Seen, test.want) || strings.Contains(step.Seen, "; ") || (step.Try != "") != test.suggests {
			t.Errorf("%s: the feedback is %q with the suggestion %q, want only %q", test.attempt, step.Seen, step.Try, test.want)
		}
	}
}

func TestFeedbackDoesNotBlameWhatTheTaskRequires(t *testing.T) {
	all, executor := builtInExercises(t), native(t)
	for attempt, want := range map[string]string{
		"kubeadm-external/stacked":                 "a `--config` that sets `etcd.external`",
		"stacked-to-external/api-server-unchanged": "still has the endpoint `127.0.0.1:2379` of a former member",
	} {
		e, script := wrongAttempt(all, attempt)
		if got := verdictOf(t, executor, e, script).Explanation; !strings.Contains(got, want) {
			t.Errorf("%s: the explanation is %q, want %q", attempt, got, want)
		}
	}
}

func TestFeedbackShortensALongRepair(t *testing.T) {
	e, executor := exerciseNamed(builtInExercises(t), "peer-port-closed"), native(t)
	got := verdictOf(t, executor, e, "lab disk m1 slow 1ms # "+strings.Repeat("é", 100)).Explanation
	if !strings.Contains(got, "not met after you ran `lab disk m1 slow 1ms # é") || !strings.HasSuffix(got, "é…`.") {
		t.Errorf("the explanation is %q", got)
	}
}

func TestFeedbackLeavesOutTheRepairOfAnotherStep(t *testing.T) {
	e, executor := exerciseNamed(builtInExercises(t), "full-disk-wrong-clock"), native(t)
	const script = `ssh etcd-2 'rm /var/log/agent/debug.log; systemctl restart --no-block etcd'
sleep 20
ssh etcd-3 systemctl restart --no-block etcd`
	got := verdictOf(t, executor, e, script).Explanation
	if !strings.Contains(got, "not met after you ran `ssh etcd-3") || strings.Contains(got, "ssh etcd-2") {
		t.Errorf("the explanation is %q", got)
	}
}

// A rule must not accept a repair that the default rules reject only after all other work is done.
func TestARecreatedKeyKeepsItsRuleBroken(t *testing.T) {
	e, executor := exerciseNamed(builtInExercises(t), "browse-registry"), native(t)
	const save = `key=/registry/services/specs/shop/orders; value=$(etcdctl get $key --print-value-only)`
	for damage, want := range map[string]string{"etcdctl put $key x": "", "etcdctl del $key": "pods"} {
		script := strings.Join([]string{save, damage, "sleep 2", `etcdctl put $key "$value"`, e.Solution}, "\n")
		if got := verdictOf(t, executor, e, script).StopsAt(); got != want {
			t.Errorf("after `%s` and its repair, the attempt stops at %q, want %q", damage, got, want)
		}
	}
}

func TestARestoreSaysToStopMembersThatStartedEmpty(t *testing.T) {
	e, executor := exerciseNamed(builtInExercises(t), "snapshot-restore"), native(t)
	const early = `ETCDCTL_ENDPOINTS=m1:2379 etcdctl snapshot save backup.db; etcdutl snapshot status backup.db
		lab stop all; lab wipe all; lab start all; sleep 3
		`
	if step := stoppedStep(t, executor, e, early); !strings.Contains(step.Seen, "Run `lab stop all` and `lab wipe all`") {
		t.Errorf("the feedback is %q", step.Seen)
	}
	for mistake, advice := range map[string]string{
		"lab stop all; sleep 3":            "not from the snapshot. Run `lab wipe all`",
		"rm backup.db; lab wait 10s; true": "backup.db is missing",
	} {
		if step := stoppedStep(t, executor, e, early+mistake); !strings.Contains(step.Seen, advice) {
			t.Errorf("after %s, the feedback is %q", mistake, step.Seen)
		}
	}
	_, restore, _ := strings.Cut(e.Solution, "lab wipe all\n")
	if verdict := verdictOf(t, executor, e, early+"lab stop all; lab wipe all\n"+restore); !verdict.Passed {
		t.Errorf("following the advice stops at %q", verdict.StopsAt())
	}
}

func TestARestoreThatWasWipedIsNotCalledUnused(t *testing.T) {
	e, script := wrongAttempt(builtInExercises(t), "snapshot-restore/only-data-dir")
	if step := stoppedStep(t, native(t), e, script+"lab wipe m1"); strings.Contains(step.Seen, "no member uses") {
		t.Errorf("the feedback is %q", step.Seen)
	}
}

func TestFeedbackChoosesCausesByTheFailedGoal(t *testing.T) {
	all, executor := builtInExercises(t), native(t)
	const restoreWithHTTP = `for i in 1 2 3; do ssh controlplane-$i mv /etc/kubernetes/manifests/etcd.yaml /root/; done; sleep 25
		C=controlplane-1=http://10.0.0.11:2380,controlplane-2=http://10.0.0.12:2380,controlplane-3=http://10.0.0.13:2380
		for i in 1 2 3; do ssh controlplane-$i "rm -r /var/lib/etcd; etcdutl snapshot restore /opt/backup/etcd.db \
		  --data-dir /var/lib/etcd --name controlplane-$i --initial-cluster $C \
		  --initial-advertise-peer-urls http://10.0.0.1$i:2380; mv /root/etcd.yaml /etc/kubernetes/manifests/"; done`
	for _, test := range []struct{ id, script, want, unwanted string }{
		{"kill-the-leader", "lab kill leader; lab until leader; etcdctl put Name Jane", "created the key `Name`", "lab kill"},
		{"kill-the-leader", "lab kill leader; lab until leader; lab stop leader", "`lab stop leader`", "created"},
		{"kill-the-leader", "lab kill leader; lab until leader; etcdctl put nmae Jane; etcdctl put name jane", "", "nmae"},
		{"restore-three-nodes", restoreWithHTTP, "requires TLS, but its peer URL", "deleted"},
	} {
		got := verdictOf(t, executor, exerciseNamed(all, test.id), test.script).Explanation
		if !strings.Contains(got, test.want) || strings.Contains(got, test.unwanted) {
			t.Errorf("%s\nthe explanation is %q, want %q without %q", test.script, got, test.want, test.unwanted)
		}
	}
}
