package shell

import (
	"context"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
)

// runner executes syntax trees: a shell, or one of its subshells. One goroutine
// at a time uses it.
type runner struct {
	shell   *Shell
	session *session  // nil for a script
	notices io.Writer // of a script; may be nil
	log     io.Writer // the stderr that Spawn was given, or nil
	author  Author
	host    string
	boots   int       // of the host, when ssh came to it
	files   *files.FS // of the host
	user    string
	home    string // of the user that a login on the host is
	group   *group
	starter *group          // in a background job, of the shell that $$ names
	ctx     context.Context // of group, or shorter (timeout)

	container  *Container // nil on the host
	front      bool       // it is a terminal's own shell, not a subshell of that
	supervised bool       // started by Spawn on the host, where a script needs execute permission
	variables  *scope
	functions  map[string]function
	name       string // $0
	params     []string
	options    options
	dir        string
	fds        [10]stream
	status     int
	pid        int64
	started    time.Time

	depth     int      // of functions, subshells and sourced files
	nesting   int      // of compound commands
	inside    int      // functions only, for return and local
	calls     []string // their names, the innermost first
	line      int      // of the simple command that runs
	loops     int
	tolerate  int // failures that `set -e` forgives
	handling  handling
	complaint *complaint       // of the latest process, until its exit is reported
	traced    *tracedStatement // nil outside RunTraced
	flow      flow
	source    string
	utility   string // the one whose script runs: errors bear its name

	stack    []string          // of pushd
	pipes    []string          // the statuses of the last pipeline's stages
	aliases  map[string]string // replaced, never changed
	traps    map[string]string // actions by signal; replaced, never changed
	trapping bool              // an action runs
	after    []func()          // what waits for the end of the running command
	held     []func() error    // ends what exec > >( ) began

	jobs     *jobs
	children []*job // started by this very shell, not waited for yet
	lastJob  int64

	expansion *expand.Config
	budget    int // bytes that command substitutions may still give in this expansion
	subst     int // status of the last command substitution, or -1

	substituting bool // a command substitution runs
}

// flow is how a command was left before its end.
type flow struct {
	brk, cont         int
	ret, exit, abort_ bool
}

// function is a shell function with the text it was defined in.
type function struct {
	body   *syntax.Stmt
	source string
	bytes  int64
}

// options are those of `set`.
type options struct {
	errexit, nounset, xtrace, noglob, pipefail, allexport, errtrace bool
	aliases, nullglob, dotglob, nocaseglob, nocasematch             bool // of shopt
}

func (o options) letters() string {
	var letters strings.Builder
	for _, one := range []struct {
		on     bool
		letter byte
	}{{o.allexport, 'a'}, {o.errexit, 'e'}, {o.noglob, 'f'}, {o.nounset, 'u'}, {o.xtrace, 'x'}} {
		if one.on {
			letters.WriteByte(one.letter)
		}
	}
	return letters.String()
}

// stream is an open file descriptor.
type stream struct {
	r        io.Reader
	w        io.Writer
	terminal bool
	file     *OpenFile // nil unless it was redirected to a file
}

func (s stream) write(b []byte) (int, error) {
	if s.w == nil {
		return 0, files.ErrBadFile
	}
	return s.w.Write(b)
}

func (s stream) reader() io.Reader {
	if s.r == nil {
		return unreadable{}
	}
	return s.r
}

func (s stream) writer() io.Writer {
	if s.w == nil {
		return unwritable{}
	}
	return s.w
}

type unreadable struct{}

func (unreadable) Read([]byte) (int, error) { return 0, files.ErrBadFile }

type unwritable struct{}

func (unwritable) Write([]byte) (int, error) { return 0, files.ErrBadFile }

