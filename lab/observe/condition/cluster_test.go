package condition

import (
	"testing"

	"quorumlab/lab/event"
)

func (h *history) object(kind, name string, e event.Event) {
	e.Type, e.What, e.Key = event.Object, kind, name
	h.emit(e)
}

func (h *history) api(member, state string) {
	h.emit(event.Event{Type: event.API, Member: member, State: state})
}

func TestObjects(t *testing.T) {
	h := newHistory(1)
	h.object("nodes", "node01", event.Event{State: "Ready"})
	h.object("pods", "shop/web-b", event.Event{State: "Pending"})
	h.object("pods", "shop/web-a", event.Event{State: "Running", Member: "node01", N: 1, Of: 1, Code: 2})
	h.object("deployments", "shop/web", event.Event{N: 1, Of: 2})
	h.object("leases", "kube-system/kube-scheduler", event.Event{State: "cp2"})
	h.all(t, `object("nodes", "node01").state == "Ready"`,
		`object("pods", "shop/web-a").node == "node01" and object("pods", "shop/web-a").restarts == 2`,
		`object("deployments", "shop/web").ready == 1 and object("deployments", "shop/web").wanted == 2`,
		`[p.name for p in pods("shop/")] == ["shop/web-a", "shop/web-b"]`,
		`not object("pods", "shop/web").there and object("pods", "shop/web").state == "" and not pods("web")`)
	for source, want := range map[string]string{
		`object("nodes", "node01").state == "NotReady"`:              "node01 is Ready",
		`object("deployments", "shop/web").ready == 2`:               "shop/web has 1 of 2 ready",
		`object("leases", "kube-system/kube-scheduler").state == ""`: "cp2 holds the lease kube-system/kube-scheduler",
		`object("pods", "shop/db").there`:                            "shop/db does not exist",
		`not pods("shop/")`:                                          `there are 2 Pods with the prefix "shop/"`,
	} {
		c, err := Compile(source, Position{File: "test"})
		if err != nil {
			t.Fatal(err)
		}
		if holds, seen, err := c.Eval(&h.model); holds || seen != want || err != nil {
			t.Errorf("%s: %v, %q, %v; want %q", source, holds, seen, err, want)
		}
	}
	h.object("pods", "shop/web-a", event.Event{State: "gone"})
	h.all(t, `len(pods("shop/")) == 1`, `not object("pods", "shop/web-a").there`)
}

func TestAPI(t *testing.T) {
	h := newHistory(1)
	h.all(t, "not api")
	h.api("cp1", "up")
	h.api("cp2", "up")
	h.emit(event.Event{Type: event.Ready, Leader: "m1"})
	h.now += 2_000_000
	h.api("cp1", "down")
	h.all(t, "api and api_down == 0")
	h.api("cp2", "down")
	h.now += 1_500_000
	h.api("cp1", "up")
	h.now += 1_000_000
	h.all(t, "api and api_down == 1.5")
}

// The words that an argument may be name nothing that a task would have to mention.
func TestWordsOfTheVocabularyAreNobodysOwn(t *testing.T) {
	for _, verb := range event.Faults {
		c, err := Compile(`fault("`+verb+`") > 0 and object("pods", "shop/web").there`, Position{})
		if err != nil {
			t.Fatal(err)
		}
		if got := c.Texts(); len(got) != 1 || got[0] != "shop/web" {
			t.Errorf("%s: %q", verb, got)
		}
	}
}

func TestFeedbackUsesMachineNames(t *testing.T) {
	var model Model
	model.Observe(&event.Event{Type: event.World, Members: []string{"etcd-1", "etcd-2"}})
	c, err := Compile("m2.healthy or m1.starts > 0", Position{})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := c.Seen(&model), "etcd-2 is down; etcd-1 has not been started or restarted"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
