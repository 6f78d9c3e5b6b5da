package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

func run(f *factory) *cobra.Command {
	w := &change{output: output{typed: true}}
	var image, restart, pull, overrides, override, account, exposes string
	var env, annotations, labels []string
	var port int
	var asCommand, expose, attach, stdin, tty, rm, quiet, privileged bool
	c := &cobra.Command{
		Use:   `run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...]`,
		Short: "Run a particular image on the cluster",
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) == 0:
				return wrong(c, "NAME is required for run")
			case expose && exposes == "":
				return wrong(c, "--port must be set when exposing a service")
			case rm && !attach && !stdin:
				return wrong(c, "--rm should only be used for attached containers")
			case !slices.Contains([]string{"Always", "OnFailure", "Never"}, restart):
				return wrong(c, "invalid restart policy: %s", restart)
			case !slices.Contains([]string{"", "Always", "IfNotPresent", "Never"}, pull):
				return wrong(c, "invalid image pull policy: %s", pull)
			case strings.ContainsAny(image, " \t"):
				return fmt.Errorf("Invalid image name %q: invalid reference format", image)
			case (attach || stdin || tty) && w.dryRun != "none":
				return wrong(c, "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)")
			case attach || stdin || tty || rm:
				return errors.New("the lab does not simulate processes in this pod, so there is nothing to attach " +
					"to; omit -i, -t, --attach and --rm")
			}
			if err := f.begin(w); err != nil {
				return err
			}
			if image == "" {
				return errors.New("--image is required")
			}
			i := f.made("pod", args[0])
			container := object.Map{"name": args[0], "image": image, "resources": object.Map{}}
			if rest := args[1:]; len(rest) > 0 && asCommand {
				container["command"] = object.ListOf(rest)
			} else if len(rest) > 0 {
				container["args"] = object.ListOf(rest)
			}
			if exposes != "" {
				var err error
				if port, err = strconv.Atoi(exposes); err != nil {
					return err
				}
				container["ports"] = object.List{object.Map{"containerPort": int64(port)}}
			}
			var variables object.List
			for _, one := range env {
				name, value, ok := strings.Cut(one, "=")
				if !ok || name == "" {
					return fmt.Errorf("invalid env: %v", one)
				}
				variables = append(variables, object.Map{"name": name, "value": value})
			}
			if variables != nil {
				container["env"] = variables
			}
			if pull != "" {
				container["imagePullPolicy"] = pull
			}
			if privileged {
				container["securityContext"] = object.Map{"privileged": true}
			}
			spec := object.Map{"containers": object.List{container}, "restartPolicy": restart, "dnsPolicy": "ClusterFirst"}
			if account != "" {
				spec["serviceAccountName"] = account
			}
			i.object["spec"], i.object["status"] = spec, object.Map{}
			given, err := labelsOf(strings.Join(labels, ","))
			if len(given) == 0 {
				given = object.Map{"run": args[0]}
			}
			if err != nil {
				return err
			}
			i.object.Set(given, "metadata", "labels")
			for _, one := range annotations {
				key, value, _ := strings.Cut(one, "=")
				i.object.Set(value, "metadata", "annotations", key)
			}
			if overrides != "" {
				more, err := object.ParseAny([]byte(overrides))
				list, _ := more.(object.List)
				m, _ := more.(object.Map)
				if err != nil || list == nil && m == nil {
					return said("error: Invalid JSON Patch")
				}
				var v any
				switch override {
				case "merge":
					v = object.MergePatch(object.Map(i.object), m)
				case "strategic":
					v, err = object.StrategicPatch(object.Map(i.object), m, "Pod")
				case "json":
					v, err = object.JSONPatch(object.Map(i.object), list)
				default:
					return fmt.Errorf("invalid override type: %s", override)
				}
				if err != nil {
					return err
				}
				if m, ok := v.(object.Map); ok {
					i.object = m
				}
			}
			if expose {
				s := f.made("service", args[0])
				s.object["spec"] = object.Map{"selector": given, "ports": object.List{object.Map{"port": int64(port), "protocol": "TCP", "targetPort": int64(port)}}}
				s.object["status"] = object.Map{"loadBalancer": object.Map{}}
				if err := f.post(c.Context(), w, s); err != nil {
					return err
				}
				if err := f.done(&w.output, s, "created"); err != nil {
					return err
				}
				if w.format == "yaml" {
					fmt.Fprintln(f.Stdout, "---")
				}
			}
			if err := f.post(c.Context(), w, i); err != nil {
				return err
			}
			if quiet {
				return nil
			}
			return f.done(&w.output, i, "created")
		},
	}
	set := c.Flags()
	w.flags(set, "kubectl-run")
	w.saves(set)
	set.StringVar(&image, "image", "", "The image for the container to run.")
	set.StringVar(&restart, "restart", "Always", "The restart policy for this Pod.  Legal values [Always, OnFailure, Never].")
	set.StringVar(&pull, "image-pull-policy", "", "The image pull policy for the container.")
	set.StringVar(&overrides, "overrides", "", "An inline JSON override for the generated object.")
	set.StringVar(&override, "override-type", "merge", "The method used to override the generated object: json, merge, or strategic.")
	set.StringVar(&account, "serviceaccount", "", "")
	_ = set.MarkHidden("serviceaccount") // it has been gone for long; old notes still type it
	set.StringArrayVar(&env, "env", nil, "Environment variables to set in the container.")
	set.StringArrayVar(&annotations, "annotations", nil, "Annotations to apply to the pod.")
	set.StringSliceVarP(&labels, "labels", "l", nil, "Comma separated labels to apply to the pod. Will override previous values.")
	set.StringVar(&exposes, "port", "", "The port that this container exposes.")
	set.BoolVar(&asCommand, "command", false, "If true and extra arguments are present, use them as the 'command' field in the container, rather than the 'args' field which is the default.")
	set.BoolVar(&expose, "expose", false, "If true, create a ClusterIP service associated with the pod.  Requires `--port`.")
	set.BoolVar(&attach, "attach", false, "If true, wait for the Pod to start running, and then attach to the Pod.")
	set.BoolVarP(&stdin, "stdin", "i", false, "Keep stdin open on the container in the pod, even if nothing is attached.")
	set.BoolVarP(&tty, "tty", "t", false, "Allocate a TTY for the container in the pod.")
	set.BoolVar(&rm, "rm", false, "If true, delete the pod after it exits.")
	set.BoolVarP(&quiet, "quiet", "q", false, "If true, suppress prompt messages.")
	set.BoolVar(&privileged, "privileged", false, "If true, run the container in privileged mode.")
	_ = c.MarkFlagRequired("image") // it is there
	return c
}

