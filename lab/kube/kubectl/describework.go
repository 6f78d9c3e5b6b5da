package kubectl

import (
	"cmp"
	"fmt"
	"strings"

	"quorumlab/lab/kube/object"
)

func (p *page) deployment() {
	o := p.about
	p.head("name namespace created labels annotations selector")
	p.put(0, "Replicas:\t%d desired | %d updated | %d total | %d available | %d unavailable", o.Int("spec", "replicas"),
		o.Int("status", "updatedReplicas"), o.Int("status", "replicas"), o.Int("status", "availableReplicas"), o.Int("status", "unavailableReplicas"))
	p.fields(0, o, field{"StrategyType", "spec.strategy.type"}, field{"MinReadySeconds", "spec.minReadySeconds|0"})
	if r := o.Map("spec", "strategy", "rollingUpdate"); r != nil {
		p.put(0, "RollingUpdateStrategy:\t%v max unavailable, %v max surge", r["maxUnavailable"], r["maxSurge"])
	}
	p.template(o.Map("spec", "template"))
	p.conditions()
	of := func(all []object.Object) string {
		var texts []string
		for _, rs := range all {
			texts = append(texts, fmt.Sprintf("%s (%d/%d replicas created)", rs.Name(), rs.Int("status", "replicas"), rs.Int("spec", "replicas")))
		}
		return orNone(strings.Join(texts, ", "))
	}
	now, before := p.replicaSets(p.ctx, o)
	if now != nil || len(before) > 0 { // no controller has seen it yet
		p.put(0, "OldReplicaSets:\t%s", of(before))
	}
	if now != nil {
		p.put(0, "NewReplicaSet:\t%s", of([]object.Object{now}))
	} else if len(before) > 0 {
		p.put(0, "NewReplicaSet:\t<none>")
	}
	p.told()
}

func (p *page) conditions() {
	all := p.about.Items("status", "conditions")
	if len(all) == 0 {
		return
	}
	p.put(0, "Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------")
	for _, c := range all {
		p.put(1, "%s \t%s\t%s", c.Text("type"), c.Text("status"), c.Text("reason"))
	}
}

// phases counts what belongs to the object, by phase.
func (p *page) phases() {
	selector := object.SelectorOf(p.about.Map("spec", "selector"))
	n := map[string]int{}
	for _, pod := range p.inside("pods") {
		owner := pod.Owner()
		if selector.Matches(pod.Labels()) && owner != nil && owner.UID() == p.about.UID() || owner.Text("uid") == p.about.UID() {
			n[pod.Text("status", "phase")]++
		}
	}
	p.put(0, "Pods Status:\t%d Running / %d Waiting / %d Succeeded / %d Failed", n["Running"], n["Pending"], n["Succeeded"], n["Failed"])
}

func (p *page) replicaSet() {
	p.head("name namespace selector labels annotations controlled")
	p.put(0, "Replicas:\t%d current / %d desired", p.about.Int("status", "replicas"), p.about.Int("spec", "replicas"))
	p.phases()
	p.template(p.about.Map("spec", "template"))
	p.conditions()
	p.told()
}

func (p *page) daemonSet() {
	o := p.about
	p.head("name namespace selector")
	p.put(0, "Node-Selector:\t%s", orNone(strings.Join(pairs(o.Map("spec", "template", "spec", "nodeSelector")), ",")))
	p.head("labels annotations")
	for _, one := range []field{{"Desired Number of Nodes Scheduled", "desiredNumberScheduled"}, {"Current Number of Nodes Scheduled", "currentNumberScheduled"},
		{"Number of Nodes Scheduled with Up-to-date Pods", "updatedNumberScheduled"}, {"Number of Nodes Scheduled with Available Pods", "numberAvailable"}, {"Number of Nodes Misscheduled", "numberMisscheduled"}} {
		p.put(0, "%s: %d", one.title, o.Int("status", one.path))
	}
	p.phases()
	p.template(o.Map("spec", "template"))
	p.told()
}

func (p *page) statefulSet() {
	o := p.about
	p.head("name namespace created selector labels annotations")
	p.put(0, "Replicas:\t%d desired | %d total", o.Int("spec", "replicas"), o.Int("status", "replicas"))
	p.fields(0, o, field{"Update Strategy", "spec.updateStrategy.type"}, field{"  Partition", "spec.updateStrategy.rollingUpdate.partition?"})
	p.phases()
	p.template(o.Map("spec", "template"))
	p.claimTemplates(o.Items("spec", "volumeClaimTemplates"))
	p.told()
}

