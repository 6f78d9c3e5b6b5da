package object

import (
	"uuid"
)

// Letters are those that Kubernetes makes names of: no vowels, so that no words come out.
const Letters = "bcdfghjklmnpqrstvwxz2456789"

// NewUID is a UUID of the world's chance.
func NewUID() string { return uuid.NewV4().String() }
