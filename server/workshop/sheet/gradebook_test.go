package sheet

import (
	"encoding/csv"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

func book() *Book {
	return &Book{
		Title:     "Monday",
		Exercises: []Exercise{{"kill", "Kill the leader", 10}, {"full", "The database is full", 5}},
		Rows: []Row{
			{
				ID: "a1", Name: "Ada Lovelace", Key: "s1001", Email: "Ada@example.org",
				LMS:   map[string]string{Student: "Lovelace, Ada", ID: "17", SISUserID: "s1001", SISLoginID: "ada", Section: "Monday"},
				Cells: []Cell{{Points: 7.5, Graded: true, State: "passed"}, {}}, Total: 7.500000000000001,
			},
			{ID: "h2", Name: `=HYPERLINK("x")`, Cells: []Cell{{Graded: true, Reason: "-1 late"}, {Points: 5, Graded: true}}, Total: 5},
		},
	}
}

func written(t *testing.T, write func(*strings.Builder) error) string {
	t.Helper()
	var out strings.Builder
	if err := write(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestWriters(t *testing.T) {
	b := book()
	for _, test := range []struct {
		name  string
		write func(*strings.Builder) error
		want  string
	}{
		{
			"CSV", func(w *strings.Builder) error { return b.CSV(w) },
			"\ufeffName,Kill the leader,The database is full,Total,Learner ID,Roster ID,Email address\r\n" +
				"Ada Lovelace,7.5,,7.5,a1,s1001,Ada@example.org\r\n" +
				"\"'=HYPERLINK(\"\"x\"\")\",0,5,5,h2,,\r\n",
		},
		{
			"Moodle", func(w *strings.Builder) error {
				without, err := b.Moodle(w)
				if len(without) != 1 || without[0].Name != b.Rows[1].Name {
					t.Errorf("got %v without an address", without)
				}
				return err
			},
			"\ufeffFirst name,Last name,Email address,Kill the leader,The database is full,Total,Learner ID\r\n" +
				"Ada Lovelace,,Ada@example.org,7.5,-,7.5,a1\r\n",
		},
		{
			"Canvas", func(w *strings.Builder) error { return b.Canvas(w) },
			"\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Kill the leader,The database is full,Total (Final Points)," +
				"Learner ID (not a Final Grade),Roster ID (not a Final Grade),Email address (not a Final Grade)\r\n" +
				"\"    Points Possible\",,,,,10,5,(read only),(read only),(read only),(read only)\r\n" +
				"\"Lovelace, Ada\",17,s1001,ada,Monday,7.5,,7.5,a1,s1001,Ada@example.org\r\n" +
				"\"'=HYPERLINK(\"\"x\"\")\",,,,,0,5,5,h2,,\r\n",
		},
		{
			"JSON", func(w *strings.Builder) error {
				return (&Book{Title: "<1>", Exercises: b.Exercises[:1], Rows: []Row{{Name: "Bo", Cells: []Cell{{State: "open"}}}}}).JSON(w)
			},
			`{
  "title": "<1>",
  "exercises": [
    {
      "id": "kill",
      "title": "Kill the leader",
      "most": 10
    }
  ],
  "people": [
    {
      "name": "Bo",
      "marks": [
        {
          "exercise": "kill",
          "points": null,
          "state": "open"
        }
      ],
      "total": 0
    }
  ]
}
`,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := written(t, test.write); got != test.want {
				t.Errorf("got %s", got)
			}
		})
	}
}

func TestTextStaysText(t *testing.T) {
	for _, name := range []string{
		"=1+1", "+1", "-1", "@A1", " =1", "\t=1", "\r=1", "'=1", "＝1", "＋1", "－1", "＠A1", "\u00a0@x", "007", "1E5", "3/4", "'7",
	} {
		file := written(t, func(w *strings.Builder) error { return Table(w, [][]string{{name}}) })
		if got := strings.Trim(file, "\ufeff\r\n"); !strings.HasPrefix(got, "'") || unquote(got) != Clean(name) {
			t.Errorf("%q is written as %q and read as %q", name, got, unquote(got))
		}
	}
	for _, name := range []string{"Ada", "'t Hooft", "7 of 9", "3D", "Ann-Marie", ""} {
		if got := quote(name); got != name {
			t.Errorf("%q is written as %q", name, got)
		}
	}
}

func TestExercisesOfOneTitle(t *testing.T) {
	b := &Book{Exercises: []Exercise{{ID: "a", Title: "Locks"}, {ID: "b", Title: "Locks"}, {ID: "c"}}}
	if got := strings.Join(b.headings(), ","); got != "Locks [a],Locks [b],c" {
		t.Errorf("got %s", got)
	}
}

func TestNamesComeBack(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	letters := []rune(`abcXYZ 019'"“”,;|=+-@＝＋－＠.<>(){}\/%#&éüßøłžİаЯλςשמحم王李한e` + "\u0301\u0308\u200d\ufeff👩🎓")
	for range 1000 {
		b := &Book{Exercises: []Exercise{{ID: "a", Title: "Who gets it; or not"}}}
		seen := map[string]bool{}
		for range 1 + random.IntN(6) {
			name := make([]rune, 1+random.IntN(12))
			for i := range name {
				name[i] = letters[random.IntN(len(letters))]
			}
			if cleaned := Clean(string(name)); cleaned != "" && cleaned == withoutMarker(cleaned) && !seen[nameKey(cleaned)] {
				seen[nameKey(cleaned)] = true
				b.Rows = append(b.Rows, Row{Name: norm.NFD.String(cleaned), Cells: []Cell{{}}})
			}
		}
		if len(b.Rows) == 0 {
			continue
		}
		data := written(t, func(w *strings.Builder) error { return b.CSV(w) })
		roster, err := read([]byte(data))
		if err != nil {
			t.Fatalf("%q: %v", data, err)
		}
		if len(roster.Entries) != len(b.Rows) || len(roster.Notes) > 0 {
			t.Fatalf("%q: got %+v", data, roster)
		}
		for i, e := range roster.Entries {
			if e.Name != Clean(b.Rows[i].Name) {
				t.Fatalf("%q came back as %q", b.Rows[i].Name, e.Name)
			}
		}
		if _, err := csv.NewReader(strings.NewReader(data)).ReadAll(); err != nil {
			t.Fatalf("%q: %v", data, err)
		}
	}
}

func TestNoExportHasAFormulaAfterASemicolon(t *testing.T) {
	const typed = "x;=1+1"
	b := &Book{
		Exercises: []Exercise{{ID: "a", Title: typed}},
		Parts:     []Part{{Title: typed}},
		Rows: []Row{{
			Name: typed, Key: typed, Email: typed, Group: typed, LMS: map[string]string{ID: typed, Section: typed},
			Cells: []Cell{{}}, Subtotals: []float64{0},
		}},
	}
	all := written(t, func(w *strings.Builder) error {
		_, err := b.Moodle(w)
		return errors.Join(err, b.CSV(w), b.Canvas(w), Table(w, [][]string{{typed}}))
	})
	if strings.Contains(all, ";=") || !strings.Contains(all, "x;'=1+1") {
		t.Errorf("got %s", all)
	}
}
