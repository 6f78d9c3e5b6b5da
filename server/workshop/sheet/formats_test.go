package sheet

import (
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func describe(t *testing.T, data []byte) string {
	t.Helper()
	roster, err := read(data)
	if err != nil {
		return err.Error()
	}
	var people []string
	for _, e := range roster.Entries {
		fields := strings.Join([]string{e.Name, e.LMS[ID], e.LMS[SISUserID], e.Email}, " ")
		people = append(people, strings.Join(strings.Fields(fields), " "))
	}
	for _, problem := range roster.Problems {
		people = append(people, "problem: "+problem.Value)
	}
	return strings.Join(people, "; ")
}

const adaAndBen = "Ada Example a@example.org; Ben Sample b@example.org"

// The files are synthetic, in the shape of each system's export.
func TestExportedRosters(t *testing.T) {
	const three = "Ada Example ada@example.org; Ben Sample ben@example.org; Cleo Muster cleo@example.org"
	for file, want := range map[string]string{
		"google-classroom.csv":       adaAndBen,
		"canvas-split-names.csv":     "Ada Example 11 0012; Ben Sample 12",
		"canvas-analytics.csv":       "Ada Example 11 0012 a@example.org; Ben Sample 12 0013 b@example.org",
		"total-row.csv":              three,
		"markdown-fence.csv":         three,
		"name-and-address-lines.txt": adaAndBen,
		"outlook.txt":                adaAndBen,
		"list.xlsx":                  adaAndBen,
		"blackboard.xls":             "Élodie Exemple; Ben Sample",
	} {
		t.Run(file, func(t *testing.T) {
			data, err := os.ReadFile("testdata/" + file)
			if got := describe(t, data); err != nil || got != want {
				t.Errorf("got %q (%v), want %q", got, err, want)
			}
		})
	}
}

func TestPastedRosters(t *testing.T) {
	for _, test := range []struct{ text, want string }{
		{`To: "Example, Ada" <a@example.org>, Ben Sample <b@example.org>`, adaAndBen},
		{"Ada <a@example.org>; b@example.org\nCleo", "Ada a@example.org; b@example.org b@example.org; Cleo"},
		{"| Name | Email |\n|---|:---|\n| Ada Example | a@example.org |\n| Ben Sample | b@example.org |", adaAndBen},
		{"Name,Email\nSum,s@example.org\nClass average,", "Sum s@example.org"},
	} {
		if got := describe(t, []byte(test.text)); got != test.want {
			t.Errorf("%q: got %q, want %q", test.text, got, test.want)
		}
	}
}

func TestWorkbookLimit(t *testing.T) {
	for name, fill := range map[string]func(*excelize.File){
		"large file": func(f *excelize.File) { f.Pkg.Store("xl/media/large", make([]byte, maxUnpacked)) },
		"one shared string in many cells": func(f *excelize.File) {
			for row := range 700 {
				cell, _ := excelize.CoordinatesToCellName(1, row+1)
				_ = f.SetCellStr("Sheet1", cell, strings.Repeat("x", 32_000))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			book := excelize.NewFile()
			fill(book)
			data, err := book.WriteToBuffer()
			if err != nil {
				t.Fatal(err)
			}
			if _, err := read(data.Bytes()); err != errUnpacked {
				t.Errorf("got %v", err)
			}
		})
	}
}
