//go:build ignore

// This client adds 1 to /visits 20 times. It is correct while no request fails.
package main

import (
	"context"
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

	for n := 1; n <= 20; {
		if done, err := increment(client); err != nil {
			log.Printf("increment %d: %v; trying again", n, err)
			time.Sleep(100 * time.Millisecond)
		} else if done {
			n++
		}
	}
}

// increment reports false if another client wrote the counter first.
func increment(client *clientv3.Client) (done bool, err error) {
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
		If(clientv3.Compare(clientv3.ModRevision(counter), "=", current.ModRevision)).
		Then(clientv3.OpPut(counter, strconv.Itoa(value+1))).
		Commit()
	if err != nil {
		return false, err
	}
	return result.Succeeded, nil
}
