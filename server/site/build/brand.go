package build

import (
	"encoding/json"
	"maps"

	"quorumlab/internal/course/content"
)

const (
	iconAddress     = "/favicon.svg"
	manifestAddress = "/manifest.webmanifest"
)

// addBrand applies the name and logo of a custom course to the icon and the web manifest. Templates do the rest.
func (b *builder) addBrand() (err error) {
	if b.brand, err = content.ReadBrand(b.Lessons...); err != nil {
		return err
	}
	changes := map[string]any{}
	if name := b.brand.Name; name != "" {
		changes["name"], changes["short_name"] = name, name
	}
	if logo := b.brand.Logo; logo != nil {
		b.files.add(logo.Address, logo.Data)
		b.files.add(iconAddress, b.brand.Icon)
		changes["icons"] = []map[string]string{{"src": "." + iconAddress, "sizes": "any", "type": "image/svg+xml"}}
	}
	if len(changes) == 0 || b.files[manifestAddress] == nil {
		return nil
	}
	text, err := b.files[manifestAddress].plain()
	if err != nil {
		return err
	}
	manifest := map[string]any{}
	if err := json.Unmarshal(text, &manifest); err != nil {
		return err
	}
	maps.Copy(manifest, changes)
	delete(manifest, "screenshots") // they show the built-in name and logo
	text, err = json.Marshal(manifest)
	b.files.add(manifestAddress, text)
	return err
}
