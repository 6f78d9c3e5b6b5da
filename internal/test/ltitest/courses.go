package ltitest

import (
	"cmp"
	"net/http"
	"slices"
)

// Link is a resource link: an activity in a course.
type Link struct {
	ID                   string // assigned by the platform
	ClientID, Title, URL string
	Custom               map[string]string

	// A link has a line item if Maximum is positive.
	Maximum                float64
	Label, ResourceID, Tag string
}

type course struct {
	id, title string
	history   []string // the courses that it was copied from, latest first
	members   []Member
	groups    []string // a Moodle group's ID is its position, from 1
	links     []Link
	items     []*lineItem
}

// AddCourse adds an empty course and returns its ID.
func (p *Platform) AddCourse(title string) string {
	defer p.lock()()
	return p.addCourse(title).id
}

func (p *Platform) addCourse(title string) *course {
	c := &course{id: p.newID("course"), title: title}
	p.courses[c.id] = c
	return c
}

// CopyCourse returns the ID of a new course with the same links under new IDs, and without members or grades.
func (p *Platform) CopyCourse(courseID string) string {
	defer p.lock()()
	return p.copyCourse(p.course(courseID))
}

func (p *Platform) copyCourse(from *course) string {
	c := p.addCourse(from.title + " (copy)")
	c.history = append([]string{from.id}, from.history...)
	for _, link := range from.links {
		p.addLink(c, link)
	}
	return c.id
}

// ResetCourse is Moodle's course reset: the course keeps its ID and links, and loses its students and grades.
func (p *Platform) ResetCourse(courseID string) {
	defer p.lock()()
	c := p.course(courseID)
	c.members = slices.DeleteFunc(c.members, func(m Member) bool { return m.Role == Learner })
	for _, item := range c.items {
		clear(item.points)
	}
}

// EndEnrollments makes all students inactive, as at the end of a term.
func (p *Platform) EndEnrollments(courseID string) {
	defer p.lock()()
	members := p.course(courseID).members
	for i, m := range members {
		members[i].Inactive = m.Inactive || m.Role == Learner
	}
}

// SetMember adds a member, or replaces the one with the same ID.
func (p *Platform) SetMember(courseID string, m Member) {
	defer p.lock()()
	p.course(courseID).setMember(m)
}

// DropMember removes a user from the roster. The user can still launch, but without a course role.
func (p *Platform) DropMember(courseID, userID string) {
	defer p.lock()()
	p.course(courseID).dropMember(userID)
}

// AddLink adds a link without Deep Linking, and returns it with its ID.
func (p *Platform) AddLink(courseID string, link Link) Link {
	defer p.lock()()
	return p.addLink(p.course(courseID), link)
}

func (p *Platform) addLink(c *course, link Link) Link {
	link.ID = p.newID("link")
	c.links = append(c.links, link)
	if link.Maximum > 0 {
		p.addLineItem(c, link.ClientID, &lineItem{
			Label: cmp.Or(link.Label, link.Title), Maximum: link.Maximum,
			LinkID: link.ID, ResourceID: link.ResourceID, Tag: link.Tag,
		})
	}
	return link
}

// Links returns the links of a course, oldest first.
func (p *Platform) Links(courseID string) []Link {
	defer p.lock()()
	return slices.Clone(p.course(courseID).links)
}

func (p *Platform) course(id string) *course {
	if p.courses[id] == nil {
		panic("ltitest: unknown course " + id)
	}
	return p.courses[id]
}

func (p *Platform) inCourse(serve func(http.ResponseWriter, *http.Request, *course) error) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if c := p.courses[r.PathValue("course")]; c != nil {
			return serve(w, r, c)
		}
		return refusal{http.StatusNotFound, "unknown course"}
	}
}

func (c *course) member(id string) (Member, bool) {
	return find(c.members, func(m Member) bool { return m.ID == id })
}

func (c *course) link(id string) (Link, bool) {
	return find(c.links, func(l Link) bool { return l.ID == id })
}

func (c *course) setMember(m Member) {
	c.dropMember(m.ID)
	c.members = append(c.members, m)
}

func (c *course) dropMember(id string) {
	c.members = slices.DeleteFunc(c.members, func(m Member) bool { return m.ID == id })
}

func find[T any](list []T, match func(T) bool) (found T, ok bool) {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i], true
	}
	return found, false
}
