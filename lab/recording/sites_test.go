package recording

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestInvalidSitesAndTimeouts(t *testing.T) {
	const east = `"sites":[{"name":"east","machines":["m1"]}]`
	for fields, want := range map[string]string{
		`"sites":[{"name":"East","machines":["m1"]}]`:                      "world.sites[0].name",
		`"sites":[{"name":"off","machines":["m1"]}]`:                       "action of lab site",
		`"sites":[{"name":"a"}]`:                                           "at least one machine",
		`"sites":[{"name":"a","machines":["m10"]}]`:                        `no machine "m10"`,
		`"sites":[{"name":"a","machines":["m1","m1"]}]`:                    "already in a site",
		`"sites":[{"name":"a","machines":["m1"]},{"name":"a"}]`:            "world.sites[1].name",
		`"topology":"stacked",` + east:                                     `no machine "m1"`,
		east + `,"roundTrips":[{"between":["east","west"],"micros":1000}]`: "world.roundTrips[0].between",
		east + `,"roundTrips":[{"between":["east"],"micros":1000}]`:        "world.roundTrips[0].between",
		east + `,"roundTrips":[{"micros":1000},{"micros":2000}]`:           "world.roundTrips[1]: repeats",
		east + `,"roundTrips":[{"micros":0}]`:                              "world.roundTrips[0].micros",
		`"electionMillis":50001`:                                           "world.electionMillis",
		`"electionMillis":400`:                                             "world.heartbeatMillis",
		`"heartbeatMillis":-1`:                                             "world.heartbeatMillis",
		`"topology":"stacked","electionMillis":2000`:                       "with a topology",
	} {
		var w World
		if err := json.Unmarshal([]byte("{"+fields+"}"), &w); err != nil {
			t.Fatal(err)
		}
		if err := w.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}
