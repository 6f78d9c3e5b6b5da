package event

// PromptEvent reports that the shell is waiting for input.
type PromptEvent struct {
	Session int    `json:"session"`        // the terminal
	Text    string `json:"text,omitempty"` // the prompt
	Cwd     string `json:"cwd,omitempty"`  // the working directory
}

// EchoEvent is a line to display as if it had been typed.
type EchoEvent struct {
	Session int    `json:"session"`        // the terminal
	Text    string `json:"text,omitempty"` // the line
}

// TypingEvent reports whether typed input is displayed.
type TypingEvent struct {
	Session int `json:"session"` // the terminal
	// Input is hidden for a password, for example.
	Mode string `json:"what,omitempty" enum:"hidden shown"`
}

// CommandEvent reports that a command has started.
type CommandEvent struct {
	Session  int    `json:"session"`         // the terminal
	N        int    `json:"n,omitempty"`     // its number in that terminal
	Text     string `json:"text,omitempty"`  // the command as it was typed
	Expanded string `json:"value,omitempty"` // its text with aliases and `!!` expanded, if that differs
}

// ReadEvent reports that the running command is waiting for a line of input. Labs up to release 77b16443 do not emit it.
type ReadEvent struct {
	Session int `json:"session"` // the terminal
}

// StdinEvent reports that the running command has read a typed line. Hidden input has no event.
type StdinEvent struct {
	Session int    `json:"session"`        // the terminal
	Text    string `json:"text,omitempty"` // the line
}

// OutputEvent reports that a command has written to the terminal.
type OutputEvent struct {
	Session int `json:"session"`     // the terminal
	Command int `json:"n,omitempty"` // the command's number
	// The stream.
	Stream string `json:"stream,omitempty" enum:"out err"`
	Text   string `json:"text,omitempty"` // what it wrote
}

// ExitEvent reports that a command has exited.
type ExitEvent struct {
	Session int `json:"session"`        // the terminal
	Command int `json:"n,omitempty"`    // the command's number
	Code    int `json:"code,omitempty"` // its exit status
	// Set if it left the outermost shell, which then starts again.
	Kind string `json:"what,omitempty" enum:"logout"`
}

// StrictEvent reports what the exit status of a line hides, in a terminal that runs a script as a test.
type StrictEvent struct {
	Session int `json:"session"` // the terminal
	// What happened. `on` confirms the `strict` input. With `failed`, a part of the command exited with [Code], and the script
	// does not handle that. With `misused`, it had a usage error. With `lost`, a write to a file that the command opened exceeded
	// a limit. `trap` follows each command while an EXIT trap is set. A background `job`, or a fault that is `armed`, is pending
	// until `done`.
	Kind    string `json:"what" enum:"on failed misused lost trap job armed done"`
	Command int    `json:"n,omitempty"`    // the command's number
	Pending uint64 `json:"id,omitempty"`   // pairs `job` and `armed` with their `done`
	Code    int    `json:"code,omitempty"` // for `failed`, the exit status
	Subject string `json:"text,omitempty"` // the part of the command, or the file for `lost`
}

// MarkEvent reports that a command ran `lab mark`. An exercise that is made from this run starts here.
type MarkEvent struct {
	Session int `json:"session,omitempty"` // the terminal
	Command int `json:"n,omitempty"`       // the command's number
}

// ClearEvent reports that the screen was cleared.
type ClearEvent struct {
	Session int `json:"session"` // the terminal
}

// CompletionEvent is the response to a `complete` input. Its offsets count UTF-8 bytes.
type CompletionEvent struct {
	Session    int      `json:"session"`              // the terminal
	Text       string   `json:"text,omitempty"`       // the line
	Start      int      `json:"start,omitempty"`      // where the part to replace starts
	Cursor     int      `json:"cursor,omitempty"`     // where it ends
	Candidates []string `json:"candidates,omitempty"` // the possible replacements
}

// EditEvent reports that a command is waiting for the page's editor, or that editing has ended. It repeats after each save.
type EditEvent struct {
	Session     int    `json:"session"`         // the terminal
	Editor      string `json:"what,omitempty"`  // the editor's name, such as `vi` or `nano`; omitted once editing has ended
	Path        string `json:"path,omitempty"`  // the open file
	Text        string `json:"text,omitempty"`  // its text
	Error       string `json:"error,omitempty"` // why the last save failed
	ChangedPath string `json:"key,omitempty"`   // at the end, the file, if it was changed
	ChangedText string `json:"value,omitempty"` // its new text
}
