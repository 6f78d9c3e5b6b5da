package shell

import (
	"fmt"
	"io"
	"strings"

	"quorumlab/lab/disk/files"
)

// Notice tells the learner, in one line, that the lab differs from a real system here. The line goes straight to the
// terminal, so no redirection captures or hides it, and each text appears once per simulation. Without a terminal, as
// in a service, a setup script or a grader's check, it does nothing.
//
// Whether a notice appears must not depend on a fault that the learner has yet to find.
func (p *Process) Notice(text string) { p.runner.notice(text) }

// noticeWriter returns the terminal, whatever is redirected, or nil.
func (r *runner) noticeWriter() io.Writer {
	s := r.session
	if s == nil {
		return r.notices
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.screen.writer(s.n, "err")
}

func (r *runner) notice(text string) {
	if r == nil {
		return
	}
	to := r.noticeWriter()
	if to == nil {
		return
	}
	if _, shown := r.shell.noticed.LoadOrStore(text, true); !shown {
		fmt.Fprintln(to, "lab:", text)
	}
}

// NoResourceUsage is the notice of commands that report CPU time, memory or load on a real system.
const NoResourceUsage = "the lab does not simulate CPU or memory usage"

// showsUsage reports whether the real counterpart of a utility script would print such figures.
func showsUsage(args []string) bool {
	options := strings.Join(args[1:], "")
	return args[0] == "free" || args[0] == "uptime" && options == "" || args[0] == "ps" && strings.Contains(options, "u")
}

const largeFiles = "large files contain only zeros, and the lab does not simulate reading or copying files over 16 MiB"

// explainLimit adds a notice to an error message that a real system would not print.
func (r *runner) explainLimit(message string) {
	switch {
	case strings.HasSuffix(message, files.Reason(files.ErrTooLarge)):
		r.notice(fmt.Sprintf("the lab does not simulate reading or writing files over %d MiB", r.files.FileLimit()>>20))
	case strings.HasSuffix(message, files.Reason(files.ErrBusy)):
		r.notice("the lab does not simulate editing the files of a running etcd, which a real system allows; stop it first")
	}
}

// noticeDataFile is called with each file that a utility reads.
func (p *Process) noticeDataFile(name string) {
	if name = p.Path(name); strings.HasSuffix(name, ".snap") || strings.HasSuffix(name, ".wal") {
		p.Notice("this file has etcd's name, but the lab does not simulate the WAL and Raft snapshot formats")
	} else if strings.HasPrefix(name, "/var/lib/kubelet/pki/") {
		p.Notice("the kubelet uses the copy in kubelet.conf: the lab does not simulate rotation or a serving certificate")
	}
}

// NoticeImage is called before a command runs in a container. The lab's tools exist in every container.
func (p *Process) NoticeImage(image, command string) {
	minimal := strings.Contains(image, "etcd") || strings.Contains(image, "/kube-")
	if minimal && !strings.Contains(command, "etcd") && !strings.Contains(command, "kube-") {
		p.Notice("real etcd and Kubernetes images may have no shell or utilities; the lab does not simulate that")
	}
}

// NoticeFullDisk is called after the learner has used up disk space.
func (p *Process) NoticeFullDisk() {
	p.Notice("etcd exits at its next write below 64 MB of free space; the lab does not simulate the kubelet's disk pressure")
}
