package cluster

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/lab/kube"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/recording"
)

// manifests are right ones, of the kinds that the control plane does something with.
const manifests = `
{apiVersion: v1, kind: Pod, metadata: {name: a, labels: {a: b}}, spec: {nodeName: node01, volumes: [{name: v, emptyDir: {}}, {name: c, configMap: {name: c, items: [{key: k, path: p}]}}], tolerations: [{key: a, operator: Exists}], affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [b]}]}]}}, podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {a: b}}}]}}, initContainers: [{name: i, image: i, command: [sh]}], containers: [{name: a, image: a, ports: [{containerPort: 80, name: http}], env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: B, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}], resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: 1}}, volumeMounts: [{name: v, mountPath: /v}], livenessProbe: {httpGet: {port: 80}}, readinessProbe: {exec: {command: [a]}}, securityContext: {runAsUser: 1}}]}}
{apiVersion: apps/v1, kind: Deployment, metadata: {name: b}, spec: {replicas: 2, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}, annotations: {x: z}}, spec: {containers: [{name: a, image: a}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}]}}}}
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: c}, spec: {serviceName: c, replicas: 2, selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a: c}}, spec: {containers: [{name: a, image: a}]}}, volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: d}}, updateStrategy: {rollingUpdate: {maxUnavailable: 1}}, template: {metadata: {labels: {a: d}}, spec: {containers: [{name: a, image: a}]}}}}
{apiVersion: batch/v1, kind: Job, metadata: {name: e}, spec: {completions: 2, parallelism: 1, backoffLimit: 1, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
{apiVersion: batch/v1, kind: CronJob, metadata: {name: f}, spec: {schedule: "*/1 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}}
{apiVersion: v1, kind: Service, metadata: {name: g}, spec: {type: NodePort, selector: {a: b}, ports: [{port: 80, targetPort: http, nodePort: 30099, name: http}]}}
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: h}, spec: {tls: [{hosts: [a], secretName: s}], rules: [{host: a.b, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: g, port: {number: 80}}}}]}}]}}
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: i}, spec: {podSelector: {matchLabels: {a: b}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: 80, protocol: TCP}]}]}}
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: j}, spec: {minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: b}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]}}
{apiVersion: v1, kind: PersistentVolume, metadata: {name: k}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /k}, claimRef: {name: l, namespace: default}}}
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: l}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: m}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: nn}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: m}, subjects: [{kind: User, name: u, apiGroup: rbac.authorization.k8s.io}]}
{apiVersion: v1, kind: ResourceQuota, metadata: {name: o}, spec: {hard: {pods: 30, requests.cpu: 4}}}
{apiVersion: v1, kind: LimitRange, metadata: {name: p}, spec: {limits: [{type: Container, default: {cpu: 1}, max: {cpu: 2}}]}}
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: q}, spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}}
{apiVersion: v1, kind: Secret, metadata: {name: r}, type: Opaque, data: {a: YQ==}, stringData: {b: c}}
{apiVersion: v1, kind: ConfigMap, metadata: {name: s}, data: {a: b}}
{apiVersion: v1, kind: Namespace, metadata: {name: t}}
`

// anything is what somebody may write where something else belongs.
func anything(r *rand.Rand) any {
	some := []any{nil, "", "x", "-1", int64(-1), int64(0), int64(1 << 40), 0.5, true, object.List{}, object.List{nil}, object.List{"x"}, object.List{object.Map{}}, object.Map{}, object.Map{"x": object.List{int64(1)}}}
	return some[r.IntN(len(some))]
}

// spoil puts anything in the place of something below v, or into it.
func spoil(r *rand.Rand, v any) any {
	switch v := v.(type) {
	case object.Map:
		names := slices.Sorted(maps.Keys(v))
		if len(names) == 0 || r.IntN(8) == 0 {
			return anything(r)
		}
		name := names[r.IntN(len(names))]
		if r.IntN(10) == 0 {
			delete(v, name)
		} else {
			v[name] = spoil(r, v[name])
		}
		return v
	case object.List:
		if len(v) == 0 || r.IntN(8) == 0 {
			return anything(r)
		}
		i := r.IntN(len(v))
		v[i] = spoil(r, v[i])
		return v
	}
	return anything(r)
}

// Nothing that can be written into a manifest ends the world: a panic of the API server, of a
// controller or of kubectl would.
func TestAnyManifest(t *testing.T) {
	const spoiled = 250
	seed, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64) // to search with others
	lines := strings.Split(strings.TrimSpace(manifests), "\n")
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.ticks(settled)
		for _, line := range lines {
			if said := s.on("controlplane", "kubectl apply -f - <<'END'\n"+line+"\nEND"); strings.Contains(said, "(exit ") {
				t.Errorf("%s\n%s", line, said)
			}
		}
		told := map[string]bool{}
		kube.OnPanic = func(why any) {
			lines := strings.Split(string(debug.Stack()), "\n")
			at := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "panic(") })
			if trace := strings.Join(lines[at:min(at+8, len(lines))], "\n"); !told[lines[min(at+3, len(lines)-1)]] {
				told[lines[min(at+3, len(lines)-1)]] = true
				t.Errorf("%v\n%s", why, trace)
			}
		}
		defer func() { kube.OnPanic = func(any) {} }()
		r := rand.New(rand.NewPCG(seed, 1))
		for i := range spoiled {
			value, err := object.ParseYAML([]byte(lines[r.IntN(len(lines))]))
			if err != nil {
				t.Fatal(err)
			}
			o := value.(object.Map)
			for range 1 + r.IntN(3) {
				part := slices.Sorted(maps.Keys(o))
				name := part[r.IntN(len(part))]
				o[name] = spoil(r, o[name])
			}
			verb := []string{"apply", "create", "replace --force", "apply --validate=false", "apply --server-side", "apply --dry-run=server"}[r.IntN(6)]
			line := fmt.Sprintf("timeout 60 kubectl %s -f - <<'END'\n%s\nEND", verb, strings.ReplaceAll(string(object.Encode(o)), "\nEND", ""))
			if testing.Verbose() { // a panic ends the test, and this is what is left
				fmt.Fprintln(os.Stderr, line)
			}
			s.on("controlplane", line)
			if i%20 == 0 {
				s.on("controlplane", "kubectl get all,cm,secrets,pv,pvc,ing,netpol,hpa,pdb,quota,limits -A -o wide; kubectl describe all,cm,secrets,pv,pvc,ing,netpol,hpa,pdb,quota,limits; sleep 20")
			}
		}
		if said := s.on("controlplane", "kubectl get nodes"); strings.Contains(said, "(exit ") {
			t.Error(said)
		}
	})
}

// A manifest without a name is not about all objects of its type.
func TestNothingWithoutANameIsDeleted(t *testing.T) {
	const nameless = " -f - <<< '{apiVersion: v1, kind: ConfigMap}'"
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.ticks(settled)
		s.on("controlplane", "kubectl create cm a")
		for _, verb := range []string{"delete", "replace --force", "get", "label a=b"} {
			if said := s.on("controlplane", "kubectl "+verb+nameless); !strings.Contains(said, "resource name may not be empty") {
				t.Errorf("kubectl %s: %s", verb, said)
			}
		}
		if said := s.on("controlplane", "kubectl get cm -o name"); said != "configmap/a\nconfigmap/kube-root-ca.crt\n" {
			t.Errorf("what is left: %s", said)
		}
	})
}
