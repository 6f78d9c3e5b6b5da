package registry

// Objects returns the keys and values of the [Usual] cluster, sorted by key.
//
// Deprecated: Use Usual.Objects.
func Objects() []Object { return Usual.Objects() }
