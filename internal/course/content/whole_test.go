package content

import (
	"strings"
	"testing"
)

func TestFlagsAreKeptWhole(t *testing.T) {
	whole := func(word string) string { return `<span class="whole">` + word + `</span>` }
	long := "https://10.0.0.11:2379,https://10.0.0.12:2379"
	for _, c := range []struct{ name, markdown, want string }{
		{"a flag in a sentence", "With `get --prefix` and more", "<code>get " + whole("--prefix") + "</code>"},
		{"a flag and its value", "`--rev=2`", whole("--rev=2")},
		{"one that no column holds keeps its name", "`--endpoints=" + long + "`", whole("--endpoints") + "=" + long},
		{"a long name with a hyphen may break", "`" + strings.Repeat("ab-", 20) + "c`", "<code>" + strings.Repeat("ab-", 20) + "c</code>"},
		{"words of a sentence are let alone", "a well-known `put`", "a well-known <code>put</code>"},
		{"in a block", "```sh\nexport A=1\netcdctl get name --consistency=s\n```\n", whole("--consistency")},
		{"a hyphen alone", "`cat -`", "<code>cat -</code>"},
	} {
		t.Run(c.name, func(t *testing.T) {
			page, err := Markdown("x.md", []byte(c.markdown))
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(page.HTML, c.want) {
				t.Errorf("got %s\nwant %s", page.HTML, c.want)
			}
		})
	}
}

func TestTitleHTML(t *testing.T) {
	for title, want := range map[string]string{
		"How kube-apiserver finds etcd": `How <span class="whole">kube-apiserver</span> finds etcd`,
		"Two members & a <vote>":        "Two members &amp; a &lt;vote&gt;",
	} {
		if got := TitleHTML(title); got != want {
			t.Errorf("%q became %q, not %q", title, got, want)
		}
	}
}
