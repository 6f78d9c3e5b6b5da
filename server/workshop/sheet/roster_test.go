package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/simplifiedchinese"
)

// in writes a text in a code page.
func in(page encoding.Encoding, text string) string {
	data, err := page.NewEncoder().String(text)
	if err != nil {
		panic(err)
	}
	return data
}

// in16 writes a text in UTF-16 with its mark.
func in16(text string, big bool) string {
	var data []byte
	for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
		low, high := byte(u), byte(u>>8)
		if big {
			low, high = high, low
		}
		data = append(data, low, high)
	}
	return string(data)
}

const list = "Name,E-Mail\nJürgen Müller,jm@example.org\nZoë Łukasz,zl@example.org\n"

const canvasList = "Student,ID,SIS User ID,SIS Login ID,Section,Elections (77),Final Score\r\n" +
	",,,,,Manual Posting,\r\n" +
	"    Points Possible,,,,,10,(read only)\r\n" +
	"\"Lovelace, Ada\",17,s1001,ada,Monday,9,90\r\n" +
	"\"Student, Test\",18,,,Monday,,\r\n"

func TestRead(t *testing.T) {
	people := "Jürgen Müller/jm@example.org Zoë Łukasz/zl@example.org"
	for _, test := range []struct {
		name, data, want string // name/key of the entries
	}{
		{"UTF-8", list, people},
		{"BOM", "\ufeff" + list, people},
		{"UTF-16 LE", in16(list, false), people},
		{"UTF-16 BE", in16(list, true), people},
		{"accents of their own", strings.ReplaceAll(list, "ü", "u\u0308"), people},
		{"CRLF", strings.ReplaceAll(list, "\n", "\r\n"), people},
		{"CR", strings.ReplaceAll(list, "\n", "\r"), people},
		{"line ends of two kinds", strings.Replace(list, "\n", "\r", 1), people},
		{"no line end", strings.TrimSpace(list), people},
		{"semicolon", strings.ReplaceAll(list, ",", ";"), people},
		{"tab", strings.ReplaceAll(list, ",", "\t"), people},
		{"pipe", strings.ReplaceAll(list, ",", "|"), people},
		{"sep=", "sep=;\r\n" + strings.ReplaceAll(list, ",", ";"), people},
		{"title, empty rows and columns", "Class of 2026,,,\n,,,\n,Name,,E-Mail\n,,,\n,Jürgen Müller,,jm@example.org\n,,,\n,Zoë Łukasz,,zl@example.org\n", people},
		{"spaces", "Name , E-Mail\n Jürgen\u00a0 Müller ,jm@example.org \n\u00a0Zoë Łukasz, \"zl@example.org\"\n", people},
		{"line breaks in cells", "Name,\"E-\nMail\"\n\"Jürgen\nMüller\",jm@example.org\n\"Zoë Łukasz\",zl@example.org\n", people},
		{"separators in cells", "Name;Login\n\"Lee; Ann\";al\n", "Lee; Ann/al"},
		{"Moodle", "\"First name\",Surname,\"Email address\",\"ID number\"\nAda,Lovelace,Ada@example.org,1001\n", "Ada Lovelace/1001"},
		{"Canvas", canvasList, "Ada Lovelace/s1001"},
		{"German", "Vorname;Nachname\nAda;Lovelace\n", "Ada Lovelace/ada lovelace"},
		{"German, name first", "Name;Vorname;Matrikelnummer\nLovelace;Ada;7\n", "Ada Lovelace/7"},
		{"French", "Nom;Prénom\nLovelace;Ada\n", "Ada Lovelace/ada lovelace"},
		{"Spanish", "Apellidos;Nombre\nLovelace;Ada\n", "Ada Lovelace/ada lovelace"},
		{"last name first", "Nachname, Vorname;E-Mail\nLovelace, Ada;-\n", "Ada Lovelace/ada lovelace"},
		{"Spanish, one column", "Nombre\nAda Lovelace\n", "Ada Lovelace/ada lovelace"},
		{"names alone", "Ada Lovelace\nAlan Turing\n", "Ada Lovelace/ada lovelace Alan Turing/alan turing"},
		{"names with commas", "Name\nLovelace, Ada\nTuring, Alan\n", "Lovelace, Ada/lovelace, ada Turing, Alan/turing, alan"},
		{"names beside addresses", "Ada Lovelace;ada@example.org\nAlan Turing;\n", "Ada Lovelace/ada@example.org Alan Turing/alan turing"},
		{"quotes by hand", "Name,Login\nAnn \"Annie\" Lee,al\n\"Bo Chen,bc\nAda,a\n", `Ann "Annie" Lee/al Bo Chen,bc/bo chen,bc Ada/a`},
		{"two of a name", "Name,ID\nAda,1\nAda,2\n", "Ada/1 Ada/2"},
		{"text that looked like a formula", "Name\n'=Ada\n't Hooft\n", "=Ada/=ada 't Hooft/'t hooft"},
	} {
		t.Run(test.name, func(t *testing.T) {
			roster, err := read([]byte(test.data))
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, e := range roster.Entries {
				got = append(got, e.Name+"/"+e.Key)
			}
			if strings.Join(got, " ") != test.want || len(roster.Problems) > 0 {
				t.Errorf("got %v, problems %v", got, roster.Problems)
			}
		})
	}
}

