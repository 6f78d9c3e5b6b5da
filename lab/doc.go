// Package lab is the root of the simulation, which is compiled into lab.wasm. From the bottom up, its folders are event,
// recording, disk, network, machine, etcd, kube, observe and cluster. The package itself has only a few helpers that they
// share. The folder testdata has the output of real etcd and Kubernetes, with which tests compare the simulation.
//
// May import: nothing.
package lab
