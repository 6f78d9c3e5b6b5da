package build

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"reflect"
	"slices"

	"quorumlab/lab/recording"
	"quorumlab/server/site"
)

// WorkerAsset is the name of the script that runs the lab: no template asks for
// it, the page's script does.
const WorkerAsset = "worker/lab.worker.ts"

// TrialsAsset is the script that tries runbooks, likewise.
const TrialsAsset = "worker/runbook.worker.ts"

// LabScript is the script of a page's own part of the lab; the page's first
// script imports it once the text can be read.
const LabScript = "page/main.ts"

// Kit is all that a site is made of but its course: what stays the same when a
// text changes. It is kept beside the site that was made with it.
type Kit struct {
	Locale    string              `json:"locale"` // language of the site, one of locales
	Lab       site.Lab            `json:"lab"`
	Tools     site.Lab            `json:"tools"`     // tools.wasm; its Path is empty if there is none
	Templates map[string]string   `json:"templates"` // sources by name, such as home.html
	Messages  map[string]string   `json:"messages"`  // texts of the templates in English, by name
	Assets    map[string]string   `json:"assets"`    // addresses of scripts and styles, by the name that templates ask for
	Imports   map[string][]Import `json:"imports"`   // what bundled scripts import, by address
	Offline   string              `json:"offline"`   // the service worker's script without its manifest; empty: there is none
	Engine    string              `json:"engine"`    // the script for --engine node; it is not part of the site
	Notices   []site.Notice       `json:"notices"`
	Preludes  []Prelude           `json:"preludes"`
	Files     []string            `json:"files"` // addresses of its files, once it is kept

	files files
	from  *site.Site // the site that has these files; nil: they are here
}

// Import is one import of a bundled script.
type Import struct {
	Path  string `json:"path"`            // its address
	Later bool   `json:"later,omitempty"` // by import(), when it is wanted
}

// Prelude names the first seconds of a world, recorded: a page shows them
// while the lab is on its way.
type Prelude struct {
	World      recording.World `json:"world"`
	Seed       uint64          `json:"seed"`
	BootMicros int64           `json:"bootMicros"` // virtual time that the boot took, before the first tick
	Ticks      int             `json:"ticks"`      // how far it goes
	URL        string          `json:"url"`
	Image      string          `json:"image,omitempty"` // address of the world at its first prompt, for a lab to go on from
}

// Recorded is a prelude with its events, as a JSON array, and its image.
type Recorded struct {
	Prelude
	Events []byte
	Image  []byte
}

// AddPrelude puts a prelude into the kit.
func (k *Kit) AddPrelude(r Recorded) {
	name := fmt.Sprint(r.World.Members)
	if r.World.TLS != nil {
		name += "-tls"
	}
	if r.World.Topology != "" {
		name = r.World.Topology
	}
	r.URL = k.AddHashed("prelude-"+name+".json", r.Events).Path
	if r.Image != nil {
		r.Prelude.Image = k.AddHashed("image-"+name+".wasm", r.Image).Path
	}
	k.Preludes = append(k.Preludes, r.Prelude)
}

// preludesOf are those of a world: one, or none if nobody has recorded it.
func (k *Kit) preludesOf(world recording.World) []Prelude {
	at := slices.IndexFunc(k.Preludes, func(p Prelude) bool { return reflect.DeepEqual(p.World, world) })
	if at < 0 {
		return nil
	}
	return k.Preludes[at : at+1]
}

// labScripts are the addresses of the lab's script and of all that it imports,
// for a browser to ask for at once instead of one after the other.
func (k *Kit) labScripts() []string {
	var all []string
	var add func(address string)
	add = func(address string) {
		if address == "" || slices.Contains(all, address) {
			return
		}
		all = append(all, address)
		for _, of := range k.Imports[address] {
			if !of.Later && path.Ext(of.Path) == ".js" {
				add(of.Path)
			}
		}
	}
	add(k.Assets[LabScript])
	return all
}

// NewKit is a kit without anything in it.
func NewKit(locale string) *Kit {
	return &Kit{
		Locale: locale, Templates: map[string]string{}, Messages: map[string]string{},
		Assets: map[string]string{}, Imports: map[string][]Import{}, files: files{},
	}
}

// Add puts a file into the kit, under an address that begins with a slash.
func (k *Kit) Add(address string, data []byte) { k.files.add(address, data) }

// AddHashed puts a file under /assets/, its name holding its hash.
func (k *Kit) AddHashed(name string, data []byte) site.File {
	return k.files.addHashed(name, data).File
}

// OpenKit gives the kit that a site was made with. Its files stay where they
// are, compressed as they are.
func OpenKit(of *site.Site) (*Kit, error) {
	text, err := of.Kit()
	if err != nil {
		return nil, err
	}
	k := NewKit("")
	if err := json.Unmarshal(text, k); err != nil {
		return nil, fmt.Errorf("%s: %w", site.KitName, err)
	}
	k.from = of
	for _, address := range k.Files {
		f, ok := of.File(address)
		if !ok {
			return nil, fmt.Errorf("%s: the site has no %s", site.KitName, address)
		}
		k.files[address] = &file{File: f, from: of}
	}
	return k, nil
}

// keep gives what OpenKit reads.
func (k *Kit) keep() ([]byte, error) {
	kept := *k
	kept.Files = slices.Sorted(maps.Keys(k.files))
	return json.Marshal(&kept)
}
