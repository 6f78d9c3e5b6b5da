package class

import (
	"net/http"

	"quorumlab/server/site"
)

// Site returns the handler for a server's static files.
func (s *Store) Site(files *site.Site) http.Handler { return newSite(s, files) }
