package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

// debugging is one call of debug.
type debugging struct {
	*factory
	change
	image, container, copyTo, profile, target, pull string
	images, env                                     map[string]string
	stdin, tty, replace, here, shares, attach, mute bool
	command                                         []string
}

// profiles are what a container that looks around may do, beside what all may.
var profiles = map[string]object.Map{
	"legacy": nil, "baseline": nil,
	"general":  {"capabilities": object.Map{"add": object.List{"SYS_PTRACE"}}},
	"netadmin": {"capabilities": object.Map{"add": object.List{"NET_ADMIN", "NET_RAW"}}},
	"restricted": {
		"allowPrivilegeEscalation": false, "capabilities": object.Map{"drop": object.List{"ALL"}}, "runAsNonRoot": true,
		"seccompProfile": object.Map{"type": "RuntimeDefault"},
	},
	"sysadmin": {"privileged": true},
}

// check gives the first mistake in the flags.
func (d *debugging) check(c *cobra.Command, args []string) error {
	_, known := profiles[d.profile]
	copies := d.copyTo != ""
	for _, one := range []struct {
		wrong bool
		text  string
	}{
		{!copies && d.replace, "--replace may only be used with --copy-to."},
		{!copies && d.here, "--same-node may only be used with --copy-to."},
		{!copies && len(d.images) > 0, "--set-image may only be used with --copy-to."},
		{!copies && d.image == "", "you must specify --image when not using --copy-to."},
		{d.image == "" && len(d.images) == 0 && len(d.command) == 0, "you must specify --image, --set-image or command arguments."},
		{d.image == "" && d.container == "" && len(d.command) > 0, "you must specify an existing container or a new image when specifying args."},
		{strings.ContainsAny(d.image, " \t"), fmt.Sprintf("invalid image name %q: invalid reference format", d.image)},
		{!slices.Contains([]string{"", "Always", "IfNotPresent", "Never"}, d.pull), "invalid image pull policy: " + d.pull},
		{copies && d.target != "", "--target is incompatible with --copy-to. Use --share-processes instead."},
		{d.tty && !d.stdin, "-i/--stdin is required for containers with -t/--tty=true"},
		{!known, "unknown profile: " + d.profile},
	} {
		if one.wrong {
			return errors.New(one.text)
		}
	}
	if len(args) == 0 {
		return wrong(c, "NAME or TYPE/NAME is required for debug")
	}
	return nil
}

func debug(f *factory) *cobra.Command {
	d := &debugging{factory: f}
	c := &cobra.Command{Use: "debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]", Short: "Create debugging sessions for troubleshooting workloads and nodes", RunE: func(c *cobra.Command, args []string) error {
		if dash := c.ArgsLenAtDash(); dash >= 0 {
			args, d.command = args[:dash], args[dash:]
		}
		if err := d.check(c, args); err != nil {
			return err
		}
		if d.profile == "legacy" {
			fmt.Fprintln(f.Stderr, `--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".`)
		}
		for i, one := range args {
			if !strings.Contains(one, "/") {
				args[i] = "pod/" + one
			}
		}
		if !c.Flags().Changed("attach") {
			d.attach = d.stdin
		}
		items, err := f.find(c.Context(), &query{args: args})
		return each(items, err, func(i *item) error {
			switch {
			case i.Kind == "Node":
				return d.node(i)
			case i.Kind != "Pod":
				return fmt.Errorf("%q not supported by debug", i.Group+"/"+i.Version+", Kind="+i.Kind)
			case d.copyTo != "":
				return d.copied(i)
			}
			return d.beside(i)
		})
	}}
	set := c.Flags()
	set.StringVar(&d.image, "image", "", "Container image to use for debug container.")
	set.StringVar(&d.pull, "image-pull-policy", "", "The image pull policy for the container.")
	set.StringVarP(&d.container, "container", "c", "", "Container name to use for debug container.")
	set.StringVar(&d.copyTo, "copy-to", "", "Create a copy of the target Pod with this name.")
	set.StringVar(&d.profile, "profile", "legacy", `Options are "legacy", "general", "baseline", "netadmin", "restricted" or "sysadmin".`)
	set.StringVar(&d.target, "target", "", "When using an ephemeral container, target processes in this container name.")
	set.StringToStringVar(&d.images, "set-image", nil, "When used with '--copy-to', a list of name=image pairs for changing container images, similar to how 'kubectl set image' works.")
	set.StringToStringVar(&d.env, "env", nil, "Environment variables to set in the container.")
	set.BoolVarP(&d.stdin, "stdin", "i", false, "Keep stdin open on the container(s) in the pod, even if nothing is attached.")
	set.BoolVarP(&d.tty, "tty", "t", false, "Allocate a TTY for the debugging container.")
	set.BoolVar(&d.replace, "replace", false, "When used with '--copy-to', delete the original Pod.")
	set.BoolVar(&d.here, "same-node", false, "When used with '--copy-to', schedule the copy of target Pod on the same node.")
	set.BoolVar(&d.shares, "share-processes", true, "When used with '--copy-to', enable process namespace sharing in the copy.")
	set.BoolVar(&d.attach, "attach", false, "If true, wait for the container to start running, and then attach as if 'kubectl attach ...' were called.")
	set.BoolVarP(&d.mute, "quiet", "q", false, "If true, suppress informational messages.")
	return c
}

// tell says what happens, unless nobody wants to know.
func (d *debugging) tell(format string, args ...any) {
	if !d.mute {
		fmt.Fprintf(d.Stdout, format+"\n", args...)
	}
}

