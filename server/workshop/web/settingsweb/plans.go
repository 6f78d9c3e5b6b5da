package settingsweb

import (
	"bytes"
	"embed"
	"html/template"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
)

// This file has ready-made workshops with teaching notes.

// plan is a ready-made workshop.
type plan struct {
	ID, Title, Summary string
	Minutes            int // including discussion and breaks
	Sections           []planSection
}

// planSection is a block of a plan. An item is an exercise's ID, or "lesson:" and a lesson's ID.
type planSection struct {
	Title string
	Items []string
}

func section(title, items string) planSection { return planSection{title, strings.Fields(items)} }

var (
	basics = section("Keys and leaders",
		"lesson:put-and-get put-and-get lesson:leader-and-followers kill-the-leader")
	quorum     = section("Quorum", "lesson:quorum-and-partitions split-six")
	backup     = section("Backup and restore", "lesson:backup-and-restore snapshot-restore")
	membership = section("Health and membership",
		"lesson:health sick-cluster lesson:replace-a-member replace-dead-member")
	kubernetes = section("etcd in Kubernetes",
		"lesson:topologies one-control-plane-down lesson:exam-practice restore-on-a-node")
	replication = section("Replication and consistency",
		"lesson:log-replication slow-follower lesson:consistency stale-read")
	maintenance = section("Certificates and disk space", "lesson:certificates tls-expired lesson:space nospace")
	disaster    = section("Disaster recovery",
		"lesson:disaster force-new-cluster lesson:failure-scenarios incident-two-down")
)

// allPlans lists the plans, the shortest first.
var allPlans = []plan{
	{
		ID: "90-minutes", Title: "90 minutes", Minutes: 90,
		Summary:  "Leader election, quorum, and a first backup and restore.",
		Sections: []planSection{basics, quorum, backup},
	},
	{
		ID: "half-day", Title: "Half a day", Minutes: 210,
		Summary:  "Adds health checks, replacing a member, and etcd in Kubernetes.",
		Sections: []planSection{basics, quorum, membership, backup, kubernetes},
	},
	{
		ID: "full-day", Title: "A full day", Minutes: 450,
		Summary:  "Adds replication, certificates, disk space and disaster recovery.",
		Sections: []planSection{basics, replication, quorum, membership, maintenance, backup, kubernetes, disaster},
	},
}

// findPlan returns nil for an unknown ID.
func findPlan(id string) *plan {
	for i := range allPlans {
		if allPlans[i].ID == id {
			return &allPlans[i]
		}
	}
	return nil
}

//go:embed notes
var notes embed.FS

// Notes renders the teaching notes: the plan's schedule, the preparation, and notes on each section.
func (p *plan) Notes() (template.HTML, error) {
	names := []string{p.ID, "preparation"}
	for _, s := range p.Sections {
		names = append(names, strings.ReplaceAll(strings.ToLower(s.Title), " ", "-"))
	}
	var html bytes.Buffer
	markdown := goldmark.New(goldmark.WithExtensions(extension.Table))
	for _, name := range names {
		source, err := notes.ReadFile("notes/" + name + ".md")
		if err != nil {
			return "", err
		}
		if err := markdown.Convert(source, &html); err != nil {
			return "", err
		}
	}
	return template.HTML(html.String()), nil
}
