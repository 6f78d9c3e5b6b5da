package rest

import (
	"bytes"
	"context"
	"encoding/json"
	"net/url"
	"strings"

	"quorumlab/lab/network/http1"
)

// HTTP answers a request of curl's: JSON that people can read.
func HTTP(ctx context.Context, s Server, w *http1.Response, q *http1.Request) {
	query, _ := url.ParseQuery(q.Query) // what cannot be read is left out, as net/http does
	r := &Request{Method: q.Method, Path: q.Path, Query: query, Type: q.Header.Get("Content-Type"), As: q.Header.Get("Impersonate-User"), Body: q.Body}
	for _, field := range q.Header {
		if strings.EqualFold(field.Name, "Impersonate-Group") {
			r.Groups = append(r.Groups, field.Value)
		}
	}
	r.Token, _ = strings.CutPrefix(q.Header.Get("Authorization"), "Bearer ")
	if r.Watches() {
		w.Header.Set("Content-Type", "application/json")
		refused := s.Watch(ctx, r, func(kind string, o []byte) error {
			w.WriteString(`{"type":"` + kind + `","object":`)
			_, _ = w.Write(bytes.TrimSpace(o)) // Flush tells
			w.WriteString("}\n")
			return w.Flush()
		})
		if refused != nil {
			write(w, q, refused)
		}
		return
	}
	write(w, q, s.Answer(ctx, r))
}

func write(w *http1.Response, q *http1.Request, a *Answer) {
	w.Status(a.Code)
	w.Header.Set("Content-Type", a.Type)
	for _, text := range a.Warnings {
		w.Header = append(w.Header, http1.Field{Name: "Warning", Value: `299 - "` + text + `"`})
	}
	if a.Type != "application/json" || !strings.HasPrefix(q.Header.Get("User-Agent"), "curl") && !strings.Contains(q.Query, "pretty") {
		_, _ = w.Write(a.Body) // it is kept until the answer ends
		return
	}
	var pretty bytes.Buffer
	if json.Indent(&pretty, bytes.TrimSpace(a.Body), "", "  ") != nil {
		pretty.Reset()
		pretty.Write(a.Body)
	}
	_, _ = w.Write(pretty.Bytes())
}
