package web

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"

	"quorumlab/server/site"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/web/handler"
)

// maxAssetCache bounds the memory for other sites' assets, in bytes.
const maxAssetCache = 32 << 20

// NewSite returns the handler for a server's static files. It withholds solutions like [NewClosing]. With PostgreSQL,
// it also serves the assets of other servers: during a rolling update, a page and its scripts can come from different
// releases.
func NewSite(s *store.Store, files *site.Site) http.Handler {
	if !s.Shared() {
		return NewClosing(s, files, files.Read)
	}
	shared := &sharedSite{store: s, own: files, cache: map[string]*site.Site{}}
	return NewClosing(s, shared, shared.read)
}

type sharedSite struct {
	store *store.Store
	own   *site.Site

	mu     sync.Mutex
	cache  map[string]*site.Site // by path; each has one file
	cached int                   // bytes
}

func (s *sharedSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	files, err := s.find(r.Context(), r.URL.Path)
	if err != nil {
		handler.RespondUnavailable(w)
		return
	}
	files.ServeHTTP(w, r)
}

func (s *sharedSite) read(path string) ([]byte, error) {
	files, err := s.find(context.Background(), path)
	if err != nil {
		return nil, err
	}
	return files.Read(path)
}

// find returns the site that has a path, or else the server's own.
func (s *sharedSite) find(ctx context.Context, path string) (*site.Site, error) {
	if name, _, ok := strings.Cut(path, ".wasm."); ok { // .wasm.gz or .wasm.br
		path = name + ".wasm"
	}
	if !strings.HasPrefix(path, labstore.AssetPrefix) || s.own.Has(path) {
		return s.own, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if found := s.cache[path]; found != nil {
		return found, nil
	}
	asset, err := s.store.Labs.Asset(ctx, path)
	if errors.Is(err, workshop.ErrNone) {
		return s.own, nil
	} else if err != nil {
		return nil, err
	}
	if s.cached > maxAssetCache {
		s.cache, s.cached = map[string]*site.Site{}, 0
	}
	name := path[1:]
	s.cached += len(asset.Plain) + len(asset.Gzip) + len(asset.Brotli)
	s.cache[path] = site.New(site.List{Files: []site.File{asset.File}},
		map[string][]byte{name: asset.Plain, name + ".gz": asset.Gzip, name + ".br": asset.Brotli}, nil)
	return s.cache[path], nil
}
