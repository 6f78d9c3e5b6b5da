package kube

import "fmt"

// This file bounds what a mistake in the control plane's own code costs: one request or one
// object, as in the real components, and not the world.

// OnPanic hears of every panic that was held up. Tests fail by it.
var OnPanic = func(why any) {}

// ContainPanic is to be deferred: it ends a panic and says why there was one.
func ContainPanic(say func(why string)) {
	if why := recover(); why != nil {
		OnPanic(why)
		say(fmt.Sprint(why))
	}
}
