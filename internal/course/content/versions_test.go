package content

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
)

func TestVersionsAreFilledIn(t *testing.T) {
	page, err := Markdown("x.md", []byte("Since {{etcd.newest.out}}, `{{etcd.newest}}`; {{.Name}} and {{none.such}} stay.\n\n```sh\nV={{etcd.lab}}\n```\n"))
	if err != nil {
		t.Fatal(err)
	}
	v := Versions()
	if want := "<p>Since " + v["etcd.newest.out"] + ", <code>" + v["etcd.newest"] + "</code>; {{.Name}} and {{none.such}} stay.</p>"; !strings.Contains(page.HTML, want) {
		t.Errorf("expected %s in\n%s", want, page.HTML)
	}
	if got, want := page.Code[0].Text, "V="+v["etcd.lab"]+"\n"; got != want {
		t.Errorf("the block says %q, not %q", got, want)
	}
}

// TestVersionsStandOnce looks for current versions that a text names by itself,
// and for names that are not in versions.yaml.
func TestVersionsStandOnce(t *testing.T) {
	v := Versions()
	current := []string{v["etcd.lab"], "v" + v["etcd.newest"] + " ", " " + v["etcd.newest"] + ".", " " + v["etcd.newest"] + " ", v["etcd.newest.out"], v["etcd.newest.kubeadm"], v["etcd.previous.from"]}
	for _, folder := range []fs.FS{Embedded(), os.DirFS("../../../exercises")} {
		err := fs.WalkDir(folder, ".", func(file string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || path.Ext(file) != ".md" || file == "README.md" || madeOfCommands(file) {
				return err
			}
			text, err := fs.ReadFile(folder, file)
			for _, one := range current {
				if strings.Contains(string(text), one) {
					t.Errorf("%s: %q: name it as versions.yaml has it", file, strings.TrimSpace(one))
				}
			}
			if left := versionName.Find(fillVersions(text)); left != nil {
				t.Errorf("%s: %s: versions.yaml has no such name", file, left)
			}
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}
}

// madeOfCommands are the reference pages that tests make of the lab itself.
func madeOfCommands(file string) bool {
	return file == "reference/etcdctl.md" || file == "reference/etcdutl.md"
}