func TestACodePageIsChosenAndNeverGuessed(t *testing.T) {
	for _, test := range []struct {
		page          encoding.Encoding
		names, chosen string
	}{
		{charmap.Windows1252, "Jürgen Müller\nRené Élan\nÅsa Öberg\nSiân O’Brien", "Windows-1252"},
		{charmap.Windows1254, "Ayşe Yılmaz\nİbrahim Doğan", "Windows-1254"},
		{charmap.Windows1250, "Łukasz Wiśniewski\nZdeněk Dvořák\nŽofie Šimková", "Windows-1250"},
		{charmap.Windows1251, "Иван Петров\nОльга Толстая\nПётр Чехов", "Windows-1251"},
		{charmap.Windows1253, "Γιώργος Παπαδόπουλος\nΕλένη Νικολάου", "Windows-1253"},
		{charmap.Windows1255, "משה כהן\nשרה לוי", "Windows-1255"},
		{charmap.Windows1256, "محمد علي\nفاطمة حسن", "Windows-1256"},
		{charmap.Macintosh, "Jürgen Müller\nRené Élan\nJosé Muñoz", "Macintosh"},
		{charmap.CodePage850, "Jürgen Müller\nRené Elan\nJosé Muñoz", "CP850"},
		{japanese.ShiftJIS, "ポール 山田\n佐藤 花子", "Shift_JIS"}, // the second byte of ポ is that of "|"
		{simplifiedchinese.GBK, "王伟\n李娜", "GBK"},
	} {
		t.Run(test.chosen, func(t *testing.T) {
			rows := strings.ReplaceAll(test.names, "\n", ";\r\n")
			data := []byte(in(test.page, "Class of 2026;\r\n;\r\nNAME;E-MAIL\r\n"+rows))
			if _, err := Open(data, ""); !errors.Is(err, ErrEncoding) {
				t.Fatalf("without a choice: %v", err)
			}
			choices := Encodings(data)
			choice := choices[slices.IndexFunc(choices, func(e Encoding) bool { return e.Name == test.chosen })]
			if got := strings.Join(choice.Sample, "\n"); got != test.names {
				t.Errorf("the choice shows %q", got)
			}
			f, err := Open(data, test.chosen)
			if err != nil {
				t.Fatal(err)
			}
			roster, err := f.Read(f.Layout())
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, e := range roster.Entries {
				got = append(got, e.Name)
			}
			if strings.Join(got, "\n") != test.names {
				t.Errorf("got %v", got)
			}
		})
	}
}

func TestAChoiceShowsTheNamesThatTellEncodingsApart(t *testing.T) {
	data := in(charmap.Windows1254, strings.Repeat("Ümit Öztürk\n", 50)+"Ayşe Yılmaz\n")
	if got := Encodings([]byte(data))[0]; !slices.Equal(got.Sample, []string{"Ümit Öztürk", "Ayþe Yýlmaz"}) {
		t.Errorf("got %v", got)
	}
}

func TestAnEncodingThatLacksAByteIsRefused(t *testing.T) {
	_, err := Open([]byte("Name\nRen\xe9\n"), "Shift_JIS")
	if err == nil || !strings.Contains(err.Error(), "line 2 is not valid Shift_JIS") {
		t.Errorf("got %v", err)
	}
}

func TestWhatAPlatformWantsBack(t *testing.T) {
	roster, err := read([]byte(canvasList))
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{Student: "Lovelace, Ada", ID: "17", SISUserID: "s1001", SISLoginID: "ada", Section: "Monday"}
	if got := roster.Entries[0].LMS; fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("got %v", got)
	}
	if len(roster.Notes) != 3 { // Manual Posting, Points Possible, the test student
		t.Errorf("got the notes %v", roster.Notes)
	}
}

func TestQuotesAreNoted(t *testing.T) {
	roster, err := read([]byte("Name;ID\n\"Ada;1\nBo;2\nAnn \"An\" Lee;3\n"))
	if err != nil || len(roster.Entries) != 3 || len(roster.Notes) != 3 || roster.Notes[0].Line != 2 || roster.Notes[2].Line != 4 {
		t.Errorf("got %+v, %v", roster, err)
	}
}

func TestTotalsAreNoted(t *testing.T) {
	roster, err := read([]byte("Name,ID\nAda,1\nBo,2\nTotal,\n"))
	if err != nil || len(roster.Entries) != 2 || len(roster.Notes) != 1 || roster.Notes[0].Line != 4 {
		t.Errorf("got %+v, %v", roster, err)
	}
}