func (p *page) job() {
	o := p.about
	p.head("name namespace selector labels annotations controlled")
	p.fields(0, o, field{"Parallelism", "spec.parallelism|1"}, field{"Completions", "spec.completions|<unset>"}, field{"Completion Mode", "spec.completionMode?"},
		field{"Suspend", "spec.suspend?"}, field{"Backoff Limit", "spec.backoffLimit?"}, field{"Start Time", "status.startTime?"}, field{"Completed At", "status.completionTime?"})
	if begun, ended := o.Time("status", "startTime"), o.Time("status", "completionTime"); !begun.IsZero() && !ended.IsZero() {
		p.put(0, "Duration:\t%s", object.Age(ended.Sub(begun)))
	}
	p.deadline(o.Map("spec"))
	p.put(0, "Pods Statuses:\t%d Active (%d Ready) / %d Succeeded / %d Failed", o.Int("status", "active"), o.Int("status", "ready"), o.Int("status", "succeeded"), o.Int("status", "failed"))
	p.template(o.Map("spec", "template"))
	p.told()
}

// deadline tells how long a job may run.
func (p *page) deadline(spec object.Map) {
	if n := spec["activeDeadlineSeconds"]; n != nil {
		p.put(0, "Active Deadline Seconds:\t%vs", n)
	}
}

func (p *page) cronJob() {
	o := p.about
	p.head("name namespace labels annotations")
	p.fields(0, o, field{"Schedule", "spec.schedule"}, field{"Concurrency Policy", "spec.concurrencyPolicy"})
	p.put(0, "Suspend:\t%s", titled(fmt.Sprint(o.True("spec", "suspend"))))
	deadline := "<unset>"
	if n := o.At("spec", "startingDeadlineSeconds"); n != nil {
		deadline = fmt.Sprintf("%vs", n)
	}
	p.fields(0, o,
		field{"Successful Job History Limit", "spec.successfulJobsHistoryLimit|3"}, field{"Failed Job History Limit", "spec.failedJobsHistoryLimit|1"})
	p.put(0, "Starting Deadline Seconds:\t%s", deadline)
	p.fields(0, o, field{"Selector", "spec.jobTemplate.spec.selector|<unset>"},
		field{"Parallelism", "spec.jobTemplate.spec.parallelism|<unset>"}, field{"Completions", "spec.jobTemplate.spec.completions|<unset>"})
	p.deadline(o.Map("spec", "jobTemplate", "spec"))
	p.template(o.Map("spec", "jobTemplate", "spec", "template"))
	p.fields(0, o, field{"Last Schedule Time", "status.lastScheduleTime|<unset>"}, field{"Active Jobs", "status.active.name|<none>"})
	p.told()
}

func (p *page) service() {
	o := p.about
	p.head("name namespace labels annotations selector")
	p.fields(0, o, field{"Type", "spec.type"}, field{"IP Family Policy", "spec.ipFamilyPolicy?"}, field{"IP Families", "spec.ipFamilies|<none>"},
		field{"IP", "spec.clusterIP"}, field{"IPs", "spec.clusterIPs|<none>"}, field{"External IPs", "spec.externalIPs?"}, field{"Desired LoadBalancer IP", "spec.loadBalancerIP?"},
		field{"LoadBalancer Ingress", "status.loadBalancer.ingress.ip?"}, field{"External Name", "spec.externalName?"})
	slicesOf := p.inside("endpointslices")
	for _, port := range o.Items("spec", "ports") {
		name, protocol := cmp.Or(port.Text("name"), "<unset>"), cmp.Or(port.Text("protocol"), "TCP")
		p.put(0, "Port:\t%s\t%d/%s", name, port.Int("port"), protocol)
		p.put(0, "TargetPort:\t%v/%s", port["targetPort"], protocol)
		if n := port.Int("nodePort"); n != 0 {
			p.put(0, "NodePort:\t%s\t%d/%s", name, n, protocol)
		}
		p.put(0, "Endpoints:\t%s", reached(slicesOf, o.Name(), port.Text("name")))
	}
	p.fields(0, o, field{"Session Affinity", "spec.sessionAffinity"}, field{"External Traffic Policy", "spec.externalTrafficPolicy?"}, field{"Internal Traffic Policy", "spec.internalTrafficPolicy?"})
	p.told()
}

// reached are the addresses behind a port of a service, the first three of them.
func reached(all []object.Object, service, port string) string {
	found, known := []string{}, false
	for _, slice := range all {
		if slice.Labels()["kubernetes.io/service-name"] != service {
			continue
		}
		known = true
		for _, behind := range slice.Items("ports") {
			if behind.Text("name") != port {
				continue
			}
			for _, e := range slice.Items("endpoints") {
				if ready, is := e.At("conditions", "ready").(bool); is && !ready {
					continue
				}
				for _, address := range texts(e.List("addresses")) {
					found = append(found, fmt.Sprintf("%s:%v", address, behind["port"]))
				}
			}
		}
	}
	if len(found) > 3 {
		return strings.Join(found[:3], ",") + fmt.Sprintf(" + %d more...", len(found)-3)
	}
	if !known {
		return "<none>"
	}
	return strings.Join(found, ",")
}
