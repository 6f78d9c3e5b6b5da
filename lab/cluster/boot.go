package cluster

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// bootPatience bounds how long the prompt waits for a leader.
const bootPatience = 30 * time.Second

func (w *World) initialLatency() time.Duration {
	return cmp.Or(time.Duration(w.config.LatencyMicros)*time.Microsecond, defaultLatency)
}

// build creates the machines, registers the programs and powers everything on.
func (w *World) build() (err error) {
	latency := w.initialLatency()
	fsync := cmp.Or(time.Duration(w.config.FsyncMicros)*time.Microsecond, defaultFsync)
	w.net, w.files = network.New(network.LinkState{Latency: latency}, tap{w}), files.New(time.Now)
	w.desk = w.net.AddHost(workstation, recording.WorkstationAddress)
	w.sites = w.newSites()
	w.fleet = &machine.Fleet{Net: w.net, Files: w.files, Emit: w.Emit, Fsync: fsync, Sites: w.sites}
	w.why = w.newExplainer(latency, fsync)
	w.fleet.Record = &changes.Record{Micros: w.micros, Emit: w.Emit, Added: w.why.Changed}
	if err := provision(w.fleet, &w.config); err != nil {
		return err
	}
	w.kube, err = controlplane.New(controlplane.Environment{
		Fleet: w.fleet, Emit: w.Emit, Ready: w.Ready, Filled: w.filled, Origin: w.origin, Kubectl: w.kubectl,
		Follow:  w.why.Follow,
		Cluster: func() registry.Machines { return topologyCluster(w.fleet, w.born) },
	})
	if err != nil {
		return err
	}
	env := etcdproc.Environment{
		Fleet: w.fleet, Emit: w.Emit, Ready: w.Ready, RunClient: w.runClient, Mistaken: w.why.NoteMistake,
	}
	if w.config.HasComputers() {
		env.Changed, env.Replaced = w.kube.Observe, w.kube.ObserveAll
	}
	w.etcd = etcdproc.New(&w.config, env)
	w.buildShell()
	w.buildTunnel()

	addresses := map[string]string{}
	for _, n := range w.etcd.Nodes() {
		addresses[n.Name()] = n.Machine.Address()
	}
	w.Emit(event.WorldEvent{
		Members: w.etcd.Names(), Addresses: addresses, Epoch: w.config.Epoch, Seed: w.config.Seed,
	}.Flat())
	w.sites.Connect(w.etcd.Machines()...)
	w.etcd.Boot()
	for _, m := range w.fleet.All() {
		m.Boot()
	}
	go w.boot()
	return nil
}

// boot waits for the cluster, runs the start script and opens the first terminal.
func (w *World) boot() {
	if w.config.Topology == recording.Bare {
		time.Sleep(Tick + Tick/2) // there is no cluster to wait for, but an exercise arrives with the first tick
	}
	for deadline := time.Now().Add(bootPatience); !w.etcd.AllJoined() && time.Now().Before(deadline); {
		time.Sleep(Tick)
	}
	if err := w.writeInitialData(context.Background()); err != nil {
		w.refuse(fmt.Errorf("the initial data could not be written: %w", err))
	}
	for _, n := range w.etcd.Nodes() {
		if process := w.etcd.Process(n); process != nil {
			process.Age()
		}
	}
	close(w.filled)
	w.kube.AwaitAPI()
	w.why.Start()
	if w.BeforeReady != nil {
		w.BeforeReady()
	}
	w.Emit(event.ReadyEvent{Leader: w.etcd.LeaderName()}.Flat())
	w.why.Ready()
	w.mu.Lock()
	w.ready = true
	w.mu.Unlock()
	if err := w.shell.Open(1, w.config.Shell); err != nil {
		panic(err)
	}
}

// writeInitialData stores the keys that the simulation starts with.
func (w *World) writeInitialData(ctx context.Context) error {
	if host := w.config.FirstControlPlane(); host != "" {
		return w.writeClusterObjects(ctx, host)
	}
	if w.config.Data != recording.Kubernetes || w.config.Topology == recording.Bare {
		return nil
	}
	put, done := w.Writer(workstation)
	defer done()
	for _, o := range registry.Usual.Objects() {
		if err := put(ctx, o.Key, o.Value); err != nil {
			return fmt.Errorf("%s: %w", o.Key, err)
		}
	}
	return nil
}

func (w *World) writeClusterObjects(ctx context.Context, host string) error {
	secured, err := w.etcd.OwnTLS()
	if err != nil {
		return err
	}
	origin := w.origin(host)
	origin.Emit = func(event.Event) {}
	etcd := client.NewDialer(origin)(client.Config{Endpoints: etcdproc.ClientURLs(w.etcd.Nodes()), TLS: secured})
	defer etcd.Close()
	cluster := w.kube.Cluster()
	objects := cluster.Begin()
	if err := writeObjects(ctx, etcd, objects, w.kube.MirrorPods(cluster.Began())); err != nil {
		return err
	}
	return w.kube.PreloadPods(objects)
}
