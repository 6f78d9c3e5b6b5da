package ltitest

import (
	_ "embed"
	"encoding/json"
	"html/template"
	"net/http"
)

//go:embed pages.html
var pagesHTML string

var pages = template.Must(template.New("").Parse(pagesHTML))

func render(w http.ResponseWriter, name string, data any) error {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	return pages.ExecuteTemplate(w, name, data)
}

func (p *Platform) serveAdminPage(w http.ResponseWriter, r *http.Request) error {
	if link := r.FormValue("url"); link != "" {
		return render(w, "admin", p.registrationURL(link))
	}
	return render(w, "admin", "")
}

func (p *Platform) serveCoursePage(w http.ResponseWriter, r *http.Request, c *course) error {
	member, _ := c.member(r.FormValue("user"))
	return render(w, "course", object{
		"ID": c.id, "Title": c.title, "Links": c.links, "User": r.FormValue("user"),
		"CanAdd": member.has(Instructor, Manager, Designer), "Storage": p.mode == Canvas,
	})
}

// serveLaunchPage starts the launch of a link, or Deep Linking if the request names none.
func (p *Platform) serveLaunchPage(w http.ResponseWriter, r *http.Request, c *course) error {
	link, _ := c.link(r.FormValue("link"))
	clientID := link.ClientID
	if r.FormValue("link") == "" && len(p.tools) > 0 {
		clientID = p.tools[len(p.tools)-1].ClientID
	}
	form, err := p.loginForm(r.FormValue("user"), c, clientID, link)
	if err != nil {
		return err
	}
	return render(w, "form", form)
}

func (p *Platform) serveGradebook(w http.ResponseWriter, _ *http.Request, c *course) error {
	return writeJSON(w, http.StatusOK, "application/json", c.gradebook())
}

func (p *Platform) serveScoreLog(w http.ResponseWriter, _ *http.Request) error {
	return writeJSON(w, http.StatusOK, "application/json", append([]Score{}, p.scores...))
}

func (p *Platform) serveOutage(_ http.ResponseWriter, r *http.Request) error {
	return json.NewDecoder(r.Body).Decode(&p.options.Outage)
}

func serveSetMember(_ http.ResponseWriter, r *http.Request, c *course) error {
	m := Member{ID: r.PathValue("user"), Role: Learner}
	if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
		return err
	}
	c.setMember(m)
	return nil
}

func (p *Platform) serveCopy(w http.ResponseWriter, _ *http.Request, c *course) error {
	return writeJSON(w, http.StatusOK, "application/json", p.copyCourse(c))
}

func serveDropMember(_ http.ResponseWriter, r *http.Request, c *course) error {
	c.dropMember(r.PathValue("user"))
	return nil
}
