package readable

import (
	"strings"
	"testing"
)

func TestNothingBecomesAFormula(t *testing.T) {
	for cell, want := range map[string]string{
		"=1+1":         "'=1+1",
		"+1":           "'+1",
		"-1+1":         "'-1+1",
		"@A1":          "'@A1",
		"＝1":           "'＝1",
		"\u00a0=1":     "'\u00a0=1",
		"'=1":          "''=1",
		`"=1`:          `"'""=1"`,
		"Bob;=1;+2":    "Bob;'=1;'+2",
		`Bob; "=1`:     `"Bob;' ""=1"`,
		"Bob;;-1":      "Bob;;'-1",
		"Bob\t=1":      "Bob =1",
		"Bob\r\n=1":    "Bob  =1",
		"Bob;\t=1":     "Bob;' =1",
		"\x1b[31m\x00": `" [31m "`,
		"Lee; Ann":     "Lee; Ann",
		"'t Hooft":     "'t Hooft",
		"a@b.example":  "a@b.example",
		"7.5":          "7.5",
		"-7.5":         "-7.5",
		"-":            "-",
	} {
		var out strings.Builder
		if err := WriteCSV(&out, Plain, []string{"x", cell}); err != nil || out.String() != "x,"+want+"\n" {
			t.Errorf("%q: got %q, %v; want %q", cell, &out, err, want)
		}
	}
}

func TestANumberDoesNotMakeAFormulaOfItsLine(t *testing.T) {
	var out strings.Builder
	if err := WriteCSV(&out, Excel, []string{"-1", "-1"}); err != nil || out.String() != "\ufeff'-1,-1\r\n" {
		t.Errorf("got %q, %v", &out, err)
	}
}
