package event

import (
	"bytes"
	"reflect"
	"testing"
)

// fill sets every field to something that is not zero.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("a\"\\\n\t\x01é" + string(rune(v.Type().Size())))
	case reflect.Int, reflect.Int64:
		v.SetInt(-7)
	case reflect.Uint64:
		v.SetUint(1<<63 + 5)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(v.Index(0))
		fill(v.Index(1))
	case reflect.Map:
		v.Set(reflect.ValueOf(map[string]string{"m2": "y", "m1": "x"}))
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	}
}

// Append writes what encoding/json writes, in another order: no field is lost.
func TestAppendLosesNothing(t *testing.T) {
	var full Event
	fill(reflect.ValueOf(&full).Elem())
	full.Type = World
	got, err := Decode(full.Append(nil))
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got, full) {
		t.Errorf("an event changed on its way:\n got %+v\nwant %+v", got, full)
	}
}

// A frequent event has its own encoders. Both must write every declared field, except those for the lab's observers.
func TestFrequentEvent(t *testing.T) {
	var reply ReplyEvent
	fill(reflect.ValueOf(&reply).Elem())
	want := reply.Flat()
	want.T = 5
	line := want.Append(nil)
	if direct := reply.Append(nil, want.T); !bytes.Equal(direct, line) {
		t.Errorf("the encoders differ:\n%s\n%s", direct, line)
	}
	want.Port = 0
	want.Keys = 0
	if got, err := Decode(line); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v (%v)\nwant %+v", got, err, want)
	}
}

func TestDecodeRefuses(t *testing.T) {
	for _, line := range []string{"", "{}", `{"type":7}`, `[]`} {
		if _, err := Decode([]byte(line)); err == nil {
			t.Errorf("Decode(%q): no error", line)
		}
	}
}
