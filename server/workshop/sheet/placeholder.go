package sheet

import (
	"slices"
	"strings"
	"unicode"
)

// blanks are what people write in a cell that has no value, as [plain] returns them.
var blanks = strings.Fields(`na none null nil unknown missing pending tbd tba notapplicable notavailable noid nogroup
	nogroups ka keine unbekannt aucun inconnu ninguno`)

// isBlank reports whether a cell says that it has no value: "n/a", "#N/A", "-", "?".
func isBlank(value string) bool {
	letters := plain(value)
	return !strings.ContainsFunc(value, unicode.IsDigit) && (letters == "" || slices.Contains(blanks, letters))
}

// isPlaceholder reports whether a cell stands in for a missing ID or group. As an ID, it would make one person of
// everyone who has it.
func (t *table) isPlaceholder(column, value string) bool {
	switch {
	case (column == Username || column == SISLoginID) && len(value) <= 3 && plain(value) == strings.ToLower(value):
		return false // initials
	case slices.Contains(idColumns, column):
		return isBlank(value) || isZero(value) && t.zeros[column] > 1
	}
	return column == group && isBlank(value)
}

// findZeroPlaceholders counts the IDs that are 0. One can be real, but several come from a lookup that found nothing.
func (t *table) findZeroPlaceholders() {
	t.zeros = map[string]int{}
	for column, at := range t.columns {
		for _, r := range t.rows {
			if isZero(r.cell(at)) {
				t.zeros[column]++
			}
		}
	}
}

func isZero(value string) bool { return value != "" && strings.Trim(value, "0") == "" }
