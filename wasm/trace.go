package main

import (
	"sync"

	"quorumlab/lab/event"
)

// emitAfterTick returns a function that may be called where emitting is not allowed, such as in an observer.
func (a *attempt) emitAfterTick() func(event.Event) {
	var mu sync.Mutex
	var queued []event.Event
	afterTick := a.world.AfterTick
	a.world.AfterTick = func(nowMicros int64) {
		afterTick(nowMicros)
		mu.Lock()
		events := queued
		queued = nil
		mu.Unlock()
		for _, e := range events {
			a.world.Emit(e)
		}
	}
	return func(e event.Event) {
		mu.Lock()
		defer mu.Unlock()
		queued = append(queued, e)
	}
}
