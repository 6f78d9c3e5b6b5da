// Package cluster assembles the other folders into one running simulation, a [World]. It boots the machines, advances
// time, takes inputs and injects faults. A World is a pure function of its configuration, its seed (the host's
// random_get) and its inputs. Its only clock is time.Now, which the host makes virtual.
//
// Below it, labctl is the `lab` command, with which a learner asks for a fault, and controlplane runs the Kubernetes
// components as processes. The tests here boot a cluster and type commands, so they cover every folder of lab.
//
// May import: lab/observe.
package cluster
