package realetcd

import (
	"fmt"
	"strings"
)

// fault is one fault of a generated scenario, as shell commands.
type fault struct {
	subject        string // a second fault on the same subject would undo the first, or be refused
	inject, repair string
	dropsPackets   bool
}

func (f fault) conflicts(other fault) bool { return f.subject == other.subject }

// fault picks a fault. Its victim is the first leader half of the time.
func (g *generator) fault() fault {
	victim := pick(g, "L", "L", "F", pick(g, g.voters[1:]...))
	if g.learner && g.oneIn(3) {
		victim = "N"
	}
	other := "L"
	if victim == "L" {
		other = "F"
	}
	m, pair := "m$"+victim, "m$"+victim+" m$"+other
	side := m
	if len(g.voters) == 5 && victim != "I" && g.oneIn(2) {
		side += ",m$I"
	}
	firewall, disk, latency := "lab firewall "+m+" 2380 ", "lab disk "+m, "lab latency "+pick(g, "", pair+" ")
	choices := []fault{
		{"process " + m, "lab kill " + m, "lab start " + m, false},
		{"process " + m, "lab stop " + m, "lab start " + m, false},
		{"process " + m, "lab pause " + m, "lab resume " + m, false},
		{"process " + m, "lab " + pick(g, "kill ", "stop ") + m + "; lab start " + m, "", false},
		{"links", "lab partition " + side, "lab heal", true},
		{"links", "lab cut " + pair, "lab heal", true},
		{"links", "lab cut " + pair + " --one-way", "lab heal", true},
		{firewall, firewall + "drop", firewall + "accept", true},
		{firewall, firewall + "drop --inbound", firewall + "accept", true},
		{disk, disk + " slow " + pick(g, "100ms", "400ms"), disk + " ok", false},
		{disk, disk + " slow 4s", disk + " ok", false},
		{"latency", latency + pick(g, "50ms", "150ms", "300ms"), latency + "5ms", false},
		{"leadership", "change $L 5 move-leader $(mid $F) >out/move-leader" + inBackground, "", false},
		g.reconfiguration("remove $(mid $"+victim+")", ""),
		g.reconfiguration(fmt.Sprintf("update $(mid $%s) --peer-urls=http://10.0.0.1$%[1]s:2390", victim), ""),
	}
	if !g.learner {
		add := "add m$N --peer-urls=http://10.0.0.1$N:2380" + pick(g, "", " --learner")
		return pick(g, append(choices, g.reconfiguration(add, "start_added"))...)
	}
	if g.oneIn(4) {
		return g.reconfiguration("promote $(mid $N)", "")
	}
	return pick(g, choices...)
}

// reconfiguration is a fault that is also a request, with an outcome.
func (g *generator) reconfiguration(args, repair string) fault {
	verb, _, _ := strings.Cut(args, " ")
	inject := fmt.Sprintf("change $%s 2.5 member %s >out/%s", pick(g, "L", "G"), args, verb)
	return fault{subject: "membership", inject: inject + inBackground, repair: repair}
}
