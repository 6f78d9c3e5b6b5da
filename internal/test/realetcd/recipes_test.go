package realetcd

import "testing"

func TestRecipesWorkOnEtcd(t *testing.T) {
	for _, r := range must(repository.recipes()) {
		record, err := repository.Record(r.Script)
		if err != nil {
			continue // TestRecordsAreCurrent reports the error
		}
		if got := record.Results; len(got) != 1 || got[r.want] == 0 {
			t.Errorf("%s: want %s, got\n%s", r.Name, r.want, got.format("etcd"))
		}
	}
}

func TestExcerpt(t *testing.T) {
	const lesson = "```sh\nput a\nput b\nget c\n```\nprose\n"
	for span, want := range map[string]string{
		"a … b":     "put a\nput b\n",
		"get":       "get c\n",
		"put":       "",
		"missing":   "",
		"a … prose": "",
	} {
		if got, err := excerpt(lesson, span); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q and the error %v, want %q", span, got, err, want)
		}
	}
}
