package sheet

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// entries lists each entry as name/ID/address/group, followed by the problems.
func entries(roster *Roster, err error) string {
	if err != nil {
		return err.Error()
	}
	var all []string
	for _, e := range roster.Entries {
		all = append(all, strings.TrimRight(strings.Join([]string{e.Name, e.Identifier(), e.Email, e.Group}, "/"), "/"))
	}
	for _, problem := range roster.Problems {
		all = append(all, problem.Text)
	}
	return strings.Join(all, "; ")
}

func TestIDsAddressesAndGroupsOfFiles(t *testing.T) {
	const two = "Ada Example//ada@example.org; Ben Sample//ben@example.org"
	for file, want := range map[string]string{
		"long-ids.xlsx":       "Ann Lee/202301010101; Bo Chen/202302010102; Cy Rao/202303010103",
		"placeholder-ids.csv": "Ada Example/1001/ada@example.org; Ben Sample//ben@example.org; Cleo Muster//cleo@example.org",
		"last-first.txt":      "Zoe Example; Ben Sample; Cleo Muster",
		"employees.csv":       two,
		"meeting.csv":         two,
		"addresses.txt":       "ada@example.org//ada@example.org; ben@example.org//ben@example.org",
		"canvas.csv":          "Ada Example/0012//Sec 1; Ben Sample, Jr./0013//Sec 2",
	} {
		data, err := os.ReadFile("testdata/" + file)
		if got := entries(read(data)); err != nil || got != want {
			t.Errorf("%s: got %q (%v), want %q", file, got, err, want)
		}
	}
}

func TestIDsAddressesAndGroupsOfTexts(t *testing.T) {
	for text, want := range map[string]string{
		"Name,ID\nA,-\nB,-\nC,#N/A\nD,TBD\nE,0\nF,0\nG,NA1": "A; B; C; D; E; F; G/NA1",
		"Name,ID\nA,0\nB,1":                                                       "A/0; B/1",
		"Name,Login\nNoor Ali,na\nB,n/a\nC,none":                                  "Noor Ali/na; B; C",
		"García López, María\nLee, Ann\nCher":                                     "María García López; Ann Lee; Cher",
		"Manager Name,Attendee Name,Employee No.\nMax,Ada,7":                      "Ada/7",
		"Work Email,Email,Name (as shown)\nw@x.org,e@x.org,A":                     "A//e@x.org",
		"a@x.org, b@x.org;c@x.org":                                                "a@x.org//a@x.org; b@x.org//b@x.org; c@x.org//c@x.org",
		"ID,Email,Team\n1,a@x.org,Red":                                            "a@x.org/1/a@x.org/Red",
		"Name,Email\n,a@x.org\nB@X.org,b@x.org":                                   "a@x.org//a@x.org; b@x.org//b@x.org",
		"First name,Last name,School Name,User Name (old),Member Name\nA,B,C,d,E": "A B/d",
		"Ada\nb@x.org":                                       "Ada; b@x.org//b@x.org",
		"Name,Section,Groups\nA,S1,Red\nB,S1,-":              "A///Red; B",
		"Name,Cohort\nA,2026":                                "A///2026",
		"Name,Tutorial 1,Team (123)\nA,10,5":                 "A",
		"Name,Tutorial\nA," + strings.Repeat("x", maxName+1): "A",
	} {
		if got := entries(read([]byte(text))); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestNumbersInWorkbooks(t *testing.T) {
	for _, test := range []struct {
		format string
		value  float64
		want   string
	}{
		{"000000", 1234, "Ada/001234"},
		{"0.00E+00", 202301010101, "Ada/202301010101"},
		{"0.00E+00", 1234567890123456789, "a spreadsheet has shortened"},
	} {
		book := excelize.NewFile()
		style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &test.format})
		err = errors.Join(err, book.SetSheetRow("Sheet1", "A1", &[]any{"Name", "ID"}),
			book.SetSheetRow("Sheet1", "A3", &[]any{"Ada", test.value}), book.SetCellStyle("Sheet1", "B3", "B3", style))
		data, writeErr := book.WriteToBuffer()
		if err = errors.Join(err, writeErr); err != nil {
			t.Fatal(err)
		}
		if got := entries(read(data.Bytes())); !strings.HasPrefix(got, test.want) {
			t.Errorf("%v as %s: got %q, want %q", test.value, test.format, got, test.want)
		}
	}
}

func TestAssignedColumns(t *testing.T) {
	f, err := Open([]byte("Class of spring\nWho;Badge;Contact;Day\nAda;7;a@x.org;Mon\nBen;8;b@x.org;Tue\n"), "")
	if err != nil {
		t.Fatal(err)
	}
	if guess := f.Layout(); f.Doubt() == nil || !guess.Equal(Layout{2, []string{"", "", EmailAddress, ""}}) {
		t.Errorf("guessed %q, with the doubt %v", guess.Columns, f.Doubt())
	}
	for want, layout := range map[string]Layout{
		"Ada/7/a@x.org/Mon; Ben/8/b@x.org/Tue": {2, []string{fullName, IDNumber, EmailAddress, group}},
		"Ben":                                  {3, []string{fullName}},
		"only one column can be used as “Full name”":                  {2, []string{fullName, fullName}},
		"choose one of the listed uses":                               {2, []string{"Shoe size"}},
		"choose the column that has the names or the email addresses": {2, []string{"", IDNumber}},
		"choose the row of the first person":                          {5, []string{fullName}},
	} {
		if got := entries(f.Read(layout)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAddressesNeverRename(t *testing.T) {
	have := []Person{
		{ID: "chose a name", Name: "Ada Example", Key: "a@x.org", Email: "a@x.org"},
		{ID: "has an ID", Name: "Ben Sample", Key: "1002", Email: "B@x.org"},
		{ID: "not joined", Name: "c@x.org", Key: "c@x.org", Email: "c@x.org"},
	}
	compare := func(text string) Plan {
		roster, err := read([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return Compare(have, roster)
	}
	plan := compare("a@x.org\nb@x.org\nc@x.org")
	if len(plan.Unchanged) != len(have) {
		t.Fatalf("got %+v", plan)
	}
	for _, c := range plan.Unchanged {
		if c.After.Name != c.Before.Name || c.After.Key != c.Before.Key {
			t.Errorf("%+v became %+v", c.Before, c.After)
		}
	}
	plan = compare("Name,ID,Email\nCleo Muster,1003,c@x.org")
	if want := (Person{"not joined", "Cleo Muster", "1003", "c@x.org"}); len(plan.Renamed) != 1 || plan.Renamed[0].After != want {
		t.Errorf("a later list with names gave %+v", plan)
	}
}
