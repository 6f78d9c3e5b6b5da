package grader

import (
	"errors"
	"slices"
)

// The steps of every incident, in this order.
const (
	DiagnosisStep = "diagnosis"
	RepairStep    = "repair"
)

// The symptoms that the workload detects. The name of an alert is also a symptom.
const (
	APIErrors = "api-errors"
	APISlow   = "api-slow"
)

// Incident turns an exercise into an incident: its cause is hidden, a workload runs, and a debrief follows.
type Incident struct {
	// Causes are applied in this order, after Spec.Start and the distractions.
	Causes []Cause `json:"causes"`
	// Choices are all causes that the learner can name.
	Choices []Choice `json:"choices"`
	// The learner is paged once Symptom has appeared and the check script Confirm, if any, succeeds.
	Symptom string `json:"symptom"`
	Confirm string `json:"confirm,omitempty"`
	// Prelude runs at the top of every setup script.
	Prelude string `json:"prelude"`
	// Distractions are candidates. The seed picks DistractionCount of them, and one of Hosts for each.
	Distractions     []Distraction `json:"distractions"`
	DistractionCount int           `json:"distractionCount"`
	Hosts            []string      `json:"hosts"`
	// MayLose allows the repair to lose acknowledged writes of the workload.
	MayLose bool `json:"mayLose,omitempty"`
	// SelfHealing is set if the cluster recovers without the learner. In a sealed exam, which ends without any action,
	// the repair then counts only together with the correct diagnosis.
	SelfHealing bool `json:"selfHealing,omitempty"`
	// Reboot lists the machines that are rebooted, one at a time, before the repair passes.
	Reboot []string `json:"reboot,omitempty"`
}

// Cause is one fault of an incident.
type Cause struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	Fault   string `json:"fault"`
}

// Choice is an entry in the list of causes.
type Choice struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	Category string `json:"category"`
}

// Distraction is a harmless change that looks suspicious. Both fields may use $host.
type Distraction struct {
	Summary string `json:"summary"`
	Script  string `json:"script"`
}

// CauseIDs returns the correct diagnosis.
func (i *Incident) CauseIDs() (ids []string) {
	for _, c := range i.Causes {
		ids = append(ids, c.ID)
	}
	return ids
}

// Title returns the title of a cause, or "" if it is not among the choices.
func (i *Incident) Title(id string) string {
	if at := slices.IndexFunc(i.Choices, func(c Choice) bool { return c.ID == id }); at >= 0 {
		return i.Choices[at].Title
	}
	return ""
}

func (s *Spec) checkIncident() error {
	switch i := s.Incident; {
	case i == nil:
	case len(s.Steps) != 2 || s.Steps[0].ID != DiagnosisStep || s.Steps[1].ID != RepairStep:
		return errors.New("incident: expected the steps diagnosis and repair")
	case len(i.Causes) == 0 || len(i.Hosts) == 0 || i.DistractionCount < 0:
		return errors.New("incident: expected causes, hosts and a distractionCount of at least 0")
	}
	return nil
}

// incidentRules are the same for every cause, because the exceptions would reveal it.
var incidentRules = []string{
	"etcd must have at least three voting members, all healthy and in one cluster, and no alarms.",
	"The workload's requests must succeed, and the cause must be gone.",
	"Kubernetes objects and acknowledged writes must be kept, unless no repair can keep them.",
	"Authentication and TLS checks must remain enabled.",
}

// Finding is one line of an incident's debrief.
type Finding struct {
	Kind     string `json:"kind"`
	AtMicros int64  `json:"atMicros"`
	Text     string `json:"text"`
}
