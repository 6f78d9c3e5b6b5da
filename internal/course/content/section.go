package content

import (
	"fmt"
	"strings"
)

// Section returns the heading with the given current or former anchor. The error lists the lesson's anchors.
func (l *Lesson) Section(anchor string) (Heading, error) {
	var known []string
	for _, heading := range flattenHeadings(l.Contents) {
		if heading.ID == anchor || heading.ID == l.formerAnchors[anchor] {
			return heading, nil
		}
		known = append(known, heading.ID)
	}
	if l.formerAnchors[anchor] == topAnchor {
		return Heading{ID: anchor, Title: l.Title}, nil
	}
	return Heading{}, fmt.Errorf("lesson %q has no heading with the anchor %q; its anchors are %s",
		l.ID, anchor, strings.Join(known, ", "))
}

func flattenHeadings(headings []Heading) (all []Heading) {
	for _, heading := range headings {
		all = append(append(all, heading), flattenHeadings(heading.Children)...)
	}
	return all
}