// newRunner makes a login shell on a host; g may come later by enter.
func newRunner(s *Shell, one *session, host string, g *group) *runner {
	at := s.login(host)
	r := &runner{
		shell: s, session: one, host: host, files: at.Files, user: at.User, home: at.Home, dir: at.Home,
		variables: newScope(nil, &ledger{}), functions: map[string]function{},
		name: "sh", pid: s.pids.Add(1), started: s.config.Now(), jobs: &jobs{}, subst: -1,
	}
	if entry, err := r.files.Stat(r.dir); err != nil || !entry.IsDir() {
		r.dir = "/"
	}
	for name, value := range s.environment(host) {
		v := text(value)
		v.Exported = true
		_ = r.variables.put(name, v)
	}
	r.configure()
	if g != nil {
		r.enter(g)
	}
	return r
}

// environment is what a login on a host begins with.
func (s *Shell) environment(host string) map[string]string {
	at := s.login(host)
	env := map[string]string{"HOME": at.Home, "USER": at.User, "LOGNAME": at.User, "HOSTNAME": host, "TERM": "xterm-256color", "LANG": "C.UTF-8",
		"SHELL": "/bin/bash", "PATH": DefaultPath}
	maps.Copy(env, s.config.Env)
	if s.config.HostEnv != nil {
		maps.Copy(env, s.config.HostEnv(host))
	}
	return env
}

// enter puts the runner under a group, for one complete command.
func (r *runner) enter(g *group) {
	r.group, r.ctx = g, g.ctx
	for i := range r.fds {
		if i <= 2 {
			r.fds[i].terminal = r.session != nil
		}
	}
}

// step charges for one step; it tells whether to go on.
func (r *runner) step() bool {
	if r.ctx.Err() != nil {
		return false
	}
	r.shell.config.Sleep(Step)
	return r.ctx.Err() == nil
}

// stopped tells whether what runs is being left.
func (r *runner) stopped() bool {
	return r.flow != flow{} || r.ctx.Err() != nil
}

// file runs a whole text.
func (r *runner) file(file *syntax.File) {
	r.statements(file.Stmts)
}

func (r *runner) statements(list []*syntax.Stmt) {
	for _, one := range list {
		if r.stopped() {
			return
		}
		r.statement(one)
	}
}

// errorf prints an error of the shell's own.
func (r *runner) errorf(format string, args ...any) {
	message := fmt.Sprintf(format, args...)
	_, _ = r.fds[2].write([]byte("sh: " + message + "\n"))
	r.explainLimit(message)
}

// fail prints an error and sets the status to 1.
func (r *runner) fail(format string, args ...any) {
	r.errorf(format, args...)
	r.status = 1
}

// abandon prints an error and leaves the complete command, as POSIX wants it of
// a failed expansion.
func (r *runner) abandon(format string, args ...any) {
	r.fail(format, args...)
	r.flow.abort_ = true
}

// fork makes a subshell with a copy of the state; end it with exited.
func (r *runner) fork() (*runner, error) {
	if r.depth >= MaxDepth {
		return nil, r.group.exceed("functions and subshells are nested deeper than %d: the command was terminated",
			MaxDepth)
	}
	if err := r.group.fork(); err != nil {
		return nil, err
	}
	variables, err := r.variables.flat()
	if err != nil {
		r.group.cancel(err)
		r.group.exited()
		return nil, err
	}
	child := *r
	child.variables = variables
	child.functions = maps.Clone(r.functions)
	child.params = slices.Clone(r.params)
	child.depth++
	child.front = false
	child.complaint = nil
	child.flow, child.loops, child.children = flow{}, 0, nil
	child.traps, child.after, child.held = nil, nil, nil
	child.configure()
	return &child, nil
}

func (r *runner) exited() {
	r.variables.free()
	r.group.exited()
}

// subshell runs something in a copy of the shell and takes over its status.
func (r *runner) subshell(run func(*runner)) {
	child, err := r.fork()
	if err != nil {
		r.status = 1
		return
	}
	run(child)
	child.leave()
	r.status = child.status
	child.exited()
}

