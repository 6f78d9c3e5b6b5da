//go:build !wasip1

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// This file has a client for each programming exercise. program_test.go lists their variants.

func (c *gatewayClient) count() {
	for n := 1; n <= 20 && c.running(); {
		if c.increment(fmt.Sprint("/applied/", n)) {
			n++
		}
	}
}

// increment reports whether the client considers an operation done.
func (c *gatewayClient) increment(id string) bool {
	if c.is("retries with a new ID") {
		id += time.Now().String()
	}
	if c.is("reads the ID instead of comparing it") || c.is("takes the members in turn") {
		if applied, err := c.call("kv/range", key(id)); err != nil || len(applied.Kvs) > 0 {
			return err == nil
		}
	}
	read, err := c.call("kv/range", object{"key": []byte("/visits"), "serializable": c.is("uses serializable reads")})
	if err != nil {
		return false
	}
	value, _ := strconv.Atoi(string(read.Kvs[0].Value))
	write := put("/visits", strconv.Itoa(value+1))
	if c.is("repeats a plain put") {
		c.retry("kv/put", write)
		return true
	}
	compare := []object{
		{"key": []byte("/visits"), "target": "MOD", "mod_revision": read.Kvs[0].ModRevision},
		{"key": []byte(id), "target": "CREATE", "create_revision": 0},
	}
	switch c.variant {
	case "compares only the ID":
		compare = compare[1:]
	case "reads the ID instead of comparing it":
		compare = compare[:1]
	}
	result, err := c.call("kv/txn", object{
		"compare": compare,
		"success": []object{{"request_put": write}, {"request_put": key(id)}},
		"failure": []object{{"request_range": key(id)}},
	})
	switch {
	case err != nil && c.is("reads the counter after an error"):
		now := c.retry("kv/range", key("/visits"))
		return len(now.Kvs) > 0 && now.Kvs[0].ModRevision != read.Kvs[0].ModRevision
	case err != nil:
		return c.is("gives up after an error")
	}
	return result.Succeeded || len(result.Responses[0].Range.Kvs) > 0 || c.is("ignores which branch ran")
}

func (c *gatewayClient) mirror() {
	next := c.copyAll()
	if c.is("empties the copy, and watches from now") {
		next = 0
	}
	for c.running() {
		compacted, err := c.follow(&next)
		if err != nil {
			c.failOver(err)
		}
		switch noLeader := err != nil && strings.Contains(err.Error(), "no leader"); {
		case compacted > 0 && c.is("skips to the compacted revision"):
			next = compacted
		case compacted > 0 && c.is("watches from now after a new list"):
			c.copyAll()
			next = 0
		case compacted > 0, c.is("lists after every error"), noLeader && c.is("lists after no leader"):
			next = c.copyAll()
		case c.is("resumes from now"):
			next = 0
		}
	}
}

func copyOf(key []byte) string { return strings.Replace(string(key), "/config/", "/mirror/", 1) }

// copyAll returns the first revision that the copy does not include.
func (c *gatewayClient) copyAll() int64 {
	if strings.HasPrefix(c.variant, "empties the copy") {
		c.retry("kv/deleterange", prefix("/mirror/"))
	}
	list, listed := c.retry("kv/range", prefix("/config/")), map[string]bool{}
	for _, kv := range list.Kvs {
		listed[copyOf(kv.Key)] = true
		c.retry("kv/put", put(copyOf(kv.Key), string(kv.Value)))
	}
	for _, kv := range c.retry("kv/range", prefix("/mirror/")).Kvs {
		if !listed[string(kv.Key)] && !c.is("keeps keys that are no longer listed") {
			c.retry("kv/deleterange", key(string(kv.Key)))
		}
	}
	return list.Header.Revision + 1
}