// beside puts a container into a pod that runs. It stays there: nothing takes it away again.
func (d *debugging) beside(pod *item) error {
	if d.target != "" {
		d.tell("Targeting container %q. If you don't see processes from this container it may be because the container runtime doesn't support this feature.", d.target)
	}
	c, order := d.debugger(d.named()), object.List{}
	if d.target != "" {
		c["targetContainerName"] = d.target
	}
	for _, one := range append(pod.object.Items("spec", "ephemeralContainers"), c) {
		order = append(order, object.Map{"name": one["name"]})
	}
	patch := object.Map{"spec": object.Map{"$setElementOrder/ephemeralContainers": order, "ephemeralContainers": object.List{c}}}
	if _, err := d.patch(d.Ctx, &d.change, pod, "ephemeralcontainers", object.StrategicPatchType, object.Encode(patch)); err != nil || !d.attach {
		return err
	}
	_, err := fmt.Fprintf(d.Stderr,
		"container %s was added to pod %s, but the lab does not run ephemeral containers; try: kubectl "+
			"describe pod %s\n", c["name"], pod.name, pod.name)
	return err
}

// named is the name of the new container.
func (d *debugging) named() string {
	if d.container != "" {
		return d.container
	}
	name := "debugger-" + letters()
	d.tell("Defaulting debug container name to %s.", name)
	return name
}

// debugger is the container that looks around.
func (d *debugging) debugger(name string) object.Map {
	c := object.Map{"name": name, "image": d.image}
	if d.stdin {
		c["stdin"] = true
	}
	if d.tty {
		c["tty"] = true
	}
	if len(d.command) > 0 {
		c["command"] = object.ListOf(d.command)
	}
	if d.pull != "" {
		c["imagePullPolicy"] = d.pull
	}
	if may := profiles[d.profile]; may != nil {
		c["securityContext"] = object.Clone(may)
	}
	var env object.List
	for _, name := range slices.Sorted(maps.Keys(d.env)) {
		env = append(env, object.Map{"name": name, "value": d.env[name]})
	}
	if env != nil {
		c["env"] = env
	}
	return c
}

// letters are five by chance, for the end of a name.
func letters() string { return strings.ToLower(rand.Text()[:5]) }

// node puts a pod on a node that sees all of it, and opens a shell there: in the lab that of the
// machine, which has its files at /host, too.
func (d *debugging) node(node *item) error {
	i := d.made("pod", "node-debugger-"+node.name+"-"+letters())
	d.tell("Creating debugging pod %s with container debugger on node %s.", i.name, node.name)
	spec, err := object.Parse([]byte(`{"restartPolicy": "Never", "hostNetwork": true, "hostPID": true, "hostIPC": true, "tolerations": [{"operator": "Exists"}], "volumes": [{"name": "host-root", "hostPath": {"path": "/"}}]}`))
	if err != nil {
		return err
	}
	c := d.debugger("debugger")
	if d.profile == "general" { // it sees all processes there as it is
		delete(c, "securityContext")
	}
	c["volumeMounts"] = object.List{object.Map{"name": "host-root", "mountPath": "/host"}}
	spec["containers"], spec["nodeName"], i.object["spec"] = object.List{c}, node.name, object.Map(spec)
	if err := d.post(d.Ctx, &d.change, i); err != nil || !d.stdin {
		return err
	}
	if code, err := d.Exec(nil, d.on(i, "ln", "-sfn", "/", "/host")); err != nil || code != 0 {
		return errors.Join(err, errSaid)
	}
	fmt.Fprintln(d.Stderr, "If you don't see a command prompt, try pressing enter.")
	if len(d.command) > 0 {
		code, err := d.Attach(d.on(i, d.command...))
		if err == nil && code != 0 {
			err = ended(code)
		}
		return err
	}
	if d.Enter(node.name) != 0 {
		return errSaid
	}
	return nil
}

// copied makes a pod like another one, with a container more or with other images.
func (d *debugging) copied(of *item) error {
	i := d.made("pod", d.copyTo)
	i.namespace = of.namespace
	i.object.Set(of.namespace, "metadata", "namespace")
	if notes := of.object.Map("metadata", "annotations"); notes != nil {
		i.object.Set(object.Clone(notes), "metadata", "annotations")
	}
	spec := object.Object(object.Clone(of.object.Map("spec")).(object.Map))
	i.object["spec"] = object.Map(spec)
	delete(spec, "ephemeralContainers")
	if !d.here {
		delete(spec, "nodeName")
	}
	if d.shares {
		spec["shareProcessNamespace"] = true
	}
	found := false
	for _, c := range spec.Items("containers") {
		name := c.Text("name")
		for _, probe := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
			delete(c, probe)
		}
		if image := cmp.Or(d.images[name], d.images["*"]); image != "" {
			c["image"] = image
		}
		if name != d.container {
			continue
		}
		if found = true; d.image != "" {
			c["image"] = d.image
		}
		if len(d.command) > 0 {
			c["command"] = object.ListOf(d.command)
			delete(c, "args")
		}
		if may := profiles[d.profile]; may != nil {
			c["securityContext"] = object.MergePatch(c.Map("securityContext"), may)
		}
	}
	if !found && d.image != "" {
		spec["containers"] = append(spec.List("containers"), d.debugger(d.named()))
	}
	if err := d.post(d.Ctx, &d.change, i); err != nil || !d.replace {
		return err
	}
	_, err := d.remove(d.Ctx, &d.change, &deletion{grace: 0, force: true, cascade: "Background"}, of)
	return err
}
