package workshop

import (
	"cmp"
	"slices"

	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/sheet"
)

// MaxGroupDates is how many sets of dates a workshop's groups can have in total.
const MaxGroupDates = 2000

// GroupDates replace the dates of a section, or of the workshop if Section is "", for one group. A zero date replaces
// nothing.
type GroupDates struct {
	Group, Section string
	scoring.Window
}

// InGroup reports whether the person is in a group. Everyone is in the group "".
func (l *Learner) InGroup(group string) bool { return group == "" || l.Group == group }

// CleanGroup normalizes a group's name, which may be empty.
func CleanGroup(name string) (string, error) {
	if name = sheet.Clean(name); len([]rune(name)) > MaxName {
		return "", InField("group", Invalid("a group's name can have at most %d characters", MaxName))
	}
	return name, nil
}

// DatesOfGroup returns the dates that staff have set for a group in a section.
func (w *Workshop) DatesOfGroup(group, section string) scoring.Window {
	i := slices.IndexFunc(w.GroupDates, func(d *GroupDates) bool { return d.Group == group && d.Section == section })
	if i < 0 {
		return scoring.Window{}
	}
	return w.GroupDates[i].Window
}

// forGroup replaces dates by those of a person's group. l may be nil.
func (w *Workshop) forGroup(l *Learner, section string, dates scoring.Window) scoring.Window {
	if l == nil || l.Group == "" {
		return dates
	}
	return overlay(w.DatesOfGroup(l.Group, section), dates)
}

func overlay(own, base scoring.Window) scoring.Window {
	return scoring.Window{
		Opens: cmp.Or(own.Opens, base.Opens), Due: cmp.Or(own.Due, base.Due), Closes: cmp.Or(own.Closes, base.Closes),
	}
}

// Check validates the dates together with those that they do not replace.
func (d *GroupDates) Check(w *Workshop) error {
	if d.Group == "" {
		return InField("group", Invalid("choose a group"))
	}
	base := scoring.Window{Opens: w.Opens, Due: w.Due, Closes: w.Closes}
	if d.Section != "" {
		s := w.Section(d.Section)
		if s == nil {
			return ErrNone
		}
		closes := overlay(w.DatesOfGroup(d.Group, ""), base).Closes
		if last := latest(d.Opens, latest(d.Due, d.Closes)); !closes.IsZero() && last.After(closes) {
			return Invalid("the workshop closes earlier for this group, on %s. Change that date first", FormatDate(closes))
		}
		base = scoring.Window{Opens: s.Opens, Due: s.Due, Closes: s.Closes}
	}
	dates := overlay(d.Window, base)
	return checkDates(dates.Opens, dates.Due, dates.Closes)
}
