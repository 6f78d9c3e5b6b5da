package main

import (
	"bytes"
	"regexp"
	"strings"
	"time"

	cyclonedx "github.com/CycloneDX/cyclonedx-go"
)

// work is the heading of a notice: a name, a version, and what it is part of.
var work = regexp.MustCompile(`(?m)^={70,}\n(.+) (\S+) \(in ([^)]+)\)\n={70,}$`)

// parts writes the list of what others wrote and is in the program (CycloneDX).
// The notices have all of it: Go modules of the program and of lab.wasm, and
// what is bundled into the page.
func (r *release) parts(target, []byte) error {
	var components []cyclonedx.Component
	for _, found := range work.FindAllSubmatch(r.notices, -1) {
		title, version, where := string(found[1]), string(found[2]), string(found[3])
		kind := "golang"
		if where == "page" {
			kind = "npm"
		}
		if strings.HasPrefix(title, "Go's ") {
			title = "std"
		} else if strings.Contains(title, " ") { // not a package, such as kubeadm's help text
			kind, title = "generic", strings.ReplaceAll(title, " ", "-")
		}
		url := "pkg:" + kind + "/" + strings.Replace(title, "@", "%40", 1) + "@" + version
		components = append(components, cyclonedx.Component{
			BOMRef: url, Type: cyclonedx.ComponentTypeLibrary, Name: title, Version: version, PackageURL: url,
			Properties: &[]cyclonedx.Property{{Name: "part of", Value: where}},
		})
	}
	list := cyclonedx.NewBOM()
	list.Metadata = &cyclonedx.Metadata{
		Timestamp: r.made.Format(time.RFC3339),
		Component: &cyclonedx.Component{Type: cyclonedx.ComponentTypeApplication, Name: name, Version: r.version},
	}
	list.Components = &components
	return write(r.file(".cdx.json"), func() ([]byte, error) {
		var out bytes.Buffer
		err := cyclonedx.NewBOMEncoder(&out, cyclonedx.BOMFileFormatJSON).SetPretty(true).Encode(list)
		return out.Bytes(), err
	})
}
