package condition

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func (h *history) expectSeen(t *testing.T, sentences map[string]string) {
	t.Helper()
	for source, want := range sentences {
		c, err := Compile(source, Position{File: "test"})
		if err != nil {
			t.Errorf("%s: %v", source, err)
		} else if got := c.Seen(&h.model); got != want {
			t.Errorf("%s\n got: %s\nwant: %s", source, got, want)
		}
	}
}

func TestSeenDescribesOnlyTheDecidingClause(t *testing.T) {
	h := newHistory(3)
	h.put(1, "name", "John", 2)
	h.down("m1", "killed")
	h.emit(event.Event{Type: event.File, What: "saved", Path: "/opt/a.db", Rev: 2, Keys: 1, Hash: "abc", Bytes: 100})
	h.expectSeen(t, map[string]string{
		`not up(first.leader)`:                                 "m1 is down (killed)",
		`m2.up and leader and leader != first.leader`:          "no member leads a quorum",
		`m2.up and m3.up`:                                      "m2 and m3 are up",
		`quorum_lost or lost`:                                  "a quorum is connected; no acknowledged write is lost",
		`quorum_lost or m2.up or lost`:                         "m2 is up",
		`not (m2.up and partitioned) and lost`:                 "no acknowledged write is lost",
		`(lost or exits(60) or unmet("try")) and m1.up`:        "try",
		`m2.up or unmet("try")`:                                "m2 is up",
		`exits(60)`:                                            "no command has exited with status 60",
		`saved("x.db") and saved("x.db").rev > 100`:            "x.db is not a saved snapshot, or was changed afterwards",
		`saved("/opt/a.db").rev > 100 if snapshots else False`: "/opt/a.db is a snapshot of revision 2",
		`0 < len(learners)`:                                    "there is no learner",
		`all([m.up and m.starts for m in members])`:            "m1 is down (killed); m2 and m3 have not been started or restarted",
		`all([m.up for m in members])`:                         "m1 is down (killed)",
		`any([m.promoted for m in members if m.up])`:           "m2 and m3 have not been promoted",
		`count([not m.up for m in members]) == 2`:              "m1 is down (killed); m2 and m3 are up",
		`[len(g) for g in groups()] == [3, 3]`:                 "all running members (m2, m3) can reach each other",
		`m2 in groups()[-1] and m1 in groups()[0]`:             "all running members (m2, m3) can reach each other",
		`committed("name") == str(len(keys("")))`:              `"name" is "John"`,
		`all([cut(a, b) for a in [m1] for b in [m2]])`:         "m1 can send to m2",
	})
}

func TestSeenDescribesTheLatestRequest(t *testing.T) {
	h := newHistory(3)
	h.ask(1, event.Event{Method: "Put", Key: "k", Value: "v", Member: "m3"}, event.Event{OK: true})
	h.expectSeen(t, map[string]string{
		`all([succeeded("put", "k", m) for m in members])`: `m1 and m2 have received no write to "k"; the latest one went to m3`,
		`failed("put", "k")`: `the write to "k" was acknowledged`,
		`any([r.done and r.compares for r in asked("put", "k")])`: `the write to "k" was not guarded by a comparison`,
	})
	h.model.Since(h.now)
	h.expectSeen(t, map[string]string{
		`succeeded("put", "k")`: `the cluster has received no write to "k" since this step began (the one at 0:03 came too early)`,
	})
}

