package web

import (
	"errors"
	"net/http"
	"time"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/peoplestore"
)

// certificatePath is followed by a link's secret, which the request log omits.
const certificatePath = "/certificate/"

// certificate is a learner's current result and their public links.
type certificate struct {
	workshop.Completion
	Learner    *workshop.Learner
	Title      string
	FromRoster bool // the name
	SignsIn    peoplestore.SignInMethods
	Links      []certificateLink
}

type certificateLink struct {
	Path    string    `json:"-"`
	URL     string    `json:"url"`
	Created time.Time `json:"created"`
}

// certificateOf takes what the caller has already loaded, because the learner's page refreshes itself.
func (c *call) certificateOf(
	w *workshop.Workshop, l *workshop.Learner, parts workshop.Parts, results map[string]*workshop.Standing,
) (*certificate, error) {
	cert := &certificate{Completion: w.Completion(parts, results), Learner: l, Title: w.Title}
	links, err := c.Store.Grades.CertificateLinks(c.ctx(), l)
	for _, link := range links {
		path := certificatePath + link.Secret
		cert.Links = append(cert.Links, certificateLink{path, c.address(path), link.Created.UTC()})
	}
	if err == nil && cert.Reached {
		cert.FromRoster, err = c.Store.Grades.NameIsFromRoster(c.ctx(), l)
	}
	if err == nil && cert.Reached {
		cert.SignsIn, err = c.Store.People.SignInMethodsOf(c.ctx(), l)
	}
	return cert, err
}

func (c *call) loadCertificate(l *workshop.Learner) (*certificate, error) {
	w, err := c.Store.Workshops.WorkshopOf(c.ctx(), l)
	if err != nil {
		return nil, err
	}
	parts, err := c.partsOf(w)
	if err != nil {
		return nil, err
	}
	results, err := c.Store.Grades.StandingsOf(c.ctx(), w, l)
	if err != nil {
		return nil, err
	}
	return c.certificateOf(w, l, parts, results[l.ID])
}

// showCertificate responds in the same way whatever makes a certificate unavailable, because the reason is private.
func (c *call) showCertificate() error {
	c.Response().Header().Set("X-Robots-Tag", "noindex")
	var cert *certificate
	l, err := c.Store.Grades.ByCertificateLink(c.ctx(), c.Param("word"))
	if err == nil {
		cert, err = c.loadCertificate(l)
	}
	if errors.Is(err, workshop.ErrNone) || err == nil && !cert.Reached {
		return c.render(http.StatusNotFound, "no-certificate", "No certificate", nil)
	} else if err != nil {
		return err
	}
	return c.render(http.StatusOK, "certificate", "Certificate of completion", view{
		"Certificate": cert, "Address": c.address(certificatePath + c.Param("word")), "Now": c.Store.Now(),
	})
}

func (c *call) createCertificateLink() error {
	cert, err := c.loadCertificate(c.who.Learner)
	switch {
	case err != nil:
		return err
	case c.who.Learner.Trial:
		return workshop.Invalid("a preview cannot have a certificate")
	case !cert.Reached:
		return workshop.Invalid("no certificate is available for you at the moment")
	}
	return c.backToMyCertificate(c.Store.Grades.CreateCertificateLink(c.ctx(), c.who.Learner))
}

func (c *call) removeCertificateLink() error {
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Remove the public link?", Yes: "Remove the link", Cancel: "/my/?learner=" + c.who.Learner.EntryID(),
			Text: "The link stops working, also on printed certificates. A new link will have a different address.",
		})
	}
	return c.backToMyCertificate(c.Store.Grades.RemoveCertificateLinks(c.ctx(), c.who.Learner))
}

func (c *call) backToMyCertificate(err error) error {
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.who.Learner.EntryID()+"#certificate")
}

// exportedCertificate is the certificate in a learner's data export.
type exportedCertificate struct {
	Available bool              `json:"available"`
	Percent   float64           `json:"percent,omitempty"`
	Required  int               `json:"required,omitempty"`
	Links     []certificateLink `json:"links,omitempty"`
}

// exportCertificate returns nil if the workshop has no certificates and the learner has no link.
func (c *call) exportCertificate() (*exportedCertificate, error) {
	cert, err := c.loadCertificate(c.who.Learner)
	if err != nil || cert.Required == 0 && cert.Links == nil {
		return nil, err
	}
	return &exportedCertificate{cert.Reached, cert.Percent, cert.Required, cert.Links}, nil
}
