package object

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// plainly is what ParseAny is held to: encoding/json alone.
func plainly(text []byte) (any, error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, err
	}
	return numbers(v), nil
}

func TestParseReadsAsEncodingJSONDoes(t *testing.T) {
	texts := []string{
		`{"kind":"Lease","spec":{"n":-12,"f":1.5,"e":1e3,"t":true,"no":false,"nil":null},"l":[],"m":{},"s":"a \"b\"\n\u00e9é\ud83d"}`,
		`[1,2,[3,[4]],{"a":[{"b":"]"}]}]`, `"a,"`, `["a,"]`, `{"a,":1}`, ` { "a" : 1 } `, `0`, `-0`, `01`, `-`, `1.`, `12345678901234567890`,
		`[1,]`, `[,1]`, `{"a":1,}`, `{,}`, `{"a"}`, `{"a":}`, `{"a":1`, `[1`, `"a`, `"a\`, `"a\"`, `tru`, `nulll`, `truefalse`, `[1 2]`, `[true"a"]`, "\"a\tb\"", "\"\xff\"", ``, ` `,
		strings.Repeat("[", 300) + strings.Repeat("]", 300), `{"a":1,"a":2}`, `99999999999999999999999`, `-999999999999999999`, `--1`, `1-1`,
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 { // what is almost right
		b := []byte(texts[random.IntN(2)])
		for range random.IntN(3) + 1 {
			b[random.IntN(len(b))] = `{}[],:"\ 01-ae`[random.IntN(14)]
		}
		texts = append(texts, string(b))
	}
	read := 0
	for _, text := range texts {
		want, wantErr := plainly([]byte(text))
		got, err := ParseAny([]byte(text))
		if err != nil && wantErr == nil && strings.HasPrefix(err.Error(), "invalid character after") {
			continue // the decoder alone stops behind the first value
		}
		if (err == nil) != (wantErr == nil) || err == nil && !reflect.DeepEqual(got, want) || err != nil && err.Error() != wantErr.Error() {
			t.Errorf("%s is %v (%v), want %v (%v)", text, got, err, want, wantErr)
		}
		if err == nil {
			read++
		}
	}
	if read < 100 {
		t.Errorf("only %d of %d texts are JSON", read, len(texts))
	}
}

func BenchmarkParse(b *testing.B) {
	text := []byte(`{"kind":"Lease","apiVersion":"coordination.k8s.io/v1","metadata":{"name":"kube-scheduler","namespace":"kube-system","uid":"5b1f3f2e-3b0c-4c0e-9f1e-1d7d0d7f2b11","resourceVersion":"4711","creationTimestamp":"2026-01-05T08:00:21Z"},"spec":{"holderIdentity":"cp-1_5b1f3f2e-3b0c-4c0e-9f1e-1d7d0d7f2b11","leaseDurationSeconds":15,"acquireTime":"2026-01-05T08:00:21.000000Z","renewTime":"2026-01-05T08:10:21.000000Z","leaseTransitions":0}}`)
	b.Run("here", func(b *testing.B) {
		for b.Loop() {
			_, _ = ParseAny(text)
		}
	})
	b.Run("encoding/json", func(b *testing.B) {
		for b.Loop() {
			_, _ = plainly(text)
		}
	})
}

// numbers makes int64 and float64 of json.Number, in place.
func numbers(v any) any {
	switch v := v.(type) {
	case Map:
		for key, one := range v {
			switch one.(type) {
			case string, bool, nil:
			default:
				v[key] = numbers(one)
			}
		}
	case List:
		for i := range v {
			v[i] = numbers(v[i])
		}
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n
		}
		f, _ := v.Float64() // the decoder has checked it
		return f
	}
	return v
}
