package build_test

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"

	"quorumlab/server/site"
	"quorumlab/server/site/build"
	"quorumlab/server/site/headers"
)

// manifest is what the service worker of a built site is told.
func manifest(t *testing.T, o *made) *site.OfflineManifest {
	t.Helper()
	m, err := site.ParseWorker([]byte(read(t, o.out, "sw.js")))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// packsOf returns the URL of the pack of each packed file. It checks that the packs have the site's own files.
func packsOf(t *testing.T, files *site.Site) map[string]string {
	t.Helper()
	mustRead := func(url string) []byte {
		if strings.HasSuffix(url, "/") {
			url += "index.html"
		}
		data, err := files.Read(url)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	m, err := site.ParseWorker(mustRead(site.WorkerPath))
	if err != nil {
		t.Fatal(err)
	}
	packs := map[string]string{}
	for i, pack := range m.Packs {
		data := mustRead(pack.URL)
		contents, err := m.Unpack(i, data)
		if err != nil || site.Integrity(data) != pack.Integrity || len(data) > 25<<20 {
			t.Fatalf("%s has %d bytes: %v", pack.URL, len(data), err)
		}
		for url, data := range contents {
			packs[url] = pack.URL
			if !bytes.Equal(data, mustRead(url)) {
				t.Errorf("%s differs in %s", url, pack.URL)
			}
		}
	}
	for _, f := range m.Files {
		if packs[f.URL] == "" && (strings.HasSuffix(f.URL, "/") || strings.HasSuffix(f.URL, ".html")) {
			t.Errorf("the page %s is in no pack", f.URL)
		}
	}
	return packs
}

func TestPacks(t *testing.T) {
	options := ofBinary(t, whole(t, nil), own(map[string]string{
		"exercises/mine/exercise.yaml": ownYAML + "vary: {who: [Jane, Joan]}\n",
		"exercises/mine/task.md":       "Do it for {{who}}.\n",
	}))
	options.Pack = nil
	random := rand.NewChaCha8([32]byte{})
	for _, name := range []string{"/a.png", "/b.png", "/c.png"} { // together, too large for one file
		image := make([]byte, 9<<20)
		_, _ = random.Read(image)
		options.Kit.Add(name, image)
	}
	built, err := build.Site(options)
	if err != nil {
		t.Fatal(err)
	}
	packs := packsOf(t, built.Site())
	if packs["/lessons/mine/"] == "" || packs["/c.png"] == "" {
		t.Errorf("files of the custom course are missing from %v", packs)
	}
	solutions := 0
	for url, pack := range packs {
		secret := strings.HasPrefix(url, "/assets/solution-") || strings.HasPrefix(url, "/assets/variants-")
		if secret {
			solutions++
		}
		if secret != site.IsSolutionsPack(pack) {
			t.Errorf("%s is in %s", url, pack)
		}
	}
	if solutions != 2 {
		t.Errorf("%d files with solutions are packed, want 2", solutions)
	}
}

func TestServiceWorkerNamesTheWholeSite(t *testing.T) {
	m := manifest(t, whole(t, nil))
	named := map[string]bool{}
	for _, f := range m.Files {
		named[f.URL] = true
		if !strings.HasPrefix(f.Integrity, "sha256-") || len(f.Integrity) != len("sha256-")+44 {
			t.Errorf("%s has the hash %s", f.URL, f.Integrity)
		}
	}
	for _, url := range []string{"/", "/lab/", "/lessons/one/", "/404.html", "/manifest.webmanifest"} {
		if !named[url] {
			t.Errorf("%s is missing", url)
		}
	}
	for url := range named {
		if url == "/_headers" || url == "/.assetsignore" || url == "/sw.js" || url == "/sitemap.xml" {
			t.Errorf("%s has no place in it", url)
		}
	}
	lab := false
	for url := range named {
		lab = lab || strings.HasPrefix(url, headers.AssetPrefix+"lab-") && strings.HasSuffix(url, ".wasm")
	}
	if !lab {
		t.Error("lab.wasm is missing")
	}
}

func TestVersionIsThatOfTheFiles(t *testing.T) {
	first, same := manifest(t, whole(t, nil)), manifest(t, whole(t, nil))
	other := manifest(t, whole(t, map[string]string{"content/one/lesson.md": strings.Replace(tree["content/one/lesson.md"], "First.", "Changed.", 1)}))
	script := manifest(t, whole(t, map[string]string{"static/src/offline/worker.ts": "self.addEventListener('fetch', () => {});"}))
	if first.Version != same.Version || first.Version == other.Version || first.Version == script.Version {
		t.Errorf("versions %s, %s, %s, %s", first.Version, same.Version, other.Version, script.Version)
	}
}