// follow applies changes until the watch fails, or returns the revision up to which the history is compacted.
func (c *gatewayClient) follow(next *int64) (compacted int64, err error) {
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	header := http.Header{"Grpc-Metadata-Hasleader": {"true"}}
	switch c.variant {
	case "renews its watch instead of requiring a leader":
		defer time.AfterFunc(3*time.Second, cancel).Stop()
		clear(header)
	case "does not require a leader", "watches another key, and does not require a leader":
		clear(header)
	}
	request := prefix("/config/")
	request["start_revision"] = *next
	body, err := c.post(ctx, "watch", object{"create_request": request}, header)
	if err != nil {
		return 0, err
	}
	defer body.Close()
	if strings.HasPrefix(c.variant, "watches another key") {
		elsewhere := &gatewayClient{ctx: ctx, http: c.http, member: c.member + 1}
		if idle, err := elsewhere.post(ctx, "watch", object{"create_request": key("/flag")}, header); err == nil {
			defer idle.Close()
		}
	}
	for stream := json.NewDecoder(body); ; {
		var message struct {
			Result reply
			Error  *struct{ Message string }
		}
		switch err := stream.Decode(&message); {
		case err != nil:
			return 0, err
		case message.Error != nil:
			return 0, errors.New(message.Error.Message)
		case message.Result.CompactRevision > 0:
			return message.Result.CompactRevision, nil
		}
		if err := c.apply(&message.Result, next); err != nil {
			return 0, err
		}
	}
}

func (c *gatewayClient) apply(response *reply, next *int64) error {
	for _, e := range response.Events {
		path, request := "kv/put", put(copyOf(e.Kv.Key), string(e.Kv.Value))
		if e.Type == "DELETE" {
			path, request = "kv/deleterange", key(copyOf(e.Kv.Key))
		}
		switch seen := e.Kv.ModRevision < *next; {
		case seen && c.is("keeps the first event of a revision"):
		case seen && e.Type == "DELETE" && c.is("keeps the first deletion of a revision"):
		case c.is("resumes after a partly applied revision"):
			if _, err := c.once(path, request); err != nil {
				return err
			}
		default:
			c.retry(path, request)
		}
		*next = e.Kv.ModRevision + 1
	}
	return nil
}

func (c *gatewayClient) report() {
	lease, page := "", 1
	for page <= 5 && c.running() {
		if lease == "" || !c.is("reuses its expired lease") {
			lease = c.retry("lease/grant", object{"TTL": c.ttl()}).ID
		}
		page = c.writePages(lease, page)
		if !c.is("reuses its expired lease") {
			_, _ = c.call("lease/revoke", object{"ID": lease}) // otherwise it expires
		}
	}
}

func (c *gatewayClient) ttl() int {
	return map[string]int{"is slow": 2, "has a long lease": 57}[c.variant] + 3
}

// writePages takes the lock, and returns the first page that it did not write.
func (c *gatewayClient) writePages(lease string, page int) int {
	ctx, stop := context.WithCancel(c.ctx)
	defer stop()
	renewer := &gatewayClient{ctx: ctx, http: c.http, member: c.member + 1} // not the member that gets the writes
	go func() {
		for ; renewer.running(); time.Sleep(500 * time.Millisecond) {
			renewer.retry("lease/keepalive", object{"ID": lease})
		}
	}()
	lock, err := c.call("lock/lock", object{"name": []byte("/locks/report"), "lease": lease})
	if err != nil {
		return page
	}
	for ; page <= 5; page++ {
		write := object{"request_put": put(fmt.Sprint("/report/", page), "done")}
		compare := []object{{"key": lock.Key, "target": "CREATE", "result": "GREATER", "create_revision": 0}}
		if c.is("checks the lock before it writes") || c.is("fences only its first write") && page > 1 {
			if held, _ := c.call("kv/range", key(string(lock.Key))); len(held.Kvs) == 0 {
				return page
			}
			compare = nil
		}
		txn := object{"compare": compare, "success": []object{write}}
		if c.is("releases the lock with its last write") && page == 5 {
			txn["success"] = []object{write, {"request_delete_range": key(string(lock.Key))}}
		}
		result, err := c.call("kv/txn", txn)
		switch {
		case err != nil && c.is("exits after an error"):
			return 6
		case err != nil && c.is("assumes that a failed write was applied"), result.Succeeded:
		case err == nil && c.is("ignores which branch ran"):
		case page == 1 && c.is("repeats a write without the lock"):
			for len(c.retry("kv/range", prefix("/locks/report/")).Kvs) > 0 {
				time.Sleep(100 * time.Millisecond)
			}
			c.retry("kv/txn", object{"success": []object{write}})
		default:
			return page
		}
	}
	return page
}
