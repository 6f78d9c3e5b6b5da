package build

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"quorumlab/server/site"
)

// The code in scorm*.go writes a site as a SCORM 1.2 package: a zip file with a manifest, which a learning management system
// (LMS) imports. The scripts that report to the LMS are in static/src/page/scorm.

const (
	// MaxBytes is the size that a package of the built-in course never exceeds. A custom course can exceed it.
	MaxBytes = 15_000_000

	// MaxSteps is how many completed steps fit into the 4,096 characters of cmi.suspend_data, in the format of
	// static/src/page/scorm/suspend.ts.
	MaxSteps = 680
)

// unused are the files of a site that only a web server, a crawler or a workshop asks for.
var unused = []string{
	"/404.html", ClassFrame, "/live/index.html", "/manifest.webmanifest", "/robots.txt", "/exercise.schema.json",
}

// modified is the date of every file, so that the same course gives the same package.
var modified = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)

type entry struct {
	name string
	data []byte
}

// ZipSCORM returns the package of a site that was built with [Packaging].
func ZipSCORM(files *site.Site, course *Track) ([]byte, error) {
	switch steps := len(course.Steps); {
	case steps == 0:
		return nil, errors.New("the track has no lessons or exercises")
	case steps > MaxSteps:
		return nil, fmt.Errorf("SCORM 1.2 can store the progress of %d lessons and exercises, but there are %d; "+
			"package shorter tracks instead", MaxSteps, steps)
	}
	entries, err := entriesOf(files)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	// With the default level, the built-in course would be close to MaxBytes.
	deflate, _ := flate.NewWriter(nil, 8) // the level is valid
	archive.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		deflate.Reset(w)
		return deflate, nil
	})
	for _, e := range append([]entry{{"imsmanifest.xml", manifest(course, entries)}}, entries...) {
		// Even the lab is deflated: streaming readers reject a stored entry whose size follows its data.
		w, err := archive.CreateHeader(&zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: modified})
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(e.data); err != nil {
			return nil, err
		}
	}
	err = archive.Close()
	return out.Bytes(), err
}

// entriesOf has each file once. The lab stays compressed, because an LMS would send all of its 40 MB otherwise.
func entriesOf(files *site.Site) ([]entry, error) {
	var entries []entry
	for _, f := range files.List.Files {
		e := entry{name: f.Path[1:]}
		var err error
		switch {
		case slices.Contains(unused, f.Path):
			continue
		case f.Path == files.List.Lab.Path && f.Packed:
			e.name += ".gz"
			e.data, err = files.Packed(f.Path, "gzip")
		default:
			e.data, err = files.Read(f.Path)
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, e)
	}
	return entries, nil
}
