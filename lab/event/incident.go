package event

// WorkloadEvent reports that a request of an incident's workload has completed.
type WorkloadEvent struct {
	N     int    `json:"n"`               // its number
	OK    bool   `json:"ok,omitempty"`    // it succeeded
	Error string `json:"error,omitempty"` // the error message
	// Set if it got no response.
	Cause         string `json:"why,omitempty" enum:"timeout"`
	LatencyMicros int64  `json:"latencyMicros,omitempty"` // how long it took
	LostWrites    int64  `json:"keys,omitempty"`          // the number of acknowledged writes that are missing
}

// IncidentEvent reports that an incident has reached a new stage. Other exercises use only `reboot`, `restart` and `restarted`.
type IncidentEvent struct {
	// The stage. A `reboot` tests the repair, and `touched` means that the learner then changed that machine. With `restarted`,
	// the old process has exited.
	Stage string `json:"what" enum:"distraction fault paged resolve escalate reboot reboot-failed restart restarted touched ended"`
	// The cause of a `fault`, the symptom for `paged`, or the machine of a reboot or restart.
	Subject string `json:"key,omitempty"`
	// The description of a distraction, fault or page, the causes that `resolve` or `escalate` named, or the restarted service.
	Detail string `json:"text,omitempty"`
}

// FindingEvent is one line of an incident's debrief.
type FindingEvent struct {
	// The kind of finding. `setup` stands for a setup script that failed.
	Kind   string `json:"what" enum:"cause distraction evidence paged outage recovery failed lost diagnosis unrepaired setup refused unsafe"`
	At     int64  `json:"at"`           // the instant that it describes
	Text   string `json:"text"`         // the line
	Amount int    `json:"n,omitempty"`  // a count, milliseconds for an outage or a recovery, or the cost of an unsafe action
	OK     bool   `json:"ok,omitempty"` // the finding is in the learner's favor
	// For `evidence`, where it is.
	Panel   string `json:"state,omitempty" enum:"log chart diagram"`
	Member  string `json:"member,omitempty"` // for `evidence`, its member or machine
	Locator string `json:"key,omitempty"`    // for `evidence`, like `key` of a `why` event
}