// statement runs one complete part of a command: negation, redirections, and
// the background.
func (r *runner) statement(st *syntax.Stmt) {
	if r.nesting >= MaxNesting {
		r.group.exceed("commands are nested deeper than %d: the command was terminated", MaxNesting)
		return
	}
	r.nesting++
	waiting, outer := len(r.after), r.author.Command
	defer func() { r.nesting--; r.afterwards(waiting); r.author.Command = outer }()
	r.narrowAuthor(st)
	if r.traced != nil {
		defer r.traceStatement(st)()
	}
	switch {
	case st.Coprocess || st.Disown:
		r.fail("this kind of background job is not supported")
	case st.Background:
		r.background(st)
	default:
		r.foreground(st)
	}
	if r.front {
		r.session.reportVariables(r, r.author)
	}
	r.reportFailure(st)
}

func (r *runner) foreground(st *syntax.Stmt) {
	if st.Negated {
		r.tolerate++
		r.handle(tested, func() { r.redirected(st); r.reportFailure(st) })
		r.tolerate--
		if !r.stopped() {
			r.status = oneIf(r.status == 0)
		}
		return
	}
	r.redirected(st)
	if pipeline, ok := st.Cmd.(*syntax.BinaryCmd); !ok || pipeline.Op == syntax.AndStmt || pipeline.Op == syntax.OrStmt {
		r.pipes = nil
	}
	if r.status != 0 && r.tolerate == 0 && judged(st.Cmd) {
		if r.inside == 0 || r.options.errtrace {
			r.trapped("ERR")
		}
		r.flow.exit = r.flow.exit || r.options.errexit
	}
}

// judged tells whether `set -e` looks at a command's own status: not where a
// part of it was looked at already.
func judged(cmd syntax.Command) bool {
	switch cmd := cmd.(type) {
	case *syntax.BinaryCmd:
		return cmd.Op == syntax.Pipe || cmd.Op == syntax.PipeAll
	case *syntax.Block, *syntax.IfClause, *syntax.WhileClause, *syntax.ForClause, *syntax.CaseClause, *syntax.FuncDecl:
		return false
	}
	return true
}

func (r *runner) redirected(st *syntax.Stmt) {
	if call, ok := st.Cmd.(*syntax.CallExpr); ok {
		r.call(st, call)
	} else {
		r.withRedirections(st, func() { r.command(st.Cmd) })
	}
}

// withRedirections calls run unless a redirection of the statement fails.
func (r *runner) withRedirections(st *syntax.Stmt, run func()) {
	if len(st.Redirs) == 0 {
		run()
		return
	}
	saved := r.fds
	closers, ok := r.redirect(st.Redirs)
	if ok && !r.stopped() {
		if keeps(st.Cmd) || r.log != nil {
			r.watchFiles(keeps(st.Cmd))
		}
		run()
		if keeps(st.Cmd) {
			r.held = append(r.held, closers...)
			r.unlockReplaced(saved[:])
			return
		}
	}
	r.fds = saved
	for _, done := range closers {
		if err := done(); err != nil {
			r.fail("%v", err)
		}
	}
}

// keeps tells whether redirections outlive the command: `exec >file`.
func keeps(cmd syntax.Command) bool {
	call, ok := cmd.(*syntax.CallExpr)
	return ok && len(call.Args) == 1 && call.Args[0].Lit() == "exec"
}

func (r *runner) command(cmd syntax.Command) {
	switch cmd := cmd.(type) {
	case nil:
		r.status = 0
	case *syntax.BinaryCmd:
		r.binary(cmd)
	case *syntax.Block:
		r.statements(cmd.Stmts)
	case *syntax.Subshell:
		r.subshell(func(child *runner) { child.statements(cmd.Stmts) })
	case *syntax.IfClause:
		r.ifClause(cmd)
	case *syntax.WhileClause:
		r.whileClause(cmd)
	case *syntax.ForClause:
		r.forClause(cmd)
	case *syntax.CaseClause:
		r.caseClause(cmd)
	case *syntax.FuncDecl:
		r.define(cmd)
	case *syntax.TestClause:
		r.testClause(cmd)
	case *syntax.ArithmCmd:
		r.arithmetic(cmd.X)
	case *syntax.LetClause:
		for _, x := range cmd.Exprs {
			if word, ok := x.(*syntax.Word); ok { // let "x = 1"
				if text, ok := r.literal(word); ok {
					r.sourced("((" + text + "))")
				}
				continue
			}
			r.arithmetic(x)
		}
	case *syntax.DeclClause:
		r.declare(cmd)
	case *syntax.TimeClause:
		r.timeClause(cmd)
	default:
		r.fail("this kind of command is not supported")
	}
}

