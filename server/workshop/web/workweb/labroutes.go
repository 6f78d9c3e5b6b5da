package workweb

import (
	"bytes"
	"compress/gzip"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/site/headers"
	"quorumlab/server/workshop/web/handler"
)

// ListLabs tells a page where the stored labs are, and which labs of the learner's workshop are missing.
func ListLabs(c *handler.Call) error {
	stored, err := c.Store.Labs.Labs(c.Ctx())
	if err != nil {
		return err
	}
	labs, missing := []map[string]any{}, []string{}
	for _, sum := range slices.Sorted(maps.Keys(stored)) {
		lab := stored[sum]
		labs = append(labs, map[string]any{
			"sha256": sum, "url": "/class/labs/" + sum + ".wasm", "bytes": lab.Bytes,
			"epoch": lab.Host.Epoch, "made": lab.Stored.UTC().Format(time.DateOnly),
		})
	}
	if c.Who.Learner != nil {
		found, err := c.MissingLabs(c.Who.Learner.Workshop)
		if err != nil {
			return err
		}
		missing = append(missing, found...)
	}
	return c.JSON(http.StatusOK, map[string]any{"labs": labs, "missing": missing})
}

// DownloadLab serves a stored lab. Like the site's own lab, it is public.
func DownloadLab(c *handler.Call) error {
	compressed, err := c.Store.Labs.LabGzip(c.Ctx(), strings.TrimSuffix(c.Param("file"), ".wasm"))
	if err != nil {
		return err
	}
	header := c.Response().Header()
	header.Set("Cache-Control", headers.Immutable)
	header.Add("Vary", "Accept-Encoding")
	if handler.AcceptsGzip(c.Request()) {
		header.Set("Content-Encoding", "gzip")
		header.Set("Content-Length", strconv.Itoa(len(compressed)))
		return c.Blob(http.StatusOK, "application/wasm", compressed)
	}
	wasm, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return err
	}
	return c.Stream(http.StatusOK, "application/wasm", wasm)
}
