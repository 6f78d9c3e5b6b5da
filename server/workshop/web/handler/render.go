package handler

import (
	"bytes"
	"cmp"
	"html/template"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
)

// View is the data of a template.
type View = map[string]any

// RefreshHeader marks the request of a page that updates itself. The response has no frame. On the
// board, the value lists the rows that the page already has.
const RefreshHeader = "X-Quorumlab-Refresh"

// page is a rendered template, without the site's frame.
type page struct {
	status int
	title  string
	body   []byte
}

// RenderPage responds with a page. If data has a "Problem", the page shows it in the form that was posted.
func (c *Call) RenderPage(status int, name, title string, data any) (err error) {
	var body bytes.Buffer
	if err := c.pages.ExecuteTemplate(&body, name+".html", data); err != nil {
		return err
	}
	p := page{status, title, body.Bytes()}
	values, _ := data.(View)
	if problem, ok := values["Problem"].(error); ok {
		if p.body, err = c.refusal(problem, "").markUp(p.body); err != nil {
			return err
		}
	}
	return c.respond(p)
}

var siteNavigation = regexp.MustCompile(`(?s)<header\b.*</header>|<footer\b.*</footer>`)

func (c *Call) respond(p page) error {
	if c.captured != nil {
		*c.captured = p
		return nil
	}
	if c.Request().Header.Get(RefreshHeader) == "" {
		if c.Request().Method == http.MethodGet { // the response to a form must return its values unchanged
			p.body = bytes.Map(replaceControl, p.body)
		}
		title := "<title>" + template.HTMLEscapeString(p.title) + " · "
		frame := bytes.Replace(c.before, []byte("<title>"), []byte(title), 1)
		after := c.after
		if c.inLMS() { // the site's other pages refuse to be shown in a frame
			frame, after = siteNavigation.ReplaceAll(frame, nil), siteNavigation.ReplaceAll(after, nil)
		}
		p.body = slices.Concat(frame, []byte(slotBegins), p.body, []byte(slotEnds), after)
	}
	return c.Compressed(p.status, echo.MIMETextHTMLCharsetUTF8, p.body)
}

// replaceControl keeps a learner's commands and their output from putting control characters into a page. They are
// invalid in HTML, and a terminal would obey them if the page were saved and printed there.
func replaceControl(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\r' && r != '\t' {
		return unicode.ReplacementChar
	}
	return r
}

// Compressed responds with a body, which it compresses if the client supports that.
func (c *Call) Compressed(status int, contentType string, body []byte) (err error) {
	c.Response().Header().Add("Vary", "Accept-Encoding")
	if len(body) > 1400 && AcceptsGzip(c.Request()) {
		if body, err = workshop.Compress(body); err != nil {
			return err
		}
		c.Response().Header().Set("Content-Encoding", "gzip")
	}
	return c.Blob(status, contentType, body)
}

// Download responds with a file to download.
func (c *Call) Download(name, contentType string, body []byte) error {
	c.Response().Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
	return c.Compressed(http.StatusOK, contentType, body)
}

// RenderInWorkshop responds with a page of the workshop, under its name and tabs.
func (c *Call) RenderInWorkshop(status int, name string, data View) (err error) {
	w := c.Workshop
	if data["MissingLabs"], err = c.MissingLabs(w.ID); err != nil {
		return err
	}
	if data["StorageWarning"], err = c.Store.StorageWarning(c.Ctx(), w.ID); err != nil {
		return err
	}
	if data["Groups"], err = c.Store.People.Groups(c.Ctx(), w.ID); err != nil {
		return err
	}
	courses, err := c.Store.LTI.Courses(c.Ctx(), w.ID)
	if err != nil {
		return err
	}
	tabs := navigationOf(w, len(courses) > 0, name)
	maps.Copy(data, View{
		"Workshop": w, "Sections": w.Sections, "Navigation": tabs, "State": w.State(c.Store.Now()),
		"Base": c.Subpath() + "/class/w/" + w.ID, "Manages": w.Role >= workshop.RoleInstructor,
		"Owns":  w.Role == workshop.RoleOwner,
		"Query": c.QueryParams(),
	})
	return c.RenderPage(status, name, tabs.title, data)
}

// RedirectTo redirects to a page of the workshop.
func (c *Call) RedirectTo(page string) error {
	return c.Redirect(http.StatusSeeOther, "/class/w/"+c.Workshop.ID+page)
}

// Saved returns err, or redirects to a page of the workshop that confirms the change.
func (c *Call) Saved(err error, page string) error {
	if err != nil {
		return err
	}
	return c.RedirectTo(page + "?saved=1")
}

// Question is a confirmation page.
type Question struct {
	Title, Text, Yes string
	Cancel           string // a page of the workshop, or a path if the request has no workshop
	AwaitsScript     bool   // the button stays disabled until the page's script has had its chance to add a warning

	Impact *ImpactView // optional
	Notice string      // a warning, or why it is asked again
	// Without is the label of a second button. If it is set, the first button adds the field "apply".
	Without string
}

// WantsConfirmation reports whether the form wants a confirmation first. Forms opt in, so that scripts written
// against a release keep working.
func (c *Call) WantsConfirmation() bool { return c.FormValue("ask") != "" }

// Confirm shows a question whose button submits the same form again, without asking.
func (c *Call) Confirm(q Question) error {
	fields := maps.Clone(c.Request().PostForm)
	delete(fields, "ask")
	if c.Workshop != nil {
		q.Cancel = "/class/w/" + c.Workshop.ID + q.Cancel
	}
	fields.Set(formPageField, cmp.Or(c.formPage(), q.Cancel))
	return c.RenderPage(http.StatusOK, "confirm", q.Title, View{"Question": q, "Fields": fields})
}

const PageSize = 50

// pager describes one page of a list. Previous and Next are query strings, or empty at the ends.
type pager struct {
	First, Last, Total int
	Previous, Next     string
}

// Paginate returns the page that a query selects, or the nearest one that exists.
func Paginate[T any](all []T, query url.Values) ([]T, pager) {
	last := max(1, (len(all)+PageSize-1)/PageSize)
	page, _ := strconv.Atoi(query.Get("page"))
	page = max(1, min(page, last))
	link := func(n int) string {
		if n < 1 || n > last {
			return ""
		}
		changed := maps.Clone(query)
		changed.Del("saved")
		changed.Set("page", strconv.Itoa(n))
		return "?" + changed.Encode()
	}
	from, to := (page-1)*PageSize, min(page*PageSize, len(all))
	return all[from:to], pager{from + 1, to, len(all), link(page - 1), link(page + 1)}
}

// ImpactView is the part of a confirmation that shows what the change does.
type ImpactView struct {
	workshop.Impact
	Titles                   map[string]string // by item key
	MoreGrades, MoreAttempts int               // not shown
}

func AcceptsGzip(r *http.Request) bool {
	accepted := strings.ToLower(strings.Join(r.Header.Values("Accept-Encoding"), ","))
	for coding := range strings.SplitSeq(strings.ReplaceAll(accepted, " ", ""), ",") {
		if name, weight, weighted := strings.Cut(coding, ";q="); name == "gzip" {
			quality, err := strconv.ParseFloat(weight, 64)
			return !weighted || err == nil && quality > 0
		}
	}
	return false
}
