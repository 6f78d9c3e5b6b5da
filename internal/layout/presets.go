package layout

import (
	"fmt"
	"strings"
)

// Preset is a common layout. Its round trips are examples.
type Preset struct {
	ID     string `json:"id"`
	Title  string `json:"title"`
	Layout Layout `json:"layout"`
}

// Presets returns the presets, from the simplest to the most spread out.
func Presets() []Preset {
	preset := func(id, title string, sites []Site, trips ...RoundTrip) Preset {
		l := Default()
		l.Sites, l.RoundTrips = sites, trips
		return Preset{id, title, l.complete()}
	}
	between := func(a, b string, ms float64) RoundTrip { return RoundTrip{[]string{a, b}, ms} }
	regions := preset("three-regions", "Three regions", []Site{{"us-east", 2}, {"us-west", 2}, {"europe", 1}},
		between("us-east", "us-west", 65), between("us-east", "europe", 80), between("us-west", "europe", 140))
	regions.Layout = regions.Layout.tuned()
	return []Preset{
		preset("one-site", "One site", []Site{{"main", 3}}),
		preset("three-zones", "Three availability zones", []Site{{"zone-a", 1}, {"zone-b", 1}, {"zone-c", 1}}, RoundTrip{Ms: 2}),
		preset("two-data-centers", "Two data centers", []Site{{"east", 3}, {"west", 2}}, RoundTrip{Ms: 4}),
		preset("tiebreaker", "Two data centers and a tiebreaker", []Site{{"east", 2}, {"west", 2}, {"cloud", 1}},
			RoundTrip{Ms: 80}, between("east", "west", 4)),
		regions,
	}
}

// PresetIDs returns the IDs as a list for a sentence.
func PresetIDs() string {
	var ids []string
	for _, p := range Presets() {
		ids = append(ids, p.ID)
	}
	return strings.Join(ids, ", ")
}

func presetLayout(id string) (Layout, error) {
	for _, p := range Presets() {
		if p.ID == id {
			return p.Layout, nil
		}
	}
	return Default(), fmt.Errorf("there is no preset %.40q; the presets are %s", id, PresetIDs())
}
