title: Create a CustomResourceDefinition (CRD)
summary: Extend the Kubernetes API with a resource for backup plans.
lesson: exam-practice
minutes: 8
level: 2
vary:
  ns: [finance, reports]
  keep: ["7", "14"]
cluster: {topology: kubeadm}
start: |
  sleep 3
  kubectl create namespace {{ns}}

steps:
  - id: defined
    title: Define the kind `BackupPlan` with the required schema
    check: |
      crd=$(kubectl get crd backupplans.ops.example.com -o json)
      expect "Kind and scope" "BackupPlan Namespaced" "$(echo "$crd" | jq -r '.spec | .names.kind + " " + .scope')"
      v1=$(echo "$crd" | jq '.spec.versions[] | select(.name == "v1" and .served)')
      [ -n "$v1" ] || fail "backupplans.ops.example.com does not serve version v1"
      fields=.schema.openAPIV3Schema.properties.spec.properties
      expect "Type of spec.schedule" string "$(echo "$v1" | jq -r "$fields.schedule.type // empty")"
      expect "Type of spec.keep" integer "$(echo "$v1" | jq -r "$fields.keep.type // empty")"
    points: 2
    hints:
      - The name of a CustomResourceDefinition has the form `PLURAL.GROUP`.
      - Under `versions`, add one entry with a schema, and with `served` and `storage` set to `true`.
      - "A schema begins with `openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {…}}}}`."
    explain: >
      The API server serves the new endpoints immediately, without a restart. Acting on these objects is the job of a
      separate controller, often called an operator.

  - id: made
    title: Create the BackupPlan `{{ns}}/nightly` with the required spec
    check: |
      plan=$(kubectl -n {{ns}} get backupplans.ops.example.com nightly -o json)
      expect "Spec of {{ns}}/nightly" '{"keep":{{keep}},"schedule":"0 3 * * *"}' "$(echo "$plan" | jq -cS .spec)"
    points: 2
    hints:
      - "`apiVersion: ops.example.com/v1`, `kind: BackupPlan`, and `kubectl apply -f`."
      - If a field is missing afterward, the schema does not declare it. Check with `kubectl explain backupplan.spec`.
    explain: >
      The API server prunes fields that the schema does not declare, or rejects them if the client asks for strict validation, as kubectl
      does by default. A schema without `properties` prunes every field.

  - id: found
    title: Put the BackupPlan's etcd key in the ConfigMap `{{ns}}/where`
    check: |
      map=$(kubectl -n {{ns}} get configmap where -o json)
      echo "$map" | jq -r '(.data // {})[] | split("\n") | join(" ")' |
        grep -qx ' */registry/ops[.]example[.]com/backupplans/{{ns}}/nightly *' ||
        fail "No value in the ConfigMap {{ns}}/where equals the etcd key of the BackupPlan"
    hints:
      - "`etcdctl get /registry --prefix --keys-only | grep nightly`, with etcd's certificates."
      - "`kubectl -n {{ns}} create configmap where --from-literal=key=KEY`"
    explain: >
      The key consists of the group, plural, namespace and name. An etcd backup therefore includes custom resources and
      their definitions. Custom resources are always stored as JSON, while real clusters store built-in kinds as
      protobuf.

par: {commands: 7}

explain: >
  Many tools install custom resources. `kubectl get crds` lists the definitions, and `kubectl api-resources` shows their
  names. Deleting a definition deletes every object of that kind.
