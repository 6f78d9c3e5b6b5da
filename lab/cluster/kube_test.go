package cluster

import (
	"testing"

	"quorumlab/lab/recording"
)

func TestKubectl(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubectl get nodes -o yaml; crictl ps", "name: controlplane", "kube-apiserver"},
			[]string{"kubectl get pods -n", "error: flag needs an argument: 'n' in -n\nSee 'kubectl get --help' for usage.\n(exit 1)"},
			[]string{"kubectl get pod nosuch", "Error from server (NotFound): pods \"nosuch\" not found"},
			[]string{"kubectl gt pods", "error: unknown command \"gt\" for \"kubectl\"\n\nDid you mean this?\n\tset\n\tget\n\tcp\n"},
			[]string{"kubectl get widgets", "error: the server doesn't have a resource type \"widgets\""},
			[]string{"kubectl get -f missing.yaml", "error: the path \"missing.yaml\" does not exist"},
		)
	})
}

// Monitoring looks at the API server just when etcd is away.
func TestMetricsOfAnAPIServerWithoutEtcd(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubectl get --raw /metrics | grep -c apiserver_storage_size_bytes{", "1"},
			[]string{"mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 4; kubectl get --raw /metrics > during.txt; grep -c 'etcd_requests_total{' during.txt; grep -c size_bytes{ during.txt", "0\n(exit 1)"},
		)
	})
}

func TestStatefulSetsKeepTheirNamesAndTheirOrder(t *testing.T) {
	const manifest = `cat > db.yaml <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 3
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: nginx}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
kubectl apply -f db.yaml`
	const disks = `for i in 1 2 3; do kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk$i}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /disks/$i}}
EOF
done`
	told := func(reason string) string {
		return "kubectl get events --field-selector reason=" + reason + ",involvedObject.kind=StatefulSet --sort-by=.firstTimestamp -o jsonpath='{.items[*].message}'"
	}
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{manifest, "statefulset.apps/db created"},
			[]string{"sleep 2; kubectl get pods -l app=db --no-headers", "db-0   0/1   Pending"}, // for want of a volume, and the others wait for it
			[]string{disks, "persistentvolume/disk3 created"},
			[]string{"kubectl rollout status sts/db", "complete: 3 new pods"},
			[]string{told("SuccessfulCreate") + " | grep -o 'create Pod db-.'", "create Pod db-0\ncreate Pod db-1\ncreate Pod db-2\n"},
			[]string{"kubectl get pvc -o custom-columns=:.metadata.name,:.status.phase --no-headers", "data-db-0   Bound\ndata-db-1   Bound\ndata-db-2   Bound\n"},
			[]string{"kubectl delete pod db-1; kubectl rollout status sts/db; kubectl get pods -l app=db -o name", "pod/db-0\npod/db-1\npod/db-2\n"},
			[]string{"kubectl scale sts db --replicas=1; sleep 9; kubectl get pods -l app=db -o name", "scaled\npod/db-0\n"},
			[]string{told("SuccessfulDelete"), "delete Pod db-2 in StatefulSet db successful delete Pod db-1 in StatefulSet db successful"},
			[]string{"kubectl get pvc data-db-2 -o jsonpath='{.spec.volumeName}' > was; kubectl scale sts db --replicas=3; kubectl rollout status sts/db", "complete: 3 new pods"},
			[]string{"kubectl get pvc data-db-2 -o jsonpath='{.spec.volumeName}' | diff was - && echo kept", "kept"},
		)
	})
}

func TestVolumesThatWaitForTheirPod(t *testing.T) {
	const manifest = `kubectl create -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: late}
provisioner: example.com/disks
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: late, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec: {containers: [{name: db, image: nginx}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
EOF`
	const made = `kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: late, hostPath: {path: /disk}}
EOF`
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{manifest, "pod/db created"},
			[]string{"sleep 2; kubectl get pod db --no-headers; kubectl describe pvc data", "Pending", "volume.kubernetes.io/selected-node: node", "ExternalProvisioning"},
			[]string{made, "created"}, // what a provisioner does
			[]string{"kubectl wait pod/db --for=condition=Ready --timeout=40s", "condition met"},
			[]string{"kubectl delete pvc data --timeout=2s", "timed out waiting for the condition on persistentvolumeclaims/data"},
			[]string{"kubectl delete pod db --now; sleep 2; kubectl get pvc; kubectl get pv disk --no-headers", "No resources found", "Released"},
		)
	})
}

func TestQuotasAndLimitsOfANamespace(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubectl create namespace q; kubectl config set-context --current --namespace=q; sleep 3", "namespace/q created"},
			[]string{`printf 'apiVersion: v1\nkind: LimitRange\nmetadata: {name: usual}\nspec: {limits: [{type: Container, default: {memory: 64Mi}}]}\n' | kubectl apply -f -`, "limitrange/usual created"},
			[]string{"kubectl run a --image=nginx; kubectl get pod a -o jsonpath='{.spec.containers[0].resources}'", `{"limits":{"memory":"64Mi"},"requests":{"memory":"64Mi"}}`},
			[]string{"kubectl create quota many --hard=pods=5; kubectl create quota memory --hard=limits.memory=100Mi; sleep 1; kubectl run b --image=nginx", "exceeded quota: memory, requested: limits.memory=64Mi"},
			[]string{"kubectl get quota many -o jsonpath='{.status.used.pods}'", "1"}, // a pod that another quota refuses is not counted
			[]string{"kubectl delete pod a --now; sleep 1; kubectl get quota -o jsonpath='{.items[*].status.used}'", `{"pods":"0"} {"limits.memory":"0"}`},
		)
	})
}
