package engine

import "testing"

// BuiltLab is testlab.Module. That package imports this one, so node_results_test.go sets it from outside.
var BuiltLab func(testing.TB) *Module

var Engines = engines

const MaxBatchBytes = maxBatchBytes

func (n *Node) Config() NodeConfig { return n.config }

func (a *NodeAlone) Exited() bool { return a.process.cmd.ProcessState != nil }
