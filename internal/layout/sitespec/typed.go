package sitespec

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
)

// Name returns the name of a site as the lab writes it: "São Paulo" and "sao_paulo" are both "sao-paulo". It does not
// check the result. A valid name stays as it is.
func Name(typed string) string {
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("_.()", r) }
	plain := strings.Map(dropAccent, strings.ToLower(typed))
	return strings.Join(strings.FieldsFunc(plain, isSeparator), "-")
}

// dropAccent covers common Latin letters. Unicode's normalization tables would add 180 kB to the download of tools.wasm.
func dropAccent(r rune) rune {
	const (
		accented = "àáâãäåāăąçćčèéêëēěęìíîïīñńňòóôõöōőřśšşșțùúûüūůűýÿźżž"
		plain    = "aaaaaaaaaccceeeeeeeiiiiinnnooooooorsssstuuuuuuuyyzzz"
	)
	if i := slices.Index([]rune(accented), r); i >= 0 {
		return rune(plain[i])
	}
	if r >= '\u0300' && r <= '\u036f' { // an accent that follows its letter
		return -1
	}
	return r
}

// Entries returns the declarations of sites one by one, where some are lists such as "east=2,west=1".
func Entries(specs []string) (entries []string) {
	for _, spec := range specs {
		parts := split(spec)
		if len(parts) != strings.Count(spec, "=") {
			parts = []string{spec} // one site with a list of machines, or a mistake
		}
		entries = append(entries, parts...)
	}
	return entries
}

var (
	numberWithUnit = regexp.MustCompile(`^([-+]?[\d.,]+)\pZ*(\pL*)$`)
	thousands      = regexp.MustCompile(`[1-9]\d*,\d{3}$`)
)

// longUnits has the spellings that [time.ParseDuration] does not know.
var longUnits = map[string]string{
	"usec": "us", "microsecond": "us", "microseconds": "us",
	"msec": "ms", "millisecond": "ms", "milliseconds": "ms",
	"sec": "s", "second": "s", "seconds": "s",
}

// ParseDuration reads what [time.ParseDuration] does, and times as ping and people write them: "23.4 ms" or "23,4 MS".
// It refuses text with two readings: "1,500 ms", and a number without a unit.
func ParseDuration(text string) (time.Duration, error) { return parseDuration(text, "") }

// ParseMillis is [ParseDuration] for a setting that etcd defines in milliseconds, so that a whole number needs no unit.
func ParseMillis(text string) (time.Duration, error) { return parseDuration(text, "ms") }

func parseDuration(text, unitOfIntegers string) (time.Duration, error) {
	plain := strings.ToLower(strings.TrimSpace(text))
	if match := numberWithUnit.FindStringSubmatch(plain); match != nil {
		number, unit := match[1], match[2]
		if thousands.MatchString(number) {
			return 0, fmt.Errorf("%.40q is ambiguous; leave out the comma, or use a decimal point", text)
		}
		number = strings.Replace(number, ",", ".", 1)
		if unit == "" && !strings.Contains(number, ".") {
			unit = unitOfIntegers
		}
		if unit == "" && number != "0" {
			return 0, fmt.Errorf("%.40q needs a unit; write %.40[2]sms or %.40[2]ss", text, number)
		}
		plain = number + cmp.Or(longUnits[unit], unit)
	}
	d, err := time.ParseDuration(plain)
	if err != nil {
		return 0, fmt.Errorf("%.40q is not a duration; write a number and a unit, such as 80ms", text)
	}
	return d, nil
}
