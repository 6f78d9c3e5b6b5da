package handler

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// A handler refuses a form by returning a [workshop.Invalid] error. The response is then the page that has the form,
// with the submitted values and the error. A handler that renders that page itself passes the error as "Problem".

// formPageField names the page of a form where the Referer does not: on a confirmation page, and after an error.
const formPageField = "form-page"

// formPage returns the address of the page that the request came from, without the subpath. It may be empty.
func (c *Call) formPage() string {
	referer, err := url.Parse(c.Request().Referer())
	if err != nil || !strings.HasPrefix(referer.Path, c.Subpath()+"/") {
		referer = &url.URL{}
	}
	from := url.URL{Path: strings.TrimPrefix(referer.Path, c.Subpath()), RawQuery: referer.RawQuery}
	return cmp.Or(c.Request().PostForm.Get(formPageField), from.String())
}

// findPage prepares a GET for one of this package's pages, whose response is discarded. It returns nil for any other
// address, including streams, personal links and sign-ins, which must not be opened as a side effect.
func (c *Call) findPage(address string) (*Call, *Route) {
	target, err := url.Parse(address)
	if err != nil || strings.HasSuffix(target.Path, ".json") || strings.HasPrefix(target.Path, "/api/") ||
		strings.HasPrefix(target.Path, "/join/") || strings.HasPrefix(target.Path, "/lti/") || strings.HasPrefix(target.Path, "/oidc/") {
		return nil, nil
	}
	query := target.Query()
	query.Del("saved")
	query.Del("link") // a secret, which is shown only once
	r := c.Request().Clone(c.Ctx())
	r.Method, r.URL, r.Body = http.MethodGet, &url.URL{Path: target.Path, RawQuery: query.Encode()}, http.NoBody
	r.Form, r.PostForm, r.MultipartForm = nil, nil, nil
	get := c.Echo().NewContext(r, discardedResponse{})
	c.Echo().Router().Find(r.Method, r.URL.Path, get)
	i := slices.IndexFunc(c.routes, func(one Route) bool { return one.Method == r.Method && one.Path == get.Path() })
	if i < 0 {
		return nil, nil
	}
	return &Call{Context: get, Server: c.Server, captured: &page{}}, &c.routes[i]
}

// renderRefusedForm responds with the page of the form that was posted. The page is authorized like any GET. If there is
// no such page, it responds with nothing and returns false.
func (c *Call) renderRefusedForm(problem error) (rendered bool, err error) {
	for _, address := range []string{c.formPage(), c.Request().URL.Path} {
		get, route := c.findPage(address)
		if get == nil || get.serve(route.May, route.Handler) != nil || get.captured.status != http.StatusOK {
			continue
		}
		p := *get.captured
		p.status = http.StatusUnprocessableEntity
		if p.body, err = c.refusal(problem, get.Request().URL.String()).markUp(p.body); err != nil {
			return false, err
		}
		return true, c.respond(p)
	}
	return false, nil
}

// refusal describes the request's form. page is the form's page, or "" if that is the request's own address.
func (c *Call) refusal(problem error, page string) refusal {
	r := c.Request()
	return refusal{problem: problem, root: c.Subpath(), action: r.URL.Path, page: page, values: r.PostForm}
}

type discardedResponse struct{}

func (discardedResponse) Header() http.Header         { return http.Header{} }
func (discardedResponse) Write(p []byte) (int, error) { return len(p), nil }
func (discardedResponse) WriteHeader(int)             {}
