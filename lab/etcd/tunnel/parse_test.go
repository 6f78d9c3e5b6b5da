package tunnel

import (
	"encoding/json"
	"reflect"
	"testing"
)

func TestParseAgreesWithEncodingJSON(t *testing.T) {
	for _, raw := range []string{
		`{"body":"AAEC/w==","id":7,"type":"feed"}`,
		`{"body":"AAEC","type":"feed"}`,
		`{"body":"AAEC\/w==","id":7,"type":"feed"}`,
		`{"body":"AAEC\nAAEC","id":7,"type":"feed"}`,
		`{"body":"AA\",","id":7,"type":"feed"}`,
		`{"body":"A!","id":7,"type":"feed"}`,
		`{"body":"AAEC","id":"7","type":"feed"}`,
		`{"id":7,"type":"hangup"}`,
	} {
		var want input
		wantErr := json.Unmarshal([]byte(raw), &want)
		if got, err := parse([]byte(raw)); (err == nil) != (wantErr == nil) || err == nil && !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v; want %+v, %v", raw, got, err, want, wantErr)
		}
	}
}
