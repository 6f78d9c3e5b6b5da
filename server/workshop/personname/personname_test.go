package personname

import (
	"testing"
	"unicode"
)

func TestInvisibleCharactersMakeNoName(t *testing.T) {
	invisible := []rune{0x2800, 0x1d159, 0x13441, 0xfffc}
	for r := range unicode.MaxRune {
		if unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) {
			invisible = append(invisible, r)
		}
	}
	for _, r := range invisible {
		c := string(r)
		if got := Tidy(c + " " + c + "\u0301"); got != "" {
			t.Fatalf("%U alone is the name %+q", r, got)
		}
		if got := Tidy(c + "Ada " + c + " Example" + c); got != "Ada Example" {
			t.Fatalf("%U stays in %+q", r, got)
		}
		for _, name := range []string{"Ada Example", "李明", "Ада Пример"} {
			if !Equal(name+c, name) || Key(c+name+c) != Key(name) {
				t.Fatalf("%U makes %s another name", r, name)
			}
		}
	}
}

func TestScriptsKeepTheCharactersThatShapeThem(t *testing.T) {
	for _, name := range []string{"علی\u200cرضا", "ශ්\u200dරී", "അവന്\u200d", "葛\U000e0100城", "ᠨᠠᠷ\u180eᠠ", "Team 1\ufe0f\u20e3", "👩\u200d💻"} {
		if got := Tidy(name); got != name {
			t.Errorf("%+q became %+q", name, got)
		}
	}
}

func TestSuffixesMatchInAnyNotation(t *testing.T) {
	const stored = "Martin King, Jr."
	for _, typed := range []string{
		"martin king jr", "Martin King,Jr.", "King, Martin, Jr.", "King Jr., Martin", "King, Jr., Martin", "King, Martin Jr", "Jr. Martin King",
	} {
		if !Equal(typed, stored) || Key(typed) != Key(stored) {
			t.Errorf("%q does not match", typed)
		}
	}
	if !Equal("Example, Ada, MD", "example, ada, md") {
		t.Error("case matters")
	}
	for _, typed := range []string{"Martin King", "Martin King, Sr.", "King Martin Jr."} {
		if Equal(typed, stored) {
			t.Errorf("%q matches", typed)
		}
	}
}
