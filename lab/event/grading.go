package event

// ExerciseEvent reports that an exercise has started.
type ExerciseEvent struct {
	Exercise string `json:"what,omitempty"`  // its ID
	Title    string `json:"title,omitempty"` // its title
	Steps    []Step `json:"steps,omitempty"` // its checklist
	Rules    string `json:"text,omitempty"`  // its default rules, one per line, with code in backticks
	// Set if it has `hide_setup`, so the learner must not see what happened before the first prompt.
	Setup string `json:"state,omitempty" enum:"hidden"`
}

// Step is one line of an exercise's checklist.
type Step struct {
	ID     string   `json:"id"`               // identifies the step in later events
	Title  string   `json:"title"`            // its title
	Points int      `json:"points,omitempty"` // what it is worth
	Hints  []string `json:"hints,omitempty"`  // its hints
}

// StepEvent reports the state of a step.
type StepEvent struct {
	Step string `json:"step,omitempty"` // its ID
	// Its state.
	State         string `json:"state,omitempty" enum:"active passed failed holding" ts:"StepState"`
	Expected      string `json:"expected,omitempty"`      // what it requires
	Seen          string `json:"seen,omitempty"`          // what the grader found
	At            int64  `json:"at,omitempty"`            // when it was decided
	Points        int    `json:"points,omitempty"`        // its partial credit
	Untouched     bool   `json:"ok,omitempty"`            // the learner has made no progress on it, so its first hint applies
	UnavailableMs int64  `json:"unavailableMs,omitempty"` // how long the cluster has been unavailable so far
}

// ViolationEvent reports that a rule was broken. A sealed task reports its violations at the end.
type ViolationEvent struct {
	Text     string `json:"text,omitempty"`     // the message for the learner
	Step     string `json:"step,omitempty"`     // the ID of the step that it concerns
	Expected string `json:"expected,omitempty"` // what the rule requires
	Seen     string `json:"seen,omitempty"`     // what the grader found
	Penalty  int    `json:"points,omitempty"`   // the points that it costs
	At       int64  `json:"at,omitempty"`       // in a sealed task, when it happened
}

// FeedbackEvent reports that what keeps the attempt from progressing has changed. Exams, incidents and programming exercises
// have none.
type FeedbackEvent struct {
	// The obstacle, if there is one.
	Obstacle string `json:"what,omitempty" enum:"rule step"`
	Step     string `json:"step,omitempty"` // the ID of the step that it concerns
	Text     string `json:"text,omitempty"` // the message, which describes only the present
}

// CheckEvent reports that the final check starts or stops waiting, or responds to a `check` input.
type CheckEvent struct {
	// Which check it is.
	Kind string `json:"what" enum:"final requested"`
	// A requested check that is `waiting` has started a reboot or restart, and one that is `auditing` has started the audit's
	// writes. The verdict or a second check follows.
	State       string `json:"state,omitempty" enum:"waiting auditing"`
	OK          bool   `json:"ok,omitempty"`   // every requirement is met
	Unmet       string `json:"text,omitempty"` // the unmet requirements, one per line
	Explanation string `json:"why,omitempty"`  // what is wrong with the cluster
}

// VerdictEvent is the result of the exercise.
type VerdictEvent struct {
	Passed        bool  `json:"passed,omitempty"`        // the attempt passed
	Points        int   `json:"points,omitempty"`        // the points that it earned
	Of            int   `json:"of,omitempty"`            // the maximum points
	Seconds       int64 `json:"seconds,omitempty"`       // how long it took
	Commands      int   `json:"commands,omitempty"`      // the number of commands
	UnavailableMs int64 `json:"unavailableMs,omitempty"` // how long the cluster was unavailable
	Revealed      bool  `json:"revealed,omitempty"`      // the learner viewed the solution
}

// ScriptEvent reports a failure in an exercise's own scripts, or the result of a check. Only a traced exercise has these.
type ScriptEvent struct {
	// The script. `allow` stands for a violation of the rule about data, and `broken` for damage that the audit has found.
	Source string `json:"what" enum:"start fault distraction files check allow broken"`
	// How the command failed. `stopped` means that a check was stopped during it.
	Failure  string   `json:"state,omitempty" enum:"failed misused stopped"`
	Script   string   `json:"body,omitempty"`    // the script's text
	Line     int      `json:"n,omitempty"`       // the command's line in it
	Command  string   `json:"value,omitempty"`   // the command
	Code     int      `json:"code,omitempty"`    // its exit status
	Output   string   `json:"text,omitempty"`    // its output
	Subject  string   `json:"key,omitempty"`     // for `allow`, the key or object; for `broken`, the kind of damage
	OK       bool     `json:"ok,omitempty"`      // a check passed; for `allow`, the key or object was only changed
	Machines []string `json:"members,omitempty"` // for `broken`, the damaged machines
}

// ErrorEvent reports that an input was rejected. The simulation continues.
type ErrorEvent struct {
	Text string `json:"text,omitempty"` // the error message
}

// CrashEvent reports that the module trapped, exited or ran out of memory. It comes from the WebAssembly host, and is excluded
// from the run's event hash.
type CrashEvent struct {
	Stack string `json:"text"` // the Go stack
}
