package postgres

import (
	"database/sql/driver"
	"testing"
	"time"
)

func TestTranslate(t *testing.T) {
	for query, want := range map[string]string{
		"a = ? AND b = ?":                  "a = $1 AND b = $2",
		"?2, ?1, ?, ?12, ?":                "$2, $1, $3, $12, $13",
		"a = '?' OR a = 'it''s?' OR a = ?": "a = '?' OR a = 'it''s?' OR a = $1",
		"metadata ? 'key' AND id = $1":     "metadata ? 'key' AND id = $1",
	} {
		args := []driver.NamedValue{{Value: "ü\x00\xff\xfe"}, {Value: []byte{0}}}
		got := translate(query, args)
		if got != want || args[0].Value != "ü\uFFFD\uFFFD\uFFFD" || args[1].Value.([]byte)[0] != 0 {
			t.Errorf("%s became %s with %v", query, got, args)
		}
	}
}

func TestClockFollowsTheDatabase(t *testing.T) {
	var c clock
	at := func(second int64) time.Time { return time.Unix(second, 0) }
	for _, step := range []struct {
		name                         string
		remote, sent, received, want int64
	}{
		{"an hour ahead", 3610, 10, 10, 3610},
		{"a slow response", 3620, 20, 25, 3625},
		{"set back", 100, 30, 30, 100},
		{"set forward", 900, 40, 41, 900},
	} {
		c.observe(at(step.remote), at(step.sent), at(step.received))
		if got := c.at(at(step.received)).Unix(); got != step.want {
			t.Errorf("%s: %d, want %d", step.name, got, step.want)
		}
	}
}

func TestEncodedPasswordsAreAccepted(t *testing.T) {
	for _, url := range []string{
		"postgres://me%40corp:a%40b%2F:c@127.0.0.1/db\n",
		"postgresql://[::1]:5433,127.0.0.1/db?password=a%40b/:c",
		"postgres:///db?host=/run/postgresql&password=a%40b%2F%3Ac",
	} {
		if config, _, err := parseURL(url); err != nil || config.Password != "a@b/:c" {
			t.Errorf("%s: %v", url, err)
		}
	}
}