// exposed tells how a service finds the pods of an object, and the ports that they have.
func exposed(o object.Object) (selector object.Map, ports []object.Object, err error) {
	spec := object.Object(podSpec(o))
	switch o.Kind() {
	case "Pod":
		if selector = o.Map("metadata", "labels"); len(selector) == 0 {
			return nil, nil, errors.New("the pod has no labels and cannot be exposed")
		}
	case "Service":
		if selector = o.Map("spec", "selector"); len(selector) == 0 {
			return nil, nil, errors.New("the service has no pod selector set")
		}
		return selector, o.Items("spec", "ports"), nil
	case "ReplicationController":
		selector = o.Map("spec", "selector")
	case "Deployment", "ReplicaSet":
		if len(o.List("spec", "selector", "matchExpressions")) > 0 {
			return nil, nil, errors.New("couldn't convert expressions to map-based selector format")
		}
		selector = o.Map("spec", "selector", "matchLabels")
	default:
		return nil, nil, fmt.Errorf("cannot expose a %s", o.Kind())
	}
	for _, c := range spec.Items("containers") {
		ports = append(ports, c.Items("ports")...)
	}
	return selector, ports, nil
}

func expose(f *factory) *cobra.Command {
	q, w := &query{}, &change{output: output{typed: true}}
	var name, kind, protocol, target, port, selector, ip, affinity, external, overrides string
	var labels []string
	c := &cobra.Command{
		Use:   "expose (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type]",
		Short: "Take a replication controller, service, deployment or pod and expose it as a new Kubernetes service",
		RunE: func(c *cobra.Command, args []string) error {
			if err := f.begin(w); err != nil {
				return err
			}
			q.args = args
			items, err := f.find(c.Context(), q)
			return each(items, err, func(i *item) error {
				finds, has, err := exposed(i.object)
				if selector != "" && err == nil {
					finds, err = labelsOf(selector)
				}
				if err != nil {
					return err
				}
				var ports object.List
				for _, one := range strings.FieldsFunc(port, func(r rune) bool { return r == ',' }) {
					if _, err := strconv.Atoi(one); err != nil {
						return err
					}
					ports = append(ports, object.Map{"port": numberOr(one), "protocol": cmp.Or(protocol, "TCP"), "targetPort": numberOr(cmp.Or(target, one))})
				}
				if port == "" {
					for _, one := range has {
						n := one.Int("containerPort") + one.Int("port")
						ports = append(ports, object.Map{"port": n, "protocol": cmp.Or(one.Text("protocol"), cmp.Or(protocol, "TCP")), "targetPort": numberOr(cmp.Or(target, fmt.Sprint(n)))})
					}
				}
				if len(ports) == 0 {
					return errors.New("couldn't find port via --port flag or introspection")
				}
				if len(ports) > 1 {
					for n, one := range ports {
						one.(object.Map)["name"] = fmt.Sprintf("port-%d", n+1)
					}
				}
				s := f.made("service", cmp.Or(name, i.name))
				s.namespace = i.namespace
				given := i.object.Map("metadata", "labels")
				if len(labels) > 0 {
					if given, err = labelsOf(strings.Join(labels, ",")); err != nil {
						return err
					}
				}
				if len(given) > 0 {
					s.object.Set(given, "metadata", "labels")
				}
				spec := object.Map{"ports": ports, "selector": finds}
				for field, value := range map[string]string{"type": kind, "clusterIP": ip, "sessionAffinity": affinity} {
					if value != "" {
						spec[field] = value
					}
				}
				if external != "" {
					spec["externalIPs"] = object.List{external}
				}
				s.object["spec"], s.object["status"] = spec, object.Map{"loadBalancer": object.Map{}}
				if overrides != "" {
					more, err := object.Parse([]byte(overrides))
					if err != nil {
						return err
					}
					s.object = object.MergePatch(object.Map(s.object), object.Map(more)).(object.Map)
				}
				if err := f.post(c.Context(), w, s); err != nil {
					return err
				}
				return f.done(&w.output, s, "exposed")
			})
		},
	}
	set := c.Flags()
	w.flags(set, "kubectl-expose")
	w.saves(set)
	q.sources.flags(set, "identifying the resource to expose a service")
	set.StringVar(&name, "name", "", "The name for the newly created object.")
	set.StringVar(&kind, "type", "", "Type for this service: ClusterIP, NodePort, LoadBalancer, or ExternalName. Default is 'ClusterIP'.")
	set.StringVar(&protocol, "protocol", "", "The network protocol for the service to be created. Default is 'TCP'.")
	set.StringVar(&port, "port", "", "The port that the service should serve on. Copied from the resource being exposed, if unspecified")
	set.StringVar(&target, "target-port", "", "Name or number for the port on the container that the service should direct traffic to. Optional.")
	set.StringVar(&selector, "selector", "", "A label selector to use for this service.")
	set.StringVar(&ip, "cluster-ip", "", "ClusterIP to be assigned to the service. Leave empty to auto-allocate, or set to 'None' to create a headless service.")
	set.StringVar(&external, "external-ip", "", "Additional external IP address to be accepted by the service.")
	set.StringVar(&affinity, "session-affinity", "", "If non-empty, set the session affinity for the service to this; legal values: 'None', 'ClientIP'")
	set.StringVar(&overrides, "overrides", "", "An inline JSON override for the generated object.")
	set.StringSliceVarP(&labels, "labels", "l", nil, "Labels to apply to the service created by this call.")
	return c
}
