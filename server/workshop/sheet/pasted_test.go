package sheet

import (
	"fmt"
	"strings"
	"testing"
)

func TestListMarkersAreNotNames(t *testing.T) {
	for _, markers := range []string{
		"1. |2. ", "1.|2.", "9) |10) ", "(1) |(2) ", "[1] |[2] ", "1: |2: ", "1 - |2 - ", "#1 |#2 ", "1 |2 ", "1.1. |1.2. ", "a) |b) ", "a. |b. ",
		"- |- ", "-|-", "* |  * ", "+ |– ", "• |•", "1.\t|2.\t", "•\t|\to\t", "\uf0b7\t|\uf0a7\t", "A.\t|B.\t", "i.\t|ii.\t", "·\u00a0\u00a0 |·\u00a0 ",
		"- [ ] |- [x] ", "☐ |☑\ufe0f ", "1. ☐ |2. ☒ ", "1. |",
	} {
		first, second, _ := strings.Cut(markers, "|")
		for items, want := range map[[2]string]string{
			{"Ada Example", "Ben Sample"}:                     "Ada Example; Ben Sample",
			{"Example, Ada", "Sample, Ben"}:                   "Ada Example; Ben Sample",
			{"Ada Example\ta@x.org", "Ben Sample\tb@x.org"}:   "Ada Example//a@x.org; Ben Sample//b@x.org",
			{"Ada Example <a@x.org>", "Ben Sample <b@x.org>"}: "Ada Example//a@x.org; Ben Sample//b@x.org",
		} {
			if markers == "1.|2." && strings.Contains(items[0], "@") {
				continue // "1.Ada@x.org" is an address
			}
			text := fmt.Sprintf("%s%s\n\n%s%s\n", first, items[0], second, items[1])
			if got := entries(read([]byte(text))); got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestMarkersAndSuffixesInTexts(t *testing.T) {
	for text, want := range map[string]string{
		"Participants:\n1.\tAda Example\n•\tBen Sample": "Ada Example; Ben Sample",
		"Name,Email\n1. Ada Example,a@x.org":            "Ada Example//a@x.org",
		"Last name;First name\n1) Example;Ada":          "Ada Example",
		"No.\tName\tID\n1.\tAda Example\t7":             "Ada Example/7",
		"1. Ada Example\n2.\n-\n":                       "Ada Example",
		"1. a@x.org\n2. 1.b@x.org":                      "a@x.org//a@x.org; 1.b@x.org//1.b@x.org",
		"A. Example\nB. Sample\n50 Tester":              "A. Example; B. Sample; 50 Tester",

		"Martin King, Jr.":                           "Martin King, Jr.",
		"Martin King, Jr.\nTester, Cyd":              "Martin King, Jr.; Cyd Tester",
		"Ada Example\nBen Sample\nMartin King, III":  "Ada Example; Ben Sample; Martin King, III",
		"1. King, Martin, Jr.\n2. Example, Ada, PhD": "Martin King, Jr.; Ada Example, PhD",
		"King Jr., Martin":                           "Martin King Jr.",
		"King, Jr., Martin\nSample, Ben Sr":          "Martin King, Jr.; Ben Sample Sr",
		"Example, JR\nSample, Md\nTester, V":         "JR Example; Md Sample; V Tester",
		"Martin King, Jr., m@x.org\nAda, a@x.org":    "Martin King, Jr.//m@x.org; Ada//a@x.org",
		"Name,Email\nMartin King, Jr.,m@x.org":       "Martin King, Jr.//m@x.org",
		"Name,Group\nMartin King, II":                "Martin King///II",
		"First name,Last name\nMartin Jr.,King":      "Martin King Jr.",
		"Student\n\"King, Martin, Jr.\"":             "Martin King, Jr.",
		"\"Martin King, Jr.\" <m@x.org>":             "Martin King, Jr.//m@x.org",
	} {
		if got := entries(read([]byte(text))); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestAnImportRepairsMisreadNames(t *testing.T) {
	for stored, list := range map[string]string{
		"1. Ada Example":  "1. Ada Example",
		"2) Ada Example":  "1. Ada Example",
		"3 Ada Example":   "Ada Example",
		"- Ada Example":   "- Ada Example",
		"Ada • Example":   "• Example, Ada",
		"Jr. Martin King": "Martin King, Jr.",
		"Martin Jr. King": "King, Martin Jr.",

		"Ada Example 20231234":  "Ada Example 20231234",
		"1. Ada Example (S123)": "1. Ada Example (S123)",
		"Ada Example a@x.org":   "Ada Example a@x.org",
	} {
		roster, err := read([]byte(list))
		if err != nil {
			t.Fatal(err)
		}
		e := roster.Entries[0]
		plan := Compare([]Person{{ID: "a", Name: stored, Key: strings.ToLower(stored)}}, roster)
		if got, want := summary(plan), "renamed a: "+e.Name+"/"+e.Key; got != want {
			t.Errorf("%q: got %q, want %q", stored, got, want)
		}
	}
}

func TestAddressesAndIDsAfterTypedNames(t *testing.T) {
	for line, want := range map[string]string{
		"Zoë Sample, z@x.org":         "Zoë Sample//z@x.org",
		"Zoë Sample z@x.org":          "Zoë Sample//z@x.org",
		"Zoë Sample (z@x.org)":        "Zoë Sample//z@x.org",
		"Zoë Sample - z@x.org":        "Zoë Sample//z@x.org",
		"Zoë Sample <z@x.org>":        "Zoë Sample//z@x.org",
		"Zoë Sample, 004711":          "Zoë Sample/004711",
		"Zoë Sample 20231234":         "Zoë Sample/20231234",
		"Zoë Sample - S123":           "Zoë Sample/S123",
		"Zoë Sample 2026":             "Zoë Sample 2026",
		"Seat 12345":                  "Seat 12345",
		"Zoë Sample (S123)":           "Zoë Sample/S123",
		"Zoë Sample, 004711, z@x.org": "Zoë Sample/004711/z@x.org",
		"Zoë Sample (2026)":           "Zoë Sample (2026)",
	} {
		for first, entry := range map[string]string{"Ada Example": "Ada Example", "Ada Example <a@x.org>": "Ada Example//a@x.org"} {
			text := "1. " + first + "\n2. Ben Tester\n3. " + line
			if got := entries(read([]byte(text))); got != entry+"; Ben Tester; "+want {
				t.Errorf("%q: got %q, want %q for the last line", text, got, want)
			}
		}
	}
}

func TestANumberedPersonIsNoHeader(t *testing.T) {
	for text, want := range map[string]string{
		"Student 1\nStudent 2":                    "Student 1; Student 2",
		"Ada Example\nLearner3\nCleo Muster":      "Ada Example; Learner3; Cleo Muster",
		"Student 1\ta@x.org\nStudent 2\tb@x.org":  "Student 1//a@x.org; Student 2//b@x.org",
		"Student\nParticipant #1\nParticipant #2": "Participant #1; Participant #2",
		"Students (2)\nAda Example\nBen Tester":   "Ada Example; Ben Tester",
	} {
		if got := entries(read([]byte(text))); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
