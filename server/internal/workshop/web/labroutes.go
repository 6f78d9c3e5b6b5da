package web

import (
	"bytes"
	"compress/gzip"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/headers"
	"quorumlab/server/released"
)

// missingLabs returns the labs that a workshop uses and this server does not have.
func (c *call) missingLabs(workshopID string) ([]string, error) {
	unstored, err := c.Store.Labs.UnstoredLabs(c.ctx(), workshopID)
	builtIn := func(lab string) bool { return lab == c.Lab || released.ByLab(lab) != nil }
	return slices.DeleteFunc(unstored, builtIn), err
}

// listLabs tells a page where the stored labs are, and which labs of the learner's workshop are missing.
func (c *call) listLabs() error {
	stored, err := c.Store.Labs.Labs(c.ctx())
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
	if c.who.Learner != nil {
		found, err := c.missingLabs(c.who.Learner.Workshop)
		if err != nil {
			return err
		}
		missing = append(missing, found...)
	}
	return c.JSON(http.StatusOK, map[string]any{"labs": labs, "missing": missing})
}

// downloadLab serves a stored lab. Like the site's own lab, it is public.
func (c *call) downloadLab() error {
	compressed, err := c.Store.Labs.LabGzip(c.ctx(), strings.TrimSuffix(c.Param("file"), ".wasm"))
	if err != nil {
		return err
	}
	header := c.Response().Header()
	header.Set("Cache-Control", headers.Immutable)
	header.Add("Vary", "Accept-Encoding")
	if acceptsGzip(c.Request()) {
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

func acceptsGzip(r *http.Request) bool {
	accepted := strings.ToLower(strings.Join(r.Header.Values("Accept-Encoding"), ","))
	for coding := range strings.SplitSeq(strings.ReplaceAll(accepted, " ", ""), ",") {
		if name, weight, weighted := strings.Cut(coding, ";q="); name == "gzip" {
			quality, err := strconv.ParseFloat(weight, 64)
			return !weighted || err == nil && quality > 0
		}
	}
	return false
}