// define keeps a function.
func (r *runner) define(decl *syntax.FuncDecl) {
	if decl.Name == nil {
		r.fail("a function needs a name")
		return
	}
	f := function{body: decl.Body, source: r.source}
	f.bytes = 16*int64(decl.End().Offset()-decl.Pos().Offset()) + 256
	ledger := r.variables.ledger
	old := r.functions[decl.Name.Value].bytes
	if ledger.bytes.Add(f.bytes-old) > MaxVariablesBytes {
		ledger.bytes.Add(old - f.bytes)
		r.group.exceed("%s: the functions take more than %d MiB: the command was terminated",
			decl.Name.Value, MaxVariablesBytes>>20)
		return
	}
	r.variables.home("").functionBytes += f.bytes - old
	r.functions[decl.Name.Value] = f
	r.status = 0
}

// deeper does something one level down, within MaxDepth of them.
func (r *runner) deeper(do func()) {
	if r.depth >= MaxDepth {
		r.group.exceed("functions and subshells are nested deeper than %d: the command was terminated", MaxDepth)
		return
	}
	r.depth++
	do()
	r.depth--
}

// invoke calls a function with parameters.
func (r *runner) invoke(f function, args []string) {
	if r.depth >= MaxDepth {
		r.group.exceed("functions and subshells are nested deeper than %d: the command was terminated", MaxDepth)
		return
	}
	params, source, loops := r.params, r.source, r.loops
	local := newScope(r.variables, r.variables.ledger)
	r.variables, r.params, r.source, r.loops = local, args, f.source, 0
	r.depth++
	r.inside++
	r.statement(f.body)
	r.inside--
	r.depth--
	local.free()
	r.variables, r.params, r.source, r.loops = local.outer, params, source, loops
	r.flow.ret = false
}

// sourced runs text in this very shell: eval, and the dot.
func (r *runner) sourced(script string) {
	if r.depth >= MaxDepth {
		r.group.exceed("functions and subshells are nested deeper than %d: the command was terminated", MaxDepth)
		return
	}
	script = r.unaliased(script)
	sections, err := parseScript(script)
	if err != nil {
		r.errorf("%v", err)
		r.status = 2
		return
	}
	source := r.source
	r.depth++
	r.status = 0
	for _, one := range sections {
		r.source = one.source
		r.file(one.file)
	}
	r.depth--
	r.source = source
}

// script runs a file of commands in a subshell.
func (r *runner) script(name, text string, args []string) {
	r.subshell(func(child *runner) {
		child.name, child.params, child.starter = name, args, nil
		child.options.aliases = false
		child.tolerate = 0 // another process does not know that its status is being tested
		child.variables.keepExported()
		child.configure()
		child.sourced(strings.TrimPrefix(text, "\ufeff"))
	})
}

// configure prepares the expansion of words.
func (r *runner) configure() {
	r.expansion = &expand.Config{
		Env:        environment{r},
		CmdSubst:   r.substitute,
		ProcSubst:  r.processSubstitution,
		ReadDir2:   r.files.DirEntries,
		GlobStar:   true,
		NoUnset:    r.options.nounset,
		ExtGlob:    true,
		NullGlob:   r.options.nullglob,
		DotGlob:    r.options.dotglob,
		NoCaseGlob: r.options.nocaseglob,
	}
	if r.options.noglob {
		r.expansion.ReadDir2 = nil
	}
}

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

// chdir changes the directory.
func (r *runner) chdir(dir string) error {
	clean := absolute(r.dir, dir)
	entry, err := r.files.Stat(clean)
	if err != nil {
		return err
	}
	if !entry.IsDir() {
		return files.ErrNotDirectory
	}
	old := text(r.dir)
	old.Exported = true
	_ = r.set("OLDPWD", old)
	r.dir = path.Clean(clean)
	return nil
}