func TestEveryWordHasASentence(t *testing.T) {
	h := newHistory(3)
	h.ask(1, event.Event{Method: "Put", Key: "k", Member: "m1"}, event.Event{OK: true})
	h.emit(event.Event{Type: event.Watch, What: "created", Member: "m1", Key: "k", Rev: 1})
	h.emit(event.Event{Type: event.Watch, What: "event", Member: "m1", Key: "k", Rev: 2})
	h.emit(event.Event{Type: event.File, What: "saved", Path: "/k", Rev: 2})
	h.emit(event.Event{Type: event.Snapshot, What: "restored", Member: "m1", Rev: 2})
	h.object("pods", "k", event.Event{})
	example := strings.NewReplacer(
		"object(kind, name)", `object("pods", "k")`, "(kind,", `("put",`, "(verb,", `("kill",`, "(method,", `("Put",`,
		"(machine, name)", `("k", "etcd")`, "(a, b)", "(m1, m2)", " m)", " m1)", "(m)", "(m1)", "key,", `"k",`,
		"(key)", `("k")`, "(prefix)", `("k")`, "(name)", `("k")`, "(machine)", `("k")`, "(message)", `("a message")`,
		"(path)", `("/k")`, "(code)", "(1)", "(earlier, later)", "(m1.wiped_at, fallen_at)", "(list)", "([m1.up])",
		"(site)", `("k")`, "(site, site)", `("k", "k")`, "(site,", `("k",`,
		"request.", `asked("put", "k")[0].`, "watch.", `watches_on("k")[0].`, "process.", `process("k", "etcd").`,
	)
	code := regexp.MustCompile(`\w\(|_|%|\{|\||\b(True|False|None)\b`)
	for _, word := range Vocabulary() {
		source := example.Replace(word.Name)
		if attribute, ok := strings.CutPrefix(source, "m."); ok {
			source = "m1." + attribute
		}
		if source == "m1.name" || source == "first" || fieldsOf(source) != nil && source != "leader" {
			continue // only their fields are described
		}
		c, err := Compile(source+" if watches.created else False", Position{}) // a new cluster has no requests
		if err != nil {
			t.Fatal(err)
		}
		if seen := c.Seen(&h.model); seen == "" || code.MatchString(seen) {
			t.Errorf("%s is described as %q", source, seen)
		}
	}
}

func TestBoots(t *testing.T) {
	h := newHistory(1)
	boot := func() {
		h.now += 10_000_000
		h.emit(event.Event{Type: event.Machine, Member: "a", State: "on"})
	}
	start := func(name string, after int64) {
		h.now += after
		h.emit(event.Event{Type: event.Process, Member: "a", What: name, State: "up"})
	}
	start("etcd", 1)
	h.all(t, `not rebooted("a") and not process("a", "etcd").at_boot`)
	boot()
	start("etcd", 100_000)
	start("haproxy", 4_000_000)
	h.emit(event.Event{Type: event.Change, Member: "a", What: string(event.ChangedStart), Key: "kubelet"})
	start("kubelet", 1)
	h.all(t, `rebooted("a") and process("a", "etcd").at_boot and not process("a", "kubelet").at_boot`,
		`process("a", "haproxy").at_boot`)
	h.model.Since(h.now)
	for code, atBoot := range []string{"", "not "} { // a restart, and then a crash
		h.emit(event.Event{Type: event.Process, Member: "a", What: "etcd", State: "down", Code: code})
		start("etcd", 1)
		h.all(t, `not rebooted("a")`, atBoot+`process("a", "etcd").at_boot`)
	}
}

func TestSeenExplainsHowCutLinksAreCounted(t *testing.T) {
	h := newHistory(3)
	h.cut("m1", "m2")
	h.expectSeen(t, map[string]string{`not cut_links`: "links that are cut: 2, counting each direction"})
}

func TestARebootIsNoPowerOff(t *testing.T) {
	h := newHistory(1)
	h.emit(event.Event{Type: event.Machine, Member: "a", State: "off", Why: "reboot"})
	h.emit(event.Event{Type: event.Machine, Member: "b", State: "off"})
	h.all(t, `machine("a").power_offs == 0`, `machine("b").power_offs == 1`)
}

func TestACopyIsVerifiedOnceItReplacesAVerifiedFile(t *testing.T) {
	h := newHistory(1)
	for _, file := range [][2]string{{"saved", "a.db"}, {"verified", "a.db"}, {"copied", "b.db"}} {
		h.emit(event.Event{Type: event.File, What: file[0], Path: file[1], Hash: "abc"})
	}
	h.all(t, `saved("b.db") and not verified("b.db")`)
	h.emit(event.Event{Type: event.File, What: "removed", Path: "a.db"})
	h.all(t, `verified("b.db")`)
}
