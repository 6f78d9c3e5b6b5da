package shell

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// maxComplaintBytes is how much of a command's standard error an Exit has.
const maxComplaintBytes = 4 << 10

// Exit describes a simple command of a typed line that has ended.
type Exit struct {
	By        Author
	Host, Dir string
	Args      []string
	Status    int
	// Stderr is the beginning of what it wrote to its standard error.
	Stderr string
	// Empty has the variables that its text refers to, and that have no value.
	Empty []string
	// Environ is [Process.Environ]. It is valid only during the call of Config.Exited.
	Environ func() []string
}

// complaint keeps the beginning of what passes through it. It is safe for concurrent use.
type complaint struct {
	io.Writer
	mu   sync.Mutex
	text []byte
}

func (c *complaint) Write(data []byte) (int, error) {
	c.mu.Lock()
	c.text = append(c.text, data[:min(len(data), maxComplaintBytes-len(c.text))]...)
	c.mu.Unlock()
	return c.Writer.Write(data)
}

func (r *runner) reportsExits() bool {
	return r.shell.config.Exited != nil && r.author.N != 0 && r.utility == ""
}

// stderr returns the standard error for a new process.
func (r *runner) stderr() io.Writer {
	if !r.reportsExits() {
		return r.fds[2].writer()
	}
	r.complaint = &complaint{Writer: r.fds[2].writer()}
	return r.complaint
}

// reportExit calls Config.Exited for the command that has just ended.
func (r *runner) reportExit(args []string) {
	if !r.reportsExits() {
		return
	}
	exit := &Exit{By: r.author, Host: r.host, Dir: r.dir, Args: args, Status: r.status, Environ: r.environ}
	if c := r.complaint; c != nil {
		c.mu.Lock()
		exit.Stderr = string(c.text)
		c.mu.Unlock()
	}
	r.complaint = nil
	if r.status != 0 && strings.Contains(r.source, r.author.Command) { // otherwise another shell has expanded it
		exit.Empty = r.emptyVariables(r.author.Command)
	}
	r.shell.config.Exited(exit)
}

// reference matches a variable without a default, and also the quotes in which nothing is expanded.
var reference = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`'[^']*'|\\.|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)\}`)
})

func (r *runner) emptyVariables(text string) (names []string) {
	if !strings.Contains(text, "$") {
		return nil
	}
	for _, match := range reference().FindAllStringSubmatch(text, -1) {
		name := match[1] + match[2]
		if name != "" && (environment{r}).Get(name).String() == "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
