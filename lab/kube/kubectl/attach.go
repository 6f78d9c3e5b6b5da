package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

// attach shows what a container prints from now on. Nothing in the lab reads what is typed there.
func attach(f *factory) *cobra.Command {
	var container string
	var stdin, tty, quiet bool
	c := &cobra.Command{Use: "attach (POD | TYPE/NAME) -c CONTAINER", Short: "Attach to a running container", RunE: func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return errors.New("at least 1 argument is required for attach")
		}
		pod, err := f.podOf(c.Context(), strings.Join(args, "/"))
		if err != nil {
			return err
		}
		if phase := pod.object.Text("status", "phase"); phase == "Succeeded" || phase == "Failed" {
			return fmt.Errorf("cannot attach a container in a completed pod; current phase is %s", phase)
		}
		if container == "" {
			container = f.container(pod.object)
		} else if !slices.Contains(containerNames(pod.object), container) {
			return fmt.Errorf("cannot attach to the container: container %s not found in pod %s", container, pod.name)
		}
		for _, one := range pod.object.Items("spec", "containers") {
			if tty && one.Text("name") == container && !one.True("tty") {
				fmt.Fprintf(f.Stderr, "error: Unable to use a TTY - container %s did not allocate one\n", container)
			}
		}
		if !quiet {
			_, _ = io.WriteString(f.Stderr, "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n")
		}
		return f.print(c.Context(), []*logSource{{pod, container, ""}}, nil, 0, true, false)
	}}
	set := c.Flags()
	set.StringVarP(&container, "container", "c", "", "Container name.")
	set.BoolVarP(&stdin, "stdin", "i", false, "Pass stdin to the container")
	set.BoolVarP(&tty, "tty", "t", false, "Stdin is a TTY")
	set.BoolVarP(&quiet, "quiet", "q", false, "Only print output from the remote session")
	set.Duration("pod-running-timeout", 0, "The length of time (like 5s, 2m, or 3h, higher than zero) to wait until at least one pod is running")
	return c
}

// end is one end of a copy: [[NAMESPACE/]POD:]PATH.
type end struct{ namespace, pod, path string }

func endOf(arg string) (e end, err error) {
	pod, name, remote := strings.Cut(arg, ":")
	if !remote || strings.HasPrefix(arg, "/") || strings.HasPrefix(arg, ".") {
		return end{path: arg}, nil
	}
	if e = (end{"", pod, name}); strings.Contains(pod, "/") {
		e.namespace, e.pod, _ = strings.Cut(pod, "/")
	}
	if e.pod == "" || strings.Contains(e.pod, "/") {
		return e, errors.New("filespec must match the canonical format: [[namespace/]pod:]file/path")
	}
	return e, nil
}

// copies is `kubectl cp`. A container sees its machine's files where they are.
func copies(f *factory) *cobra.Command {
	var container string
	c := &cobra.Command{Use: "cp <file-spec-src> <file-spec-dest>", Short: "Copy files and directories to and from containers", RunE: func(c *cobra.Command, args []string) error {
		if len(args) != 2 {
			return errors.New("source and destination are required")
		}
		from, err := endOf(args[0])
		if err != nil {
			return err
		}
		to, err := endOf(args[1])
		remote := &to
		switch {
		case err != nil:
			return err
		case from.pod != "" && to.pod != "":
			return errors.New("one of src or dest must be a local file specification")
		case from.path == "" || to.path == "":
			return errors.New("filepath can not be empty")
		case from.pod != "":
			remote = &from
		case to.pod == "":
			return errors.New("one of src or dest must be a remote file specification")
		default:
			if _, err := f.FS.Stat(f.Path(from.path)); err != nil {
				return fmt.Errorf("%s doesn't exist in local filesystem", from.path)
			}
		}
		f.namespace = cmp.Or(remote.namespace, f.namespace)
		pod, err := f.podOf(c.Context(), remote.pod)
		if err != nil {
			return err
		}
		if container == "" {
			container = f.container(pod.object)
		} else if !slices.Contains(containerNames(pod.object), container) {
			return object.Refuse(400, "BadRequest", "container %s is not valid for pod %s", container, pod.name)
		}
		if _, err := f.program(pod, container); err != nil {
			return err
		}
		for _, one := range pod.object.Items("spec", "containers") {
			f.NoticeImage(one.Text("image"), "tar")
		}
		if remote == &from && path.IsAbs(from.path) {
			_, _ = io.WriteString(f.Stderr, "tar: Removing leading `/' from member names\n") // a container's tar says so
		}
		remote.path = path.Join("/", remote.path)
		command := []string{"cp", "-r", from.path, to.path}
		if node := pod.object.Text("spec", "nodeName"); node != f.Host {
			remote.path = node + ":" + remote.path
			command = []string{"scp", "-rq", from.path, to.path}
		}
		if code, err := f.Exec(nil, command); err != nil || code != 0 {
			return errors.Join(err, errSaid)
		}
		return nil
	}}
	c.Flags().StringVarP(&container, "container", "c", "", "Container name.")
	c.Flags().Bool("no-preserve", false, "The copied file/directory's ownership and permissions will not be preserved in the container")
	c.Flags().Int("retries", 0, "Set number of retries to complete a copy operation from a container.")
	return c
}
