package procedures

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/recovery"
	"quorumlab/internal/test/realetcd"
	"quorumlab/lab/recording"
)

// Releases returns the versions of etcd that a real run needs, oldest first. The first only provides older tools.
func Releases() []string {
	versions := content.Versions()
	return []string{versions["etcd.oldest.release"], versions["etcd.lab"], versions["etcd.newest.release"]}
}

// Versions returns the releases of real etcd with which the case begins.
func (c *Case) Versions() []string {
	switch {
	case c.LabOnly:
		return nil
	case c.oneRelease || slices.Contains(c.declared("skip"), "newest"):
		return Releases()[1:2]
	}
	return Releases()[1:]
}

// InLab is the version of a run in the lab, which also has Kubernetes.
const InLab = "lab"

var functionName = regexp.MustCompile(`(?m)^([a-z_]+)\(\) `)

// Script returns what is typed.
func (c *Case) Script(version string) *realetcd.Script {
	harness := c.variables(version)
	for _, name := range []string{"cluster", "conditions", "calls", "run"} {
		harness += embedded("harness/" + name + ".sh")
	}
	harness += c.fixture + "export -f"
	for _, match := range functionName.FindAllStringSubmatch(harness, -1) {
		harness += " " + match[1]
	}
	text := c.installation(version) + harness + "\n"
	if c.Condition == "page" {
		text += c.pageText(version)
	} else {
		text += c.settings(version) + "t_prepare\nt_must t_fault\nt_at steps\n" + c.runText(version)
	}
	return &realetcd.Script{
		Name:     c.Name(),
		World:    c.world(),
		Blocks:   []realetcd.Block{{File: c.Name(), Line: 1, Text: text + "t_report\n"}},
		Scenario: true,
	}
}

// hosts returns the machines that run etcd, and the control plane nodes.
func (c *Case) hosts() (members, controlPlane []string) {
	world := c.world()
	for _, computer := range world.Computers() {
		if computer.Member > 0 {
			members = append(members, computer.Name)
		}
		if computer.Role == recording.ControlPlane {
			controlPlane = append(controlPlane, computer.Name)
		}
	}
	return members, controlPlane
}

func isDownload(block content.Block) bool { return strings.Contains(block.Text, "curl -fsSLO") }

// installation logs in and gets the script. A real run begins on the first machine, which has the tools and no mirror.
func (c *Case) installation(version string) string {
	if version != InLab {
		return "cp /opt/" + recovery.FileName + " .\n"
	}
	members, _ := c.hosts()
	blocks := content.Blocks(c.Rehearsal)
	return "ssh " + members[0] + "\n" + blocks[slices.IndexFunc(blocks, isDownload)].Text
}

func (c *Case) variables(version string) string {
	members, controlPlane := c.hosts()
	platform, group, release := "systemd", "", Releases()[1]
	if members[0] == controlPlane[0] {
		platform = "pod"
	}
	if version != InLab {
		controlPlane = nil
		group = "-"
		release = version
	}
	return fmt.Sprintf("export MACHINES='%s' API_HOSTS='%s' PLATFORM=%s PROCESS_GROUP=%s CONDITION=%s\n",
		strings.Join(members, " "), strings.Join(controlPlane, " "), platform, group, c.fault()) +
		fmt.Sprintf("export SECOND_STEP=%s THIRD_STEP=%s FINAL_CHECK=%s\n", c.steps[1], c.steps[2], c.finalCheck()) +
		fmt.Sprintf("export RELEASE=%s OLDER=%s OLDEST=%s NEWEST=%s\n",
			release, Releases()[slices.Index(Releases(), release)-1], Releases()[0], Releases()[2])
}

func (c *Case) settings(version string) string {
	members, controlPlane := c.hosts()
	text := "echo \"HOSTS='$MACHINES'\" > etcd-recover.conf\nt_setting WAIT 40\n" +
		"ETCDCTL_CACERT=$PKI/ca.crt ETCDCTL_CERT=$PKI/healthcheck-client.crt ETCDCTL_KEY=$PKI/healthcheck-client.key\n"
	if version == InLab && members[0] != controlPlane[0] {
		text += "t_setting API_SERVERS " + strings.Join(controlPlane, ",") + "\n"
	}
	return text
}

// pageText types the rehearsal's own blocks, up to its rollback.
func (c *Case) pageText(version string) string {
	blocks := content.Blocks(c.Rehearsal)
	text := "t_prepare\n"
	for _, block := range blocks[slices.IndexFunc(blocks, isDownload)+1:] {
		arguments, isScript := strings.CutPrefix(block.Text, "bash "+recovery.FileName+" ")
		switch {
		case arguments == "rollback\n":
		case isScript:
			text += "t_must t_script " + arguments
		case version != InLab && strings.Contains(block.Text, "API_SERVERS"):
			text += block.Text + "t_setting API_SERVERS none\n"
		default:
			text += block.Text
		}
	}
	return text + "t_judge_run\n"
}

func (c *Case) runText(version string) string {
	var points []string
	for _, one := range c.broken {
		if version == InLab || !one.isForKubernetes() {
			points = append(points, one.String())
		}
	}
	list := strings.Join(points, " ")
	const finish = "[ $STOPPED != no ] || t_at finished\nt_judge_run\n"
	switch fault := c.fault(); {
	case fault == "healthy":
		return "t_must t_look_first\nt_run\n" + finish
	case fault == "repeat-each-step":
		return "t_interrupt FAIL_AT " + list + "\n" + finish
	case fault == "undo-and-redo":
		return "t_must t_run\nt_undo\nt_judge_rollback\nt_must t_again\nt_run\n" + finish
	case fault == "undo-killed":
		return "t_must t_run\nt_interrupt_undo " + list + "\nt_judge_rollback\n"
	case strings.HasPrefix(fault, "undo-"): // the first rollback must stop, and the second must work
		return "t_must t_run\nt_at undo\nt_undo\nt_must test $BACK = failed\nt_at refused\nt_undo\nt_judge_rollback\n"
	case strings.HasPrefix(fault, "kill-and-undo-"):
		return "KILL_AT=" + list + "\nt_run\nKILL_AT=\nt_judge_run\nt_judge_stop\n"
	case strings.HasPrefix(fault, "kill-"):
		return "t_interrupt KILL_AT " + list + "\n" + finish
	case strings.HasPrefix(fault, "fail-"):
		spare := map[bool]string{true: "yes"}[c.broken[0].many]
		return "FAIL_AT=" + list + " SPARE=" + spare + "\nt_run\n" + finish + "t_judge_stop\n"
	case c.expect == mustFailCheck:
		return "t_run\n" + finish
	}
	return "t_run\n" + finish + "t_judge_stop\n"
}
