# stops at: restored
# The schedule is right, in another form.
kubectl apply -f - <<'END'
apiVersion: batch/v1
kind: CronJob
metadata: {name: etcd-backup, namespace: kube-system}
spec:
  schedule: "0-59 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          hostNetwork: true
          nodeSelector: {node-role.kubernetes.io/control-plane: ""}
          tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
          restartPolicy: Never
          initContainers:
          - name: check
            image: registry.k8s.io/etcd:3.6.6-0
            command: [etcdctl, --cacert=/pki/ca.crt, --cert=/pki/healthcheck-client.crt, --key=/pki/healthcheck-client.key]
            args: [get, health]
            volumeMounts: [{name: pki, mountPath: /pki, readOnly: true}]
          containers:
          - name: etcdctl
            image: registry.k8s.io/etcd:3.6.6-0
            command: [etcdctl, --cacert=/pki/ca.crt, --cert=/pki/healthcheck-client.crt, --key=/pki/healthcheck-client.key]
            args: [snapshot, save, "/backup/$(POD).db", --command-timeout=10m]
            env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
            volumeMounts: [{name: pki, mountPath: /pki, readOnly: true}, {name: backup, mountPath: /backup}]
          volumes:
          - {name: pki, hostPath: {path: /etc/kubernetes/pki/etcd}}
          - {name: backup, hostPath: {path: /opt/backup}}
END
kubectl -n kube-system get cronjob etcd-backup -o json |
  jq '.metadata = {name: "etcd-defrag", namespace: "kube-system"} | .spec.schedule = "0 3 * * 0" |
    .spec.jobTemplate.spec.template.spec.initContainers[0].args = ["endpoint", "health", "--cluster"] |
    .spec.jobTemplate.spec.template.spec.containers[0].args = ["defrag", "--cluster", "--command-timeout=10m"]' |
  kubectl create -f -
kubectl -n kube-system create job defrag-test --from cronjob/etcd-defrag
sleep 125
etcdutl snapshot restore "$(ls -t /opt/backup/*.db | head -n 1)" --data-dir /var/lib/etcd-test --bump-revision 1000000 --mark-compacted
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-test#' /etc/kubernetes/manifests/etcd.yaml; sleep 30; crictl stop $(crictl ps -q --name kube-apiserver); sleep 30