func TestNoRoster(t *testing.T) {
	for _, test := range []struct{ name, data, cause string }{
		{"empty", "", "empty"},
		{"spaces", "\ufeff \r\n", "empty"},
		{"separators", ",,\n,,\n", "empty"},
		{"nothing below sep=", "sep=;\n", "no names"},
		{"xlsx", "PK\x03\x04\x14\x00", "save it as CSV"},
		{"xls", "\xd0\xcf\x11\xe0\xa1\xb1", "save it as CSV"},
		{"PDF", "%PDF-1.7\n%\xe2\xe3\xcf\xd3", "a PDF"},
		{"picture", "\x89PNG\r\n\x1a\n\x00\x00", "line 1"},
		{"web page", "<!DOCTYPE html>", "a web page"},
		{"only a header", "Name,Email\n", "no learners"},
		{"columns without names", "Lovelace;Ada\nTuring;Alan\n", "line 1, “Lovelace, Ada”: it is not clear"},
		{"columns without one of names", "Who,Email\nAda,ada@example.org\n", "line 1, “Who, Email”: none of these"},
		{"names beside something else", "Ada Lovelace, Monday\nAlan Turing, Friday\n", "it is not clear"},
		{"UTF-16 without a mark", in16(list, false)[2:], "line 1: the file is not UTF-8 text; save it as UTF-8"},
		{"damaged UTF-8 with a mark", "\ufeffName\nJürgen Müller\nJ\xfcrgen\n", "line 3: the file is not UTF-8 text"},
		{"too many", "Name\n" + strings.Repeat("Ada\n", 5001), "line 5002: a roster can have at most 5000"},
	} {
		t.Run(test.name, func(t *testing.T) {
			roster, err := read([]byte(test.data))
			if err == nil || !strings.Contains(err.Error(), test.cause) {
				t.Errorf("got %+v, %v; expected an error with %q", roster, err, test.cause)
			}
		})
	}
}

func TestProblemsNameTheLine(t *testing.T) {
	for _, test := range []struct{ name, line, want string }{
		{"too long", strings.Repeat("é", 81) + ",", "at most 80 characters, but this one has 81"},
		{"no name", ",7", "no name"},
		{"twice", "Alan,1", "“1” is also on line 2"},
		{"a shortened number", "Alan,1.23457E+11", "shortened"},
	} {
		t.Run(test.name, func(t *testing.T) {
			roster, err := read([]byte("Name,ID number\nAda,1\n" + test.line + "\nGrace,3\n"))
			if err != nil {
				t.Fatal(err)
			}
			if len(roster.Entries) != 2 || len(roster.Problems) != 1 || roster.Problems[0].Line != 3 || !strings.Contains(roster.Problems[0].Text, test.want) {
				t.Errorf("got %+v", roster)
			}
		})
	}
}

// Whatever happened to a file, reading it ends soon, and every line of it is accounted for.
func TestMutilatedFiles(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	samples := []string{list, canvasList, in16(list, false), in(charmap.Windows1252, "Nom;Prénom\nMüller;Zoë\n"), "sep=;\nName;ID\n\"A\nB\";1\n"}
	begun := time.Now()
	for range 3000 {
		data := []byte(samples[random.IntN(len(samples))])
		for range 1 + random.IntN(8) {
			at := random.IntN(len(data))
			switch random.IntN(4) {
			case 0:
				data[at] = byte(random.IntN(256))
			case 1:
				data = slices.Insert(data, at, "\",;\t\r\n\x00\xff"[random.IntN(8)])
			case 2:
				data = append(data[:at], data[min(at+random.IntN(9), len(data)-1):]...)
			case 3:
				data = append(data, data[at:]...)
			}
		}
		roster, err := read(bytes.Clone(data))
		if err == nil && len(roster.Entries)+len(roster.Problems) == 0 {
			t.Fatalf("%q: nobody, and no reason", data)
		}
	}
	if took := time.Since(begun); took > 20*time.Second {
		t.Errorf("took %s", took)
	}
}

func BenchmarkRead(b *testing.B) {
	for name, line := range map[string]string{
		"people":  "Jürgen Müller,jm%d@example.org," + strings.Repeat("x", 160) + "\n",
		"quotes":  "Ann \"Annie\" Lee,al%d@example.org," + strings.Repeat("x", 160) + "\n",
		"no list": "%d,\"",
	} {
		b.Run(name, func(b *testing.B) {
			data := []byte("Name,E-Mail,Remarks\n")
			for i := 0; len(data) < 1<<20; i++ {
				data = fmt.Appendf(data, line, i)
			}
			b.SetBytes(int64(len(data)))
			for b.Loop() {
				_, _ = read(data)
			}
		})
	}
}

// read takes the steps of the import page when staff choose the first encoding and confirm the guessed columns.
func read(data []byte) (*Roster, error) {
	f, err := Open(data, "Windows-1252")
	if err != nil {
		return nil, err
	}
	if err := f.Doubt(); err != nil {
		return nil, err
	}
	return f.Read(f.Layout())
}
