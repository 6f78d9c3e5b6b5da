package web_test

import (
	"encoding/base64"
	"net/url"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
)

const rosterPath = "/people/roster"

func namesOf(c *Course) string {
	people, err := c.Store.Records.Learners(c.T.Context(), c.ID)
	NoError(c.T, err)
	var all []string
	for _, l := range people {
		all = append(all, l.Name+"/"+l.Key)
	}
	return strings.Join(all, "; ")
}

func TestAssigningRosterColumns(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	text := "sure=1&text=" + url.QueryEscape("Who,Badge,Contact,Day\nAda,A7,a@example.org,Mon\nBen,B8,b@example.org,Tue")
	page := submitFrom(c, "/people", 422, rosterPath, text)
	ExpectText(t, page, "Choose what each column contains.", "Ada · Ben")
	ExpectNoText(t, page, `name="sure"`)

	columns := "&skip=1&column-0=Full name&column-2=Email address&column-3=Group&column-1="
	page = submitFrom(c, rosterPath, 422, rosterPath, hiddenFields(page)+columns+"Full name")
	expectInvalid(t, page, "column-1")
	page = submitFrom(c, rosterPath, 200, rosterPath, hiddenFields(page)+columns+"ID number")
	ExpectText(t, page, "2 new", "<td>A7</td><td>a@example.org</td><td>Mon</td><td>New</td>")

	changed := submitFrom(c, rosterPath, 200, rosterPath, hiddenFields(page)+columns+"&sure=1")
	ExpectText(t, changed, "Nothing was imported yet")
	submitFrom(c, rosterPath, 303, rosterPath, hiddenFields(page)+columns+"ID number&sure=1")
	if got := namesOf(c); got != "Ada/a7; Ben/b8" {
		t.Errorf("imported %q", got)
	}
}

func TestCorrectingDetectedRosterColumns(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := submitFrom(c, "/people", 200, rosterPath, "text=Ada, Example\nBen, Sample")
	ExpectText(t, page, ">Example Ada</th>", "read as “Last, First”")
	page = submitFrom(c, rosterPath, 200, rosterPath, hiddenFields(page)+"&column-0=First name&column-1=Last name")
	ExpectText(t, page, ">Ada Example</th>")
	ExpectNoText(t, page, "read as “Last, First”")
}

func TestARosterInACodePageWaitsForItsEncoding(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	file := base64.StdEncoding.EncodeToString([]byte("Nom;Pr\xe9nom\r\nY\xfdlmaz;Ay\xfee\r\n"))
	for _, encoding := range []string{"", "unknown"} {
		page := submitFrom(c, "/people", 422, rosterPath, "sure=1&encoding="+encoding+"&data="+url.QueryEscape(file))
		ExpectText(t, page, "Choose the encoding in which", "Ayþe", "Ayşe")
		ExpectNoText(t, page, `name="sure"`, "checked")
	}
	page := submitFrom(c, "/people", 200, rosterPath, "encoding=Windows-1252&data="+url.QueryEscape(file))
	ExpectText(t, page, ">Ayþe Yýlmaz</th>")
	page = submitFrom(c, rosterPath, 200, rosterPath, hiddenFields(page)+"&encoding=Windows-1254&column-1=&sure=1")
	ExpectText(t, page, "Nothing was imported yet", ">Ayşe Yılmaz</th>")
	if got := namesOf(c); got != "" {
		t.Fatalf("imported %q before its preview", got)
	}
	submitFrom(c, rosterPath, 303, rosterPath, hiddenFields(page)+"&encoding=Windows-1254&sure=1")
	if got := namesOf(c); got != "Ayşe Yılmaz/ayşe yılmaz" {
		t.Errorf("imported %q", got)
	}
}

func TestCorrectingTheEncodingKeepsAssignedColumns(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	file := base64.StdEncoding.EncodeToString([]byte("Kim;Rozet\r\nAy\xfee;A7\r\n"))
	columns := "&skip=1&column-0=Full name&column-1=ID number"
	page := submitFrom(c, "/people", 200, rosterPath, "encoding=Windows-1252&data="+url.QueryEscape(file)+columns)
	page = submitFrom(c, rosterPath, 200, rosterPath, hiddenFields(page)+"&encoding=Windows-1254"+columns)
	ExpectText(t, page, ">Ayşe</th>")
}

func TestARosterIsEitherAFileOrText(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	status, page := c.Upload(rosterPath, []byte("Ada\n"), "text=Ben&sure=1")
	if got := namesOf(c); status != 422 || got != "" {
		t.Errorf("got status %d, and imported %q", status, got)
	}
	ExpectText(t, page, "not both")
}

func TestAnUnreadableRosterReturnsToItsField(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := submitFrom(c, "/people", 422, rosterPath, "text=%25PDF-1.7")
	expectInvalid(t, page, "text")
	ExpectText(t, page, "This is a PDF", ">%PDF-1.7</textarea>")
	expectInvalid(t, submitFrom(c, "/people", 422, rosterPath, "text="), "file")
}

func TestImportingAddressesAgainKeepsChosenNames(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.ImportFile("addresses.txt")
	Execute(t, c.Store, "UPDATE learners SET name = 'Ada', name_key = 'ada' WHERE email = 'ada@example.org'")
	c.ImportFile("addresses.txt")
	if got := namesOf(c); got != "Ada/ada@example.org; ben@example.org/ben@example.org" {
		t.Errorf("got %q", got)
	}
}
