package informer

import (
	"context"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

var eventType = resource.Of("", "events")

// Recorder writes events. What has happened before is counted in the event that there is.
type Recorder struct {
	API          rest.Client
	Source, Host string
	known        map[string]object.Object
}

// eventPatience bounds how long a program waits to tell something that nobody needs.
const eventPatience = 5 * time.Second

// Tell writes that something has happened to an object. Where it cannot, nothing is lost that
// anybody relies on.
func (r *Recorder) Tell(ctx context.Context, about object.Object, h object.Happening) {
	limited, cancel := context.WithTimeout(ctx, eventPatience)
	defer cancel()
	h.Source, h.Host = r.Source, r.Host
	key := about.UID() + h.Reason + h.Message + h.Field
	if was := r.known[key]; was != nil && was.At("count") != nil {
		o := was.Clone()
		o.Remove("metadata", "resourceVersion")
		o["count"], o["lastTimestamp"] = o.Int("count")+1, object.Seconds(time.Now())
		if now, err := r.API.Update(limited, eventType, o, ""); err == nil {
			r.known[key] = now
			return
		}
	}
	made, err := r.API.Create(limited, eventType, h.Event(about.Refer(), time.Now()))
	if err != nil {
		return
	}
	if r.known == nil || len(r.known) > 500 {
		r.known = map[string]object.Object{}
	}
	r.known[key] = made
}
