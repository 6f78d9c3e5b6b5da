package build

const liveTemplate = "live.html"

// addLive adds the page on which a workshop follows, watches and replays runs.
func (b *builder) addLive() error {
	config := b.config(nil)
	config.Preludes, config.Live = nil, true
	t := b.messages.must
	return b.addPage("/live/index.html", Page{
		Kind: "live", Address: "/live/", Title: t("live.title"), Description: t("live.description"), Config: config,
	})
}
