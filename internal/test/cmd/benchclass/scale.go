package main

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"database/sql"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"quorumlab/internal/test/crowd"
)

// The size of the large workshop.
const (
	scalePeople    = 1000
	scaleExercises = 81
)

// scaleResult describes the staff pages of a workshop in which everyone is online and on their last exercise.
type scaleResult struct {
	PageKB       map[string]float64 `json:"page_kb"` // on the wire
	RefreshKB    float64            `json:"board_refresh_kb"`
	RefreshCPUMs float64            `json:"board_refresh_cpu_ms"`
}

// fillTerm uses only the columns of schema 1, so that it also works for the baseline.
const fillTerm = `
UPDATE learners SET seen = ?1;
INSERT INTO works (id, learner, exercise, device, begun, ticks, inputs, bytes, typed, passed, steps, moved, hints, began, seen)
SELECT id || place, id, exercise, '', '{}', 100, 8, 800, ?1, 0, 3, ?1, (place + learners.rowid) % 3, ?1, ?1 + place
FROM learners, tasks;
INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, passed, points, most, verdict, deeds)
SELECT id || place, id, exercise, ?1, id, zeroblob(1500), 'judged', 1, 1 + (place + learners.rowid) % 4, 4, '{}', ''
FROM learners, tasks WHERE place < (SELECT max(place) FROM tasks);`

// staffClient measures responses as they travel.
type staffClient struct {
	http.Client
	base string
	err  error // the first failure
}

// fetch returns a page, its size in kB and its final path. A form makes the request a POST.
func (c *staffClient) fetch(path string, form url.Values, knownRows string) (page string, kB float64, final string) {
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	request, err := http.NewRequest(method, c.base+path, strings.NewReader(form.Encode()))
	if c.err = cmp.Or(c.err, err); c.err != nil {
		return "", 0, ""
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	request.Header.Set("Accept-Encoding", "gzip")
	request.Header.Set("X-Quorumlab-Refresh", knownRows)
	response, err := c.Do(request)
	if c.err = err; err != nil {
		return "", 0, ""
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	kB = round(float64(len(body)) / 1000)
	if unzipped, notGzip := gzip.NewReader(bytes.NewReader(body)); notGzip == nil {
		body, err = io.ReadAll(unzipped)
	}
	if c.err = err; response.StatusCode != http.StatusOK {
		c.err = fmt.Errorf("%s: %s", path, response.Status)
	}
	return string(body), kB, response.Request.URL.Path
}

func captures(pattern, text string) (all []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

// createLargeWorkshop returns the path of its board.
func (c *staffClient) createLargeWorkshop(setupLink string) string {
	c.fetch(strings.TrimPrefix(strings.TrimSpace(setupLink), c.base), url.Values{"password": {"correct horse"}}, "")
	form, _, _ := c.fetch("/class/new", nil, "")
	ids := captures(`name="task" value="([^"]+)"`, form)
	_, _, board := c.fetch("/class/new", url.Values{"title": {"Large"}, "task": ids[:min(len(ids), scaleExercises)]}, "")
	roster := "Name,Email\n"
	for i := range scalePeople {
		roster += fmt.Sprintf("Learner %04d,learner%d@example.org\n", i, i)
	}
	c.fetch(board+"/people/roster", url.Values{"text": {roster}, "sure": {"1"}}, "")
	return board
}

// measureScale measures a build, which is release c7c4cfd if baseline is set.
func measureScale(ctx context.Context, program string, baseline bool) (*scaleResult, error) {
	dir, err := os.MkdirTemp("", "quorumlab-scale-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	server, err := crowd.Start(ctx, program, dir)
	if err != nil {
		return nil, err
	}
	defer server.Kill()
	link, err := exec.CommandContext(ctx, program, "class", "link", "--data", dir, "--url", server.URL).Output()
	if err != nil {
		return nil, err
	}
	c := &staffClient{base: server.URL}
	c.Jar, c.err = cookiejar.New(nil)
	board := c.createLargeWorkshop(string(link))

	db, err := sql.Open("sqlite", filepath.Join(dir, "class.sqlite")+"?_pragma=busy_timeout(10000)")
	if err != nil {
		return nil, err
	}
	defer db.Close()
	fill, pages, refreshes := fillTerm, []string{"", "/people", "/grades", "/settings", "/wall"}, 3
	if !baseline {
		fill += "UPDATE learners SET last_work = id || (SELECT max(place) FROM tasks)"
		people, _, _ := c.fetch(board+"/people", nil, "")
		person := cmp.Or(captures(`(/people/[a-z0-9]{16})"`, people)...)
		pages, refreshes = append(pages, "/items", "/statistics", "/review", "/storage", "/history", person), 20
	}
	if _, err := db.ExecContext(ctx, fill, time.Now().UnixMicro()); err != nil {
		return nil, err
	}
	result := &scaleResult{PageKB: map[string]float64{}}
	if err := result.measureRefresh(c, server, db, board, refreshes); err != nil {
		return nil, err
	}
	for _, page := range pages {
		_, result.PageKB[cmp.Or(page, "/")], _ = c.fetch(board+page, nil, "")
	}
	return result, c.err
}

// measureRefresh refreshes the board as its page does. Each time, a tenth of the class has passed a step.
func (r *scaleResult) measureRefresh(c *staffClient, server *crowd.Server, db *sql.DB, board string, times int) error {
	page, _, _ := c.fetch(board, nil, "")
	before, err := server.Computed()
	if err != nil {
		return err
	}
	for i := range times {
		_, err := db.Exec(`UPDATE works SET passed = 1 - passed
			WHERE id IN (SELECT id || (SELECT max(place) FROM tasks) FROM learners WHERE rowid % 10 = ?)`, i%10)
		if err != nil {
			return err
		}
		page, r.RefreshKB, _ = c.fetch(board, nil, strings.Join(captures(`data-version="(\w+)"`, page), " "))
	}
	after, err := server.Computed()
	r.RefreshCPUMs = round((after - before).Seconds() * 1000 / float64(times))
	return err
}
