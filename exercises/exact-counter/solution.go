//go:build ignore

// This client adds 1 to /visits 20 times. Each increment has an ID, so it is applied once however often it is sent.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const counter = "/visits"

func main() {
	endpoints := strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	run := rand.Text()
	for n := 1; n <= 20; {
		if done, err := increment(client, fmt.Sprintf("/applied/%s/%d", run, n)); err != nil {
			log.Printf("increment %d: %v; trying again", n, err)
			time.Sleep(100 * time.Millisecond)
		} else if done {
			n++
		}
	}
}

// increment reports whether the increment with a marker key has been applied, by this call or by an earlier one. In a
// long-running service, attach the markers to a lease that outlasts all retries.
func increment(client *clientv3.Client, marker string) (done bool, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	read, err := client.Get(ctx, counter)
	if err != nil {
		return false, err
	}
	current := read.Kvs[0]
	value, err := strconv.Atoi(string(current.Value))
	if err != nil {
		return false, err
	}
	result, err := client.Txn(ctx).
		If(
			clientv3.Compare(clientv3.ModRevision(counter), "=", current.ModRevision),
			clientv3.Compare(clientv3.CreateRevision(marker), "=", 0),
		).
		Then(clientv3.OpPut(counter, strconv.Itoa(value+1)), clientv3.OpPut(marker, "")).
		Else(clientv3.OpGet(marker)).
		Commit()
	if err != nil {
		return false, err
	}
	return result.Succeeded || result.Responses[0].GetResponseRange().Count > 0, nil
}
