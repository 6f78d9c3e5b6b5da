package web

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

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

// view is the data of a template.
type view = map[string]any

// refreshHeader marks the request of a page that updates itself. The response has no frame. On the
// board, the value lists the rows that the page already has.
const refreshHeader = "X-Quorumlab-Refresh"

// page is a rendered template, without the site's frame.
type page struct {
	status int
	title  string
	body   []byte
}

// render responds with a page. If data has a "Problem", the page shows it in the form that was posted.
func (c *call) render(status int, name, title string, data any) (err error) {
	var body bytes.Buffer
	if err := c.pages.ExecuteTemplate(&body, name+".html", data); err != nil {
		return err
	}
	p := page{status, title, body.Bytes()}
	values, _ := data.(view)
	if problem, ok := values["Problem"].(error); ok {
		if p.body, err = c.refusal(problem, "").markUp(p.body); err != nil {
			return err
		}
	}
	return c.respond(p)
}

var siteNavigation = regexp.MustCompile(`(?s)<header\b.*</header>|<footer\b.*</footer>`)

func (c *call) respond(p page) error {
	if c.captured != nil {
		*c.captured = p
		return nil
	}
	if c.Request().Header.Get(refreshHeader) == "" {
		title := "<title>" + template.HTMLEscapeString(p.title) + " · "
		frame := bytes.Replace(c.before, []byte("<title>"), []byte(title), 1)
		after := c.after
		if c.inLMS() { // the site's other pages refuse to be shown in a frame
			frame, after = siteNavigation.ReplaceAll(frame, nil), siteNavigation.ReplaceAll(after, nil)
		}
		p.body = slices.Concat(frame, []byte(slotBegins), p.body, []byte(slotEnds), after)
	}
	return c.compressed(p.status, echo.MIMETextHTMLCharsetUTF8, p.body)
}

// compressed responds with a body, which it compresses if the client supports that.
func (c *call) compressed(status int, contentType string, body []byte) (err error) {
	c.Response().Header().Add("Vary", "Accept-Encoding")
	if len(body) > 1400 && acceptsGzip(c.Request()) {
		if body, err = workshop.Compress(body); err != nil {
			return err
		}
		c.Response().Header().Set("Content-Encoding", "gzip")
	}
	return c.Blob(status, contentType, body)
}

// attachment responds with a file to download.
func (c *call) attachment(name, contentType string, body []byte) error {
	c.Response().Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
	return c.compressed(http.StatusOK, contentType, body)
}

// renderInWorkshop responds with a page of the workshop, under its name and tabs.
func (c *call) renderInWorkshop(status int, name string, data view) (err error) {
	w := c.workshop
	if data["MissingLabs"], err = c.missingLabs(w.ID); err != nil {
		return err
	}
	if data["StorageWarning"], err = c.Store.StorageWarning(c.ctx(), w.ID); err != nil {
		return err
	}
	if data["Groups"], err = c.Store.People.Groups(c.ctx(), w.ID); err != nil {
		return err
	}
	tabs := navigationOf(w, name)
	maps.Copy(data, view{
		"Workshop": w, "Sections": w.Sections, "Navigation": tabs, "State": w.State(c.Store.Now()),
		"Base": c.subpath() + "/class/w/" + w.ID, "Manages": w.Role >= workshop.RoleInstructor,
		"Owns":  w.Role == workshop.RoleOwner,
		"Query": c.QueryParams(),
	})
	return c.render(status, name, tabs.title, data)
}

// redirectTo redirects to a page of the workshop.
func (c *call) redirectTo(page string) error {
	return c.Redirect(http.StatusSeeOther, "/class/w/"+c.workshop.ID+page)
}

// saved returns err, or redirects to a page of the workshop that confirms the change.
func (c *call) saved(err error, page string) error {
	if err != nil {
		return err
	}
	return c.redirectTo(page + "?saved=1")
}

// question is a confirmation page.
type question struct {
	Title, Text, Yes string
	Cancel           string // a page of the workshop, or a path if the request has no workshop
	AwaitsScript     bool   // the button stays disabled until the page's script has had its chance to add a warning

	Impact *impactView // optional
	Notice string      // a warning, or why it is asked again
	// Without is the label of a second button. If it is set, the first button adds the field "apply".
	Without string
}

// wantsConfirmation reports whether the form wants a confirmation first. Forms opt in, so that scripts written
// against a release keep working.
func (c *call) wantsConfirmation() bool { return c.FormValue("ask") != "" }

// confirm shows a question whose button submits the same form again, without asking.
func (c *call) confirm(q question) error {
	fields := maps.Clone(c.Request().PostForm)
	delete(fields, "ask")
	if c.workshop != nil {
		q.Cancel = "/class/w/" + c.workshop.ID + q.Cancel
	}
	fields.Set(formPageField, cmp.Or(c.formPage(), q.Cancel))
	return c.render(http.StatusOK, "confirm", q.Title, view{"Question": q, "Fields": fields})
}

const pageSize = 50

// pager describes one page of a list. Previous and Next are query strings, or empty at the ends.
type pager struct {
	First, Last, Total int
	Previous, Next     string
}

// paginate returns the page that a query selects, or the nearest one that exists.
func paginate[T any](all []T, query url.Values) ([]T, pager) {
	last := max(1, (len(all)+pageSize-1)/pageSize)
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
	from, to := (page-1)*pageSize, min(page*pageSize, len(all))
	return all[from:to], pager{from + 1, to, len(all), link(page - 1), link(page + 1)}
}
