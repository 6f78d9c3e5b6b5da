package build

import (
	"crypto/sha256"
	"fmt"
	"path"
	"strings"

	"quorumlab/server/headers"
	"quorumlab/server/internal/offline"
)

// A pack's path starts with one of these, or with offline.SolutionsPrefix. Scripts have their own pack, so that a
// browser does not download them again after a lesson was edited.
const (
	coursePack  = headers.AssetPrefix + "course-"
	scriptsPack = headers.AssetPrefix + "scripts-"
)

// terminalScript starts the address of the terminal's script, which a lab imports as soon as it is visible.
const terminalScript = headers.AssetPrefix + "console-"

// largeScript is the size in bytes from which a second download of a script costs more than a request.
const largeScript = 32 << 10

// addPacks packs the files of the offline copy. It returns the packs, and for each packed file the position of its
// pack, from 1. A pack has its files in the given order.
func (b *builder) addPacks(stored []*file) ([]offline.Pack, map[*file]int, error) {
	encoder, err := offline.NewEncoder(b.Pack == nil)
	if err != nil {
		return nil, nil, err
	}
	defer encoder.Close()
	var packs []offline.Pack
	positions := map[*file]int{}
	for _, group := range b.groupIntoPacks(stored) {
		contents := make([]byte, 0, group.bytes)
		for _, f := range group.files {
			data, err := f.plain()
			if err != nil {
				return nil, nil, err
			}
			contents = append(contents, data...)
			positions[f] = len(packs) + 1
		}
		data := encoder.EncodeAll(contents, nil)
		sum := sha256.Sum256(data)
		name := fmt.Sprintf("%s%x%s", group.prefix, sum[:5], offline.PackSuffix)
		b.files.add(name, data)
		packs = append(packs, offline.Pack{
			URL:       name,
			Integrity: offline.IntegrityOfSum(sum[:]),
			Solutions: offline.IsSolutionsPack(name),
		})
	}
	return packs, positions, nil
}

// packGroup has the files of one pack.
type packGroup struct {
	prefix string
	files  []*file
	bytes  int64
}

func (b *builder) groupIntoPacks(stored []*file) []*packGroup {
	var groups []*packGroup
	open := map[string]*packGroup{}
	startup := b.startupScripts()
	for _, f := range stored {
		// The page has just downloaded these, so the service worker finds them in the browser's cache.
		if f.Path == b.Kit.Lab.Path || isFont(f.Path) || startup[f.Path] && f.Bytes >= largeScript {
			continue
		}
		prefix := packPrefix(f.Path)
		group := open[prefix]
		if group == nil || group.bytes+f.Bytes > offline.MaxPackBytes {
			group = &packGroup{prefix: prefix}
			open[prefix] = group
			groups = append(groups, group)
		}
		group.files = append(group.files, f)
		group.bytes += f.Bytes
	}
	return groups
}

func packPrefix(name string) string {
	switch {
	case hasSolutions(name):
		return offline.SolutionsPrefix
	case path.Ext(name) == ".js" || path.Ext(name) == ".css":
		return scriptsPack
	}
	return coursePack
}

// startupScripts returns the scripts that every page with a lab loads before its first prompt.
func (b *builder) startupScripts() map[string]bool {
	scripts := map[string]bool{}
	var add func(address string)
	add = func(address string) {
		if scripts[address] {
			return
		}
		scripts[address] = true
		for _, imported := range b.Kit.Imports[address] {
			if !imported.Later || strings.HasPrefix(imported.Path, terminalScript) {
				add(imported.Path)
			}
		}
	}
	add(b.Kit.Assets[LabScript])
	add(b.Kit.Assets[WorkerAsset])
	return scripts
}
