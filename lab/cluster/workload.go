package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// The code in workload*.go is an application that keeps using the Kubernetes API during an incident. It records each order in a
// ConfigMap, and remembers which writes were acknowledged, so it notices when the cluster loses one.

const (
	orderInterval = time.Second
	minOrderPause = 10 * time.Millisecond // lets a closed connection end before the next request
	orderTimeout  = 5 * time.Second

	ordersCollection = "/api/v1/namespaces/shop/configmaps"
	ordersName       = "orders"
)

// workloadAPI is a connection that dials again after Close.
type workloadAPI interface {
	Ask(context.Context, *rest.Request) (*rest.Answer, error)
	Close()
}

type workload struct {
	api   workloadAPI
	acked orders
	lost  int // acknowledged orders that the latest read did not return
}

// runWorkload places one order per second, and emits a workload event for each. It never returns.
func runWorkload(api workloadAPI, emit func(event.Event)) {
	w := &workload{api: api}
	for n := 1; ; n++ {
		start := time.Now()
		ctx, cancel := context.WithTimeout(context.Background(), orderTimeout)
		err := w.place(ctx, n)
		if err != nil && ctx.Err() != nil {
			err = event.CauseTimeout.Wrap(fmt.Errorf("no response within %v", orderTimeout))
		}
		cancel()
		result := event.WorkloadEvent{
			N: n, OK: err == nil, LostWrites: int64(w.lost), LatencyMicros: time.Since(start).Microseconds(),
		}
		if err != nil {
			result.Error, result.Cause = err.Error(), string(event.CauseOf(err))
			api.Close() // a load balancer may choose a healthier server next time
		}
		emit(result.Flat())
		time.Sleep(max(minOrderPause, time.Until(start.Add(orderInterval))))
	}
}

// place adds an order with a read and a conditional write.
func (w *workload) place(ctx context.Context, n int) error {
	write := rest.Request{Method: "PUT", Path: ordersCollection + "/" + ordersName, Type: "application/json"}
	stored, err := w.ask(ctx, &rest.Request{Method: "GET", Path: write.Path})
	if status, ok := errors.AsType[*object.Status](err); ok && status.Code == 404 {
		write.Method, write.Path = "POST", ordersCollection
		stored = object.Object{"apiVersion": "v1", "kind": "ConfigMap", "metadata": object.Map{"name": ordersName}}
	} else if err != nil {
		return err
	}
	found := parseOrders(stored.Text("data", ordersName))
	w.lost = w.acked.countMissing(found)
	stored.Set(found.add(n).String(), "data", ordersName)
	write.Body = stored.Encode()
	if _, err := w.ask(ctx, &write); err != nil {
		return err
	}
	w.acked = w.acked.add(n)
	return nil
}

func (w *workload) ask(ctx context.Context, r *rest.Request) (object.Object, error) {
	answer, err := w.api.Ask(ctx, r)
	if err != nil {
		return nil, err
	}
	return answer.Object()
}
