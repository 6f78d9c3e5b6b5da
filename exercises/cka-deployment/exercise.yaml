title: Recover a failing Deployment
summary: Fix a Deployment whose new Pods crash.
kind: exam
lesson: deployments
section: roll-back-and-scale-a-deployment
minutes: 5
level: 2
vary:
  ns: [checkout, reports]
  app: [frontend, worker]
  replicas: ["5", "6"]
cluster: {topology: kubeadm}
start: |
  sleep 5
  kubectl create namespace {{ns}}
  kubectl -n {{ns}} create deployment {{app}} --image=httpd:2.4 --replicas=3
  kubectl -n {{ns}} rollout status deployment/{{app}}
fault: |
  kubectl -n {{ns}} set image deployment/{{app}} '*=busybox:1.37'
  sleep 30
allow:
  change:
    - "deployments/{{ns}}/{{app}}#spec.replicas"
    - "deployments/{{ns}}/{{app}}#spec.template.spec.containers.0.image"

steps:
  - id: back
    title: All Pods of `{{ns}}/{{app}}` run the previous version
    until: >
      object("deployments", "{{ns}}/{{app}}").wanted > 0 and object("deployments", "{{ns}}/{{app}}").ready ==
      object("deployments", "{{ns}}/{{app}}").wanted and len(pods("{{ns}}/{{app}}")) == object("deployments",
      "{{ns}}/{{app}}").wanted
    check: |
      images=$(kubectl -n {{ns}} get deployments,pods -l app={{app}} -o json |
        jq -r '.items[] | (.spec.template // .).spec.containers[].image' | sed 's#^docker.io/##; s#^library/##' | sort -u)
      expect "Image of {{ns}}/{{app}} and its Pods" httpd:2.4 "$(echo $images)"
    hold: 3s
    points: 3
    explain: >
      `kubectl rollout undo` returns to the previous revision. A Deployment retains the ReplicaSets of its last ten
      revisions, and `kubectl rollout history` lists them.

  - id: scaled
    title: "`{{ns}}/{{app}}` has {{replicas}} ready replicas"
    until: >
      object("deployments", "{{ns}}/{{app}}").wanted == {{replicas}} and object("deployments", "{{ns}}/{{app}}").ready
      == {{replicas}}
    hold: 3s
    points: 2
    credit:
      - when: object("deployments", "{{ns}}/{{app}}").wanted == {{replicas}}
        points: 1
    explain: >
      The replica count is not part of a revision, so `rollout undo` does not change it.

never:
  - when: >
      not object("deployments", "{{ns}}/{{app}}").there or create("/registry/deployments/{{ns}}/{{app}}") >
      first.revision
    say: You deleted the Deployment, and its revision history with it.
    costs: 2

par: {commands: 3}

explain: >
  Roll back first, then scale. `kubectl rollout status` waits until the rollout is complete.
