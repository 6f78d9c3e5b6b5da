package build

import "quorumlab/server/site"

const (
	layoutAddress = "/layout/"
	// layoutTemplate is optional, like catalogTemplate. The name layout.html belongs to the parts that all pages share.
	layoutTemplate = "layouts.html"
)

// LayoutScript is the script of /layout/, and LayoutWorkerAsset that of its Workers.
const (
	LayoutScript      = "page/layout.ts"
	LayoutWorkerAsset = "worker/layout.worker.ts"
)

// ConfigLayout is LayoutConfig of static/src/page/layout/config.ts.
type ConfigLayout struct {
	Lab    ConfigLab `json:"lab"`
	Module ConfigLab `json:"module"` // layout.wasm
	Worker string    `json:"worker"`
}

// AddLayout puts layout.wasm into the kit. Without it, a site has no page that tests layouts.
func (k *Kit) AddLayout(wasm []byte) {
	f := k.AddHashed("layout.wasm", wasm)
	k.Layout = site.Lab{Path: f.Path, SHA256: f.SHA256, Bytes: f.Bytes}
}

func (b *builder) hasLayout() bool {
	return b.templates[layoutTemplate] != nil && b.Kit.Layout.Path != ""
}

func (b *builder) addLayout() error {
	if !b.hasLayout() {
		return nil
	}
	module := b.files[b.Kit.Layout.Path]
	if err := b.compressFile(module); err != nil {
		return err
	}
	config := &ConfigLayout{
		Lab:    b.config(nil).Lab,
		Module: ConfigLab{URL: module.Path, SHA256: module.SHA256, Bytes: module.Bytes},
		Worker: b.Kit.Assets[LayoutWorkerAsset],
	}
	config.Module.Compressed = module.Packed && b.packaged == nil // a package has only the uncompressed file
	t := b.messages.must
	return b.addPage(layoutAddress+"index.html", Page{
		Kind: "layouts", Address: layoutAddress, Title: t("layout.title"), Description: t("layout.description"),
		Layout: config,
	})
}

func (b *builder) layoutSearchPage() searchPage {
	t := b.messages.must
	return searchPage{
		URL: layoutAddress, Kind: "reference", Title: t("layout.title"),
		Parts: []searchPart{{Text: t("layout.description"), Answers: t("layout.keywords")}},
	}
}
