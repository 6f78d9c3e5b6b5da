package sheet

import (
	"slices"
	"strings"
)

// summaryLabels are what gradebooks and spreadsheets put in the name column of a row that is not a
// person, as [plain] returns them.
var summaryLabels = strings.Fields(`total totals grandtotal subtotal sum count average averages classaverage
	overallaverage groupaverage mean median minimum maximum date duedate points pointspossible maxpoints maximumpoints
	summe gesamt durchschnitt mittelwert datum punkte moyenne somme promedio totale totaal`)

// isSummary reports whether a row holds totals or describes the columns. A person with such a name
// is recognized by an email address, a login, or a first and a last name.
func (e *Entry) isSummary() bool {
	personal := strings.Contains(e.LMS[EmailAddress], "@") || e.LMS[Username]+e.LMS[SISLoginID] != "" ||
		e.LMS[FirstName] != "" && e.LMS[LastName] != ""
	return !personal && slices.Contains(summaryLabels, plain(e.Name))
}
