package layout

import (
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/layout/sitespec"
)

// Flag is one setting of a layout, as on the command line and in a link.
type Flag struct{ Name, Value string }

func (f Flag) String() string { return strings.TrimSpace(fmt.Sprintf("--%s %.80s", f.Name, f.Value)) }

func (s Site) flag() Flag { return Flag{"site", s.Name + "=" + strconv.Itoa(s.Members)} }

func (r RoundTrip) flag() Flag {
	return Flag{"rtt", strings.TrimPrefix(strings.Join(r.Between, ",")+"="+number(r.Ms)+"ms", "=")}
}

func (l Layout) timeoutFlags() (heartbeat, election Flag) {
	return Flag{"heartbeat-interval", number(l.HeartbeatMs)}, Flag{"election-timeout", number(l.ElectionMs)}
}

// Parse reads the result of [Layout.Link]. Its error is [Problems].
func Parse(link string) (Layout, error) {
	var flags []Flag
	for part := range strings.SplitSeq(link, "&") {
		if plain, err := url.PathUnescape(part); err == nil {
			part = plain
		}
		if name, value, _ := strings.Cut(part, "="); part != "" {
			flags = append(flags, Flag{name, value})
		}
	}
	return FromFlags(flags)
}

// FromFlags returns the complete layout that flags describe. A preset must be the first flag, and the others then
// override its values. The error is [Problems].
func FromFlags(flags []Flag) (Layout, error) {
	l, err := readFlags(flags)
	if err != nil {
		return l, err
	}
	return l.complete(), nil
}

func readFlags(flags []Flag) (Layout, error) {
	l := Default()
	var ps Problems
	var preset Layout
	for i, f := range flags {
		var err error
		switch {
		case f.Name == "preset" && i == 0:
			preset, err = presetLayout(f.Value)
			l, l.RoundTrips = preset, nil
		case f.Name == "site" && preset.Sites != nil:
			err = errors.New("cannot be combined with a preset, which has its own sites")
		default:
			err = l.set(f)
		}
		if err != nil {
			ps.add("link", f, "%v", err)
		}
	}
	if ps != nil {
		return l, ps
	}
	for _, r := range preset.RoundTrips {
		if !l.setsTrip(r) {
			l.RoundTrips = append(l.RoundTrips, r)
		}
	}
	if err := l.Check(); err != nil {
		return l, err
	}
	l = l.normalized()
	world := l.world()
	if i, err := sitespec.UnusedRoundTrip(&world); err != nil {
		ps.add("link", RoundTrip{Ms: millis(world.RoundTrips[i].Micros)}.flag(), "%v", err)
		return l, ps
	}
	return l, nil
}

// setsTrip reports whether the layout has a round trip for a pair of sites, or one for all pairs.
func (l Layout) setsTrip(pair RoundTrip) bool {
	for _, r := range l.RoundTrips {
		if r.Between == nil || r.samePair(pair) {
			return true
		}
	}
	return false
}

func (l *Layout) set(f Flag) (err error) {
	switch f.Name {
	case "site":
		for _, entry := range sitespec.Entries([]string{f.Value}) {
			name, count := sitespec.SplitSite(entry)
			members, err := strconv.Atoi(count)
			if err != nil {
				return errors.New("expected a name and a number of members, such as east=2")
			}
			l.Sites = append(l.Sites, Site{name, members})
		}
	case "rtt":
		between, d, err := sitespec.ParseRoundTrip(f.Value)
		l.RoundTrips = append(l.RoundTrips, RoundTrip{between, millis(d.Microseconds())})
		return err
	case "fsync":
		l.FsyncMs, err = inMillis(sitespec.ParseDuration(f.Value))
	case "heartbeat-interval":
		l.HeartbeatMs, err = inMillis(sitespec.ParseMillis(f.Value))
	case "election-timeout":
		l.ElectionMs, err = inMillis(sitespec.ParseMillis(f.Value))
	case "seeds":
		if l.Seeds, err = strconv.Atoi(strings.TrimSpace(f.Value)); err != nil {
			return errors.New("expected a whole number")
		}
	default:
		return fmt.Errorf("%.40q is not a setting of a layout", f.Name)
	}
	return err
}

func inMillis(d time.Duration, err error) (float64, error) { return millis(d.Microseconds()), err }

// flags returns the flags of a complete layout. It omits defaults, and names the most common round trip only once.
func (l Layout) flags() (flags []Flag) {
	for _, s := range l.Sites {
		flags = append(flags, s.flag())
	}
	var common RoundTrip
	uses := map[float64]int{}
	for _, r := range l.RoundTrips {
		if r.within() {
			continue
		}
		if uses[r.Ms]++; uses[r.Ms] > uses[common.Ms] {
			common.Ms = r.Ms
		}
	}
	if common.Ms > 0 {
		flags = append(flags, common.flag())
	}
	for _, r := range l.RoundTrips {
		if r.within() || r.Ms != common.Ms {
			flags = append(flags, r.flag())
		}
	}
	defaults := Default()
	if l.FsyncMs != defaults.FsyncMs {
		flags = append(flags, Flag{"fsync", number(l.FsyncMs) + "ms"})
	}
	if heartbeat, election := l.timeoutFlags(); l.HeartbeatMs != defaults.HeartbeatMs || l.ElectionMs != defaults.ElectionMs {
		flags = append(flags, heartbeat, election)
	}
	if l.Seeds != defaults.Seeds {
		flags = append(flags, Flag{"seeds", strconv.Itoa(l.Seeds)})
	}
	return flags
}

// Link returns the fragment of the URL at which the page shows a valid layout. It needs no escaping.
func (l Layout) Link() string {
	var parts []string
	for _, f := range l.complete().flags() {
		parts = append(parts, f.Name+"="+f.Value)
	}
	return strings.Join(parts, "&")
}

// Command returns the command line that tests a valid layout.
func (l Layout) Command() string {
	command := "quorumlab layout"
	for _, f := range l.complete().flags() {
		command += " " + f.String()
	}
	return command
}
