package workshoptest

import (
	"archive/zip"
	"bytes"
	"io"
	"maps"
	"mime/multipart"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
)

// PrivateTask returns the files of an exercise in a directory. Each of its texts has the marker, and a word for its part.
func PrivateTask(dir, marker string) map[string]string {
	files := map[string]string{}
	for name, text := range map[string]string{
		"exercise.yaml": `version: 2
title: MARKER-title
kind: exam
lesson: elections
minutes: 5
level: 1
cluster: {members: 3}
start: echo MARKER-setup
steps:
  - id: one
    title: MARKER-step
    check: etcdctl get done | grep -q yes
    points: 6
    explain: MARKER-secret-step
explain: MARKER-secret-explanation
`,
		"task.md":      "MARKER-text: set `done` to `yes`.\n",
		"solution.sh":  "etcdctl put done yes # MARKER-secret-solution\n",
		"wrong/one.sh": "# stops at: one\necho MARKER-secret-wrong\n",
		"wrong/two.sh": "# stops at: one\netcdctl put done no\n",
	} {
		files[dir+name] = strings.ReplaceAll(text, "MARKER", marker)
	}
	return files
}

// Zip returns an archive of files, which may come from several maps.
func Zip(all ...map[string]string) []byte {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, files := range all {
		for _, name := range slices.Sorted(maps.Keys(files)) {
			file, _ := archive.Create(name) // writing to memory cannot fail
			_, _ = io.WriteString(file, files[name])
		}
	}
	_ = archive.Close()
	return out.Bytes()
}

// UploadTasks submits the form that adds exam tasks, with a file. It returns the status and the body.
func (c *Course) UploadTasks(file []byte, form string) (int, string) {
	return c.Upload("/exam/tasks", file, form)
}

// Upload submits a form of the workshop with a file. It returns the status and the body.
func (c *Course) Upload(page string, file []byte, form string) (int, string) {
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	fields, err := url.ParseQuery(form)
	NoError(c.T, err)
	for name, values := range fields {
		for _, value := range values {
			NoError(c.T, parts.WriteField(name, value))
		}
	}
	part, err := parts.CreateFormFile("file", "tasks.zip")
	NoError(c.T, err)
	_, _ = part.Write(file)
	NoError(c.T, parts.Close())
	r, w := NewRequest(c.Instructor.Cookie, "POST /class/w/"+c.ID+page, ""), httptest.NewRecorder()
	r.Body, r.ContentLength = io.NopCloser(&body), int64(body.Len())
	r.Header.Set("Content-Type", parts.FormDataContentType())
	c.app.ServeHTTP(w, r)
	return w.Code, w.Body.String()
}
