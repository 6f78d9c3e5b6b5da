package engine

import "testing"

// BuiltLab is testlab.InWazero. That package imports this one, so node_results_test.go sets it from outside.
var BuiltLab func(testing.TB) *Module

var Engines = engines
