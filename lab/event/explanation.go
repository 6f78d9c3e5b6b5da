package event

// WhyEvent is one sentence of an explanation.
type WhyEvent struct {
	Explanation uint64 `json:"id"` // the explanation's number, from 1
	N           int    `json:"n"`  // the sentence's number, from 1
	Of          int    `json:"of"` // the number of sentences
	// The trigger: a `command` failed, read stale data or found no key, the learner `asked` with `lab why`, an `election` was won,
	// an `outage` began or its causes changed, or a `workload` request failed or was slow for new reasons.
	Trigger string `json:"verb" enum:"command asked election outage workload"`
	Session int    `json:"session,omitempty"` // for `command` and `asked`, the terminal
	Command uint64 `json:"index,omitempty"`   // the `n` of the explained command; omitted if `lab why` explains the present state
	// The sentence's role.
	Role string `json:"state" enum:"symptom link cause healthy fact"`
	Text string `json:"text"` // the sentence, with code in backticks
	// For a cause, its kind, such as `partition`, `site-power`, `firewall`, `stopped` or `disk-full`. For a symptom, `quorum-lost`
	// if no member can reach a quorum. For an item in the list of the learner's changes, `change`.
	Kind     string `json:"why,omitempty"`
	CausedBy string `json:"value,omitempty"`  // for a cause or a change, the learner's command line that made it, if any
	At       int64  `json:"at,omitempty"`     // the instant of the evidence; for a cause, when it began, or the time of its log line
	Member   string `json:"member,omitempty"` // the member or machine of the evidence
	// Where the evidence is.
	Panel string `json:"what,omitempty" enum:"diagram log chart terminal"`
	// For `log`, the `msg` of the member's log line at or just before [At]. For `chart`, the metric's name in `lab metrics`.
	Locator string `json:"key,omitempty"`
	Lesson  string `json:"path,omitempty"`    // the lesson section that teaches it, as `/lessons/ID/#anchor`
	IsHint  bool   `json:"granted,omitempty"` // the exercise has a hidden fault, so showing the explanation is a hint
}

// ReviewEvent is one sentence of an automatic explanation in an exam. The page shows it only in the replay of a finished exam.
type ReviewEvent WhyEvent

// ChangeEvent reports that the learner has changed something on a machine. Of written files, only those under `/etc` and
// crontabs appear.
type ChangeEvent struct {
	Kind    string `json:"what"`              // one of the values of [Changed]
	Machine string `json:"member,omitempty"`  // where the change is
	Subject string `json:"key,omitempty"`     // what was changed, as [Changed] describes for each kind
	Session int    `json:"session,omitempty"` // the terminal; omitted for a click or a service
	Command int    `json:"n,omitempty"`       // the command's number; omitted for a click or a service
	Line    string `json:"text"`              // the typed line, cut at 1 KiB
}

// EffectEvent reports that a command has made its first change that a later command could see: to a file, its shell, a process,
// a fault, etcd's state or a Kubernetes object. A write with an unknown outcome counts, and a refused one does not. For a
// background job, the event can follow the `exit`.
type EffectEvent struct {
	Session int `json:"session,omitempty"` // the terminal; omitted for a click
	Command int `json:"n,omitempty"`       // the command's number; omitted for a click
}

// HintEvent reports that the learner ran `lab why` in an exercise with a hidden fault, before passing it.
type HintEvent struct {
	Step string `json:"step"` // always `why`
}
