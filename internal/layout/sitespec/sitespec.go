// Package sitespec parses the declarations of sites that flags, lessons and exercises share: "east=2" or "cloud=m5,m6" for
// a site, and "80ms" or "east,west=4ms" for a round trip.
package sitespec

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Error is an invalid declaration.
type Error struct {
	Kind string // "site" or "rtt", the name of its flag
	Spec string // the declaration as it was written
	Err  error
}

func (e *Error) Error() string { return fmt.Sprintf("%s %.80q: %v", e.Kind, e.Spec, e.Err) }

func (e *Error) Unwrap() error { return e.Err }

// Apply sets the sites and round trips of a world. A count takes the first members that no other site names. If the
// world has neither a member count nor a topology, its members are those up to the highest one in a site.
// The error is an *Error, and leaves the world unchanged.
func Apply(world *recording.World, siteSpecs, rttSpecs []string) error {
	w := *world
	if err := place(&w, Entries(siteSpecs)); err != nil {
		return err
	}
	for _, spec := range rttSpecs {
		if err := addRoundTrip(&w, spec); err != nil {
			return &Error{"rtt", spec, err}
		}
	}
	if i, err := UnusedRoundTrip(&w); err != nil {
		return &Error{"rtt", rttSpecs[i], err}
	}
	*world = w
	return nil
}

func place(w *recording.World, specs []string) error {
	counts := make([]int, len(specs))
	for i, spec := range specs {
		var err error
		if counts[i], err = addSite(w, spec); err != nil {
			return &Error{"site", spec, err}
		}
	}
	sized, limit := w.Members != 0 || w.HasComputers(), recording.MaxMembers
	if sized {
		limit = w.Size()
	}
	for i, count := range counts {
		site := &w.Sites[i]
		for n := 1; n <= limit && len(site.Machines) < count; n++ {
			if name := w.Machine(n).Name; siteOf(w, name) == "" {
				site.Machines = append(site.Machines, name)
			}
		}
		if len(site.Machines) < count && sized {
			return &Error{"site", specs[i], fmt.Errorf("the sites need more members than the cluster's %d", limit)}
		} else if len(site.Machines) < count {
			return &Error{"site", specs[i], fmt.Errorf("a cluster has at most %d members", limit)}
		}
	}
	for n := 1; n <= limit && !sized; n++ {
		if siteOf(w, w.Machine(n).Name) != "" {
			w.Members = n
		}
	}
	return nil
}

// addSite appends a site with the machines that it names, or returns how many members it asks for.
func addSite(w *recording.World, spec string) (count int, err error) {
	name, value := SplitSite(spec)
	switch err := recording.CheckSiteName(name); {
	case value == "" || strings.Contains(value, "="):
		return 0, errors.New("expected one site as NAME=COUNT or NAME=MACHINE,..., such as east=2")
	case err != nil:
		return 0, err
	case slices.Contains(names(w), name):
		return 0, fmt.Errorf("site %s is declared twice", name)
	case len(w.Sites) == recording.MaxSites:
		return 0, fmt.Errorf("a cluster has at most %d sites", recording.MaxSites)
	}
	w.Sites = append(w.Sites, recording.Site{Name: name})
	if strings.ContainsAny(value[:1], "+-0123456789") {
		if count, err = strconv.Atoi(value); err != nil || count < 1 || count > recording.MaxMembers {
			return 0, fmt.Errorf("the number of members must be from 1 to %d", recording.MaxMembers)
		}
		return count, nil
	}
	site := &w.Sites[len(w.Sites)-1]
	for _, machine := range split(value) {
		if all := w.Placeable(); !slices.Contains(all, machine) {
			return 0, fmt.Errorf("there is no machine %.40q; the machines are %s", machine, strings.Join(all, ", "))
		} else if other := siteOf(w, machine); other != "" {
			return 0, fmt.Errorf("%s is already in site %s", machine, other)
		}
		site.Machines = append(site.Machines, machine)
	}
	return 0, nil
}

func addRoundTrip(w *recording.World, spec string) error {
	if len(w.Sites) == 0 {
		return errors.New("a round trip needs sites, such as east=2")
	}
	if slices.Contains(names(w), Name(spec)) {
		return errors.New(`expected SITE,SITE=DURATION; in a YAML list, quote it, as in "east,west=4ms"`)
	}
	between, d, err := ParseRoundTrip(spec)
	if err != nil {
		return err
	}
	trip, a, b := recording.RoundTrip{Between: between}, "", ""
	if between != nil {
		a, b = between[0], between[1]
	}
	for _, name := range trip.Between {
		if !slices.Contains(names(w), name) {
			return fmt.Errorf("there is no site %.40q; the sites are %s", name, strings.Join(names(w), ", "))
		}
	}
	if err := recording.CheckRoundTrip(d); err != nil {
		return err
	} else if slices.ContainsFunc(w.RoundTrips, func(r recording.RoundTrip) bool { return r.Covers(a, b) }) {
		return errors.New("this round trip is declared twice")
	}
	trip.Micros = d.Microseconds()
	w.RoundTrips = append(w.RoundTrips, trip)
	return nil
}

// SplitSite returns the name in a site's declaration, and its count or list of machines. It checks neither.
func SplitSite(spec string) (name, value string) {
	name, value, _ = strings.Cut(spec, "=")
	return Name(name), strings.TrimSpace(value)
}

// ParseRoundTrip reads the declaration of a round trip. between has two names, or is nil for every other pair of sites.
func ParseRoundTrip(spec string) (between []string, d time.Duration, err error) {
	if pair, value, paired := strings.Cut(spec, "="); paired {
		if between, spec = split(pair), value; len(between) != 2 {
			return nil, 0, errors.New("expected DURATION or SITE,SITE=DURATION, such as east,west=4ms")
		}
		between = []string{Name(between[0]), Name(between[1])}
	}
	d, err = ParseDuration(spec)
	return between, d, err
}

// UnusedRoundTrip fails if a world has a round trip for all other pairs of sites, but no such pair. It also returns the
// index of that round trip.
func UnusedRoundTrip(w *recording.World) (int, error) {
	i := slices.IndexFunc(w.RoundTrips, func(r recording.RoundTrip) bool { return r.Between == nil })
	if i < 0 {
		return i, nil
	}
	all := names(w)
	for n, a := range all {
		for _, b := range all[n+1:] {
			if !slices.ContainsFunc(w.RoundTrips, func(r recording.RoundTrip) bool { return r.Covers(a, b) }) {
				return i, nil
			}
		}
	}
	trip := strconv.FormatFloat(float64(w.RoundTrips[i].Micros)/1000, 'f', -1, 64) + "ms"
	if len(all) == 1 {
		return i, fmt.Errorf("this applies between sites, and there is only one; for the round trip within it, write %s,%[1]s=%s",
			all[0], trip)
	}
	return i, errors.New("this applies to no pair of sites, because each pair has its own round trip")
}

func split(list string) []string {
	parts := strings.Split(list, ",")
	for i, part := range parts {
		parts[i] = strings.TrimSpace(part)
	}
	return parts
}

func names(w *recording.World) (all []string) {
	for _, site := range w.Sites {
		all = append(all, site.Name)
	}
	return all
}

func siteOf(w *recording.World, machine string) string {
	for _, site := range w.Sites {
		if slices.Contains(site.Machines, machine) {
			return site.Name
		}
	}
	return ""
}
