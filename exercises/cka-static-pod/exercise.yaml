title: Create a static Pod
summary: Run a static Pod on a worker node.
kind: exam
lesson: static-pods
section: create-a-static-pod
minutes: 5
level: 2
vary:
  pod: [probe, monitor]
  image: ["nginx:1.29", "httpd:2.4"]
  folder: [/etc/kubelet.d, /etc/kubernetes/static]
cluster: {topology: kubeadm}
start: |
  ssh node01 "mkdir -p {{folder}}; sed -i 's#^staticPodPath:.*#staticPodPath: {{folder}}#' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
  sleep 15

steps:
  - id: runs
    title: The static Pod `{{pod}}` is running on `node01`
    until: >
      object("pods", "default/{{pod}}-node01").state == "Running" and object("pods", "default/{{pod}}-node01").node ==
      "node01"
    check: |
      pod=$(kubectl get pod {{pod}}-node01 -o json)
      echo "$pod" | jq -e '.metadata.annotations["kubernetes.io/config.mirror"]' ||
        fail "default/{{pod}}-node01 is a regular Pod, not a static Pod"
      expect "Image of default/{{pod}}-node01" {{image}} \
        "$(echo "$pod" | jq -r '.spec.containers[0].image' | sed 's#^docker.io/##; s#^library/##')"
      expect "kubelet.service on node01" active "$(ssh node01 systemctl is-active kubelet)"
      # An edit of the mirror Pod does not reach the node.
      images=$(for id in $(ssh node01 crictl ps | awk '$(NF-1) == "{{pod}}-node01" {print $1}'); do
        ssh node01 crictl inspect $id | jq -r .status.image.image
      done | sed 's#^docker.io/##; s#^library/##')
      echo "$images" | grep -qxF {{image}} || fail "No container of {{pod}} on node01 runs the image {{image}}"
    lasting: node01/kubelet
    hold: 3s
    points: 4
    credit:
      - when: any([p.state == "Running" for p in pods("default/{{pod}}")])
        points: 1
    explain: >
      The kubelet reads manifests from the `staticPodPath` in `/var/lib/kubelet/config.yaml`. kubeadm sets it to
      `/etc/kubernetes/manifests`, but it had been changed on this node. The mirror Pod's name ends with the node name.

par: {commands: 4}

explain: >
  `kubectl run NAME --image=IMAGE --dry-run=client -o yaml` generates the manifest. Save it in the static Pod directory
  of the node's kubelet.
