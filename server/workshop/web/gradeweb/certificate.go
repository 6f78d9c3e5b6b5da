package gradeweb

import (
	"errors"
	"net/http"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/web/handler"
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

// CertificateOf takes what the caller has already loaded, because the learner's page refreshes itself.
func CertificateOf(
	c *handler.Call, w *workshop.Workshop, l *workshop.Learner, parts workshop.Parts, results map[string]*workshop.Standing,
) (*certificate, error) {
	cert := &certificate{Completion: w.Completion(parts, results), Learner: l, Title: w.Title}
	links, err := c.Store.Grades.CertificateLinks(c.Ctx(), l)
	for _, link := range links {
		path := certificatePath + link.Secret
		cert.Links = append(cert.Links, certificateLink{path, c.Address(path), link.Created.UTC()})
	}
	if err == nil && cert.Reached {
		cert.FromRoster, err = c.Store.Grades.NameIsFromRoster(c.Ctx(), l)
	}
	if err == nil && cert.Reached {
		cert.SignsIn, err = c.Store.People.SignInMethodsOf(c.Ctx(), l)
	}
	return cert, err
}

func loadCertificate(c *handler.Call, l *workshop.Learner) (*certificate, error) {
	w, err := c.Store.Workshops.WorkshopOf(c.Ctx(), l)
	if err != nil {
		return nil, err
	}
	parts, err := PartsOf(c, w)
	if err != nil {
		return nil, err
	}
	results, err := c.Store.Grades.StandingsOf(c.Ctx(), w, l)
	if err != nil {
		return nil, err
	}
	return CertificateOf(c, w, l, parts, results[l.ID])
}

// ShowCertificate responds in the same way whatever makes a certificate unavailable, because the reason is private.
func ShowCertificate(c *handler.Call) error {
	c.Response().Header().Set("X-Robots-Tag", "noindex")
	var cert *certificate
	l, err := c.Store.Grades.ByCertificateLink(c.Ctx(), c.Param("word"))
	if err == nil {
		cert, err = loadCertificate(c, l)
	}
	if errors.Is(err, workshop.ErrNone) || err == nil && !cert.Reached {
		return c.RenderPage(http.StatusNotFound, "no-certificate", "No certificate", nil)
	} else if err != nil {
		return err
	}
	return c.RenderPage(http.StatusOK, "certificate", "Certificate of completion", handler.View{
		"Certificate": cert, "Address": c.Address(certificatePath + c.Param("word")), "Now": c.Store.Now(),
	})
}

func CreateCertificateLink(c *handler.Call) error {
	cert, err := loadCertificate(c, c.Who.Learner)
	switch {
	case err != nil:
		return err
	case c.Who.Learner.Trial:
		return workshop.Invalid("a preview cannot have a certificate")
	case !cert.Reached:
		return workshop.Invalid("no certificate is available for you at the moment")
	}
	return backToMyCertificate(c, c.Store.Grades.CreateCertificateLink(c.Ctx(), c.Who.Learner))
}

func RemoveCertificateLink(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Remove the public link?", Yes: "Remove the link", Cancel: "/my/?learner=" + c.Who.Learner.EntryID(),
			Text: "The link stops working, also on printed certificates. A new link will have a different address.",
		})
	}
	return backToMyCertificate(c, c.Store.Grades.RemoveCertificateLinks(c.Ctx(), c.Who.Learner))
}

func backToMyCertificate(c *handler.Call, err error) error {
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.Who.Learner.EntryID()+"#certificate")
}

// ExportedCertificate is the certificate in a learner's data export.
type ExportedCertificate struct {
	Available bool              `json:"available"`
	Percent   float64           `json:"percent,omitempty"`
	Required  int               `json:"required,omitempty"`
	Links     []certificateLink `json:"links,omitempty"`
}

// ExportCertificate returns nil if the workshop has no certificates and the learner has no link.
func ExportCertificate(c *handler.Call) (*ExportedCertificate, error) {
	cert, err := loadCertificate(c, c.Who.Learner)
	if err != nil || cert.Required == 0 && cert.Links == nil {
		return nil, err
	}
	return &ExportedCertificate{cert.Reached, cert.Percent, cert.Required, cert.Links}, nil
}
