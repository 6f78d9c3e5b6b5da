package kubectl

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/scheduler"
	"quorumlab/lab/kube/table"
)

// storageStatus writes what volumes and claims are told by, and who keeps them from going.
func (p *page) storageStatus() {
	status := p.about.Text("status", "phase")
	if gone := p.about.Time("metadata", "deletionTimestamp"); !gone.IsZero() {
		status = "Terminating (lasts " + object.Since(p.Now(), gone) + ")"
	}
	p.fields(0, p.about, field{"StorageClass", "spec.storageClassName"})
	p.put(0, "Status:\t%s", status)
}

func (p *page) finalizers() { p.put(0, "Finalizers:\t%v", p.about.List("metadata", "finalizers")) }

func (p *page) persistentVolume() {
	o := p.about
	p.head("name labels annotations")
	p.finalizers()
	p.storageStatus()
	cell := func(header string) string { return table.Cell(o, header) }
	p.put(0, "Claim:\t%s", cell("CLAIM"))
	p.fields(0, o, field{"Reclaim Policy", "spec.persistentVolumeReclaimPolicy"})
	p.put(0, "Access Modes:\t%s", cell("ACCESS MODES"))
	p.fields(0, o, field{"VolumeMode", "spec.volumeMode?"}, field{"Capacity", "spec.capacity.storage"})
	if terms := o.Items("spec", "nodeAffinity", "required", "nodeSelectorTerms"); len(terms) == 0 {
		p.put(0, "Node Affinity:\t<none>")
	} else {
		p.put(0, "Node Affinity:\t\n  Required Terms:\t")
		for i, term := range terms {
			title := fmt.Sprintf("    Term %d:", i)
			for _, e := range term.Items("matchExpressions") {
				line := e.Text("key") + " " + strings.ToLower(e.Text("operator"))
				if values := texts(e.List("values")); len(values) > 0 {
					line += fmt.Sprintf(" %v", values)
				}
				p.put(0, "%s\t%s", title, line)
				title = ""
			}
		}
	}
	p.fields(0, o, field{"Message", "status.message"})
	p.put(0, "Source:")
	p.source(o.Map("spec"))
	p.told()
}

func (p *page) persistentVolumeClaim() {
	o := p.about
	p.head("name namespace")
	p.storageStatus()
	p.fields(0, o, field{"Volume", "spec.volumeName"})
	p.head("labels annotations")
	p.finalizers()
	p.put(0, "Capacity:\t%s\nAccess Modes:\t%s", table.Cell(o, "CAPACITY"), table.Cell(o, "ACCESS MODES"))
	p.fields(0, o, field{"VolumeMode", "spec.volumeMode?"})
	var users []string
	for _, pod := range p.inside("pods") {
		if slices.Contains(scheduler.Claims(pod), o.Name()) {
			users = append(users, pod.Name())
		}
	}
	p.lines("Used By", users)
	p.told()
}

func (p *page) storageClass() {
	o := p.about
	general := "No"
	if strings.HasSuffix(table.Cell(o, "NAME"), "(default)") {
		general = "Yes"
	}
	p.head("name")
	p.put(0, "IsDefaultClass:\t%s", general)
	p.fields(0, o, field{"Annotations", "metadata.annotations|<none>"}, field{"Provisioner", "provisioner"}, field{"Parameters", "parameters|<none>"})
	expands := "<unset>"
	if o["allowVolumeExpansion"] != nil {
		expands = titled(fmt.Sprint(o["allowVolumeExpansion"]))
	}
	p.put(0, "AllowVolumeExpansion:\t%s", expands)
	if options := texts(o.List("mountOptions")); len(options) == 0 {
		p.put(0, "MountOptions:\t<none>")
	} else {
		p.put(0, "MountOptions:\n  %s", strings.Join(options, "\n  "))
	}
	p.fields(0, o, field{"ReclaimPolicy", "reclaimPolicy|Delete"}, field{"VolumeBindingMode", "volumeBindingMode|Immediate"})
	p.told()
}

// claimTemplates describes the claims that each pod of a stateful set has for itself.
func (p *page) claimTemplates(all []object.Object) {
	if len(all) == 0 {
		p.put(0, "Volume Claims:\t<none>")
		return
	}
	p.put(0, "Volume Claims:")
	for _, c := range all {
		p.fields(1, c, field{"Name", "metadata.name"}, field{"StorageClass", "spec.storageClassName"})
		p.pairs("  Labels", c.Map("metadata", "labels"))
		p.pairs("  Annotations", c.Map("metadata", "annotations"))
		p.fields(1, c, field{"Capacity", "spec.resources.requests.storage|<default>"})
		p.put(1, "Access Modes:\t%v", c.List("spec", "accessModes"))
	}
}
