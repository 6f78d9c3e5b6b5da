// Package crash bounds what a mistake in the control plane's own code costs: one request or one
// object, as in the real components, and not the world.
package crash

import "fmt"

// Told hears of every panic that was held up. Tests fail by it.
var Told = func(why any) {}

// Hold is to be deferred: it ends a panic and says why there was one.
func Hold(say func(why string)) {
	if why := recover(); why != nil {
		Told(why)
		say(fmt.Sprint(why))
	}
}
