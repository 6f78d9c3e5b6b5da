// Command benchgrading compares the grading engines in runs per CPU-second, and fails if their results differ.
// It needs Linux, `make lab`, and the repository as its working directory.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify"
)

// mix has four etcd exercises and four Kubernetes exercises.
var mix = []string{
	"put-and-get", "kill-the-leader", "snapshot-restore", "tls-expired",
	"cka-drain", "cka-restore", "cka-etcd-member", "one-control-plane-down",
}

const memoryLimit = 256 << 20

func main() {
	rounds := flag.Int("rounds", 1, "how often to grade each run")
	think := flag.Duration("think", 3*time.Minute, "simulated time that a learner spends between all commands of a run")
	flag.Parse()
	ctx := context.Background()
	wasm := must(os.ReadFile("dist/lab.wasm"))
	wazero := must(engine.CompileInterruptible(ctx, wasm, "dist/cache/quorumlab"))
	lab := engine.Lab{SHA256: wazero.SHA256(), Wasm: func() ([]byte, error) { return wasm, nil }}
	pool := must(engine.NewNode(engine.NodeConfig{Script: string(must(os.ReadFile("dist/engine.js"))), MemoryBytes: memoryLimit}))
	defer pool.StopIdle()
	node := must(pool.Load(ctx, lab))

	var known []engine.Exercise
	var runs []*recording.Recording
	start := cpuSeconds()
	for _, e := range must(exercises.All()) {
		if slices.Contains(mix, e.ID) {
			known = append(known, engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec})
			options := engine.PlayOptions{World: e.World, Seed: 1, Exercise: &known[len(known)-1]}
			runs = append(runs, solve(must(engine.StartPlayer(ctx, node, options)), e, *think))
		}
	}
	fmt.Printf("Recording %d runs in a new Node.js process, which warms it up: %.1f CPU-seconds\n\n",
		len(runs), cpuSeconds()-start)

	grade := func(replayer verify.Engine, rec *recording.Recording, seconds *float64) *engine.Verdict {
		start := cpuSeconds()
		defer func() { *seconds += (cpuSeconds() - start) / float64(*rounds) }()
		limits := verify.Limits{Early: true, Wall: time.Hour, MemoryBytes: memoryLimit}
		return must(verify.New(replayer, func(string) ([]engine.Exercise, error) { return known, nil }, limits).Judge(ctx, rec))
	}
	const row = "%-26s %7.2f %7.2f %7.2f\n"
	fmt.Printf("%-26s %7s %7s %7s\n", "CPU-seconds per run", "wazero", "node", "ratio")
	var wazeroTotal, nodeTotal float64
	for _, rec := range runs {
		var inWazero, inNode float64
		for range *rounds { // alternating, so that a change in the machine's speed affects both
			if want, got := grade(wazero, rec, &inWazero), grade(node, rec, &inNode); !reflect.DeepEqual(got, want) {
				log.Fatalf("the results differ:\nwazero: %+v\nnode:   %+v", want, got)
			}
		}
		fmt.Printf(row, rec.Exercise.ID, inWazero, inNode, inWazero/inNode)
		wazeroTotal, nodeTotal = wazeroTotal+inWazero, nodeTotal+inNode
	}
	n := float64(len(runs))
	fmt.Printf("\n"+row, "Runs per CPU-second", n/wazeroTotal, n/nodeTotal, wazeroTotal/nodeTotal)
	fmt.Println("All results were identical.")
}

// solve types an exercise's solution, with the thinking time spread between its lines.
func solve(player *engine.Player, e *exercises.Exercise, think time.Duration) *recording.Recording {
	defer player.Close()
	lines := strings.Split(strings.TrimSpace(e.Solution), "\n")
	for _, line := range lines {
		check(player.Wait(think/time.Duration(len(lines)), player.Decided))
		check(player.Line(line))
	}
	check(player.Wait(engine.Grace(&e.Spec), player.Decided))
	return player.Recording()
}

// cpuSeconds is the CPU time of this process and its children, running or exited. See proc_pid_stat(5).
func cpuSeconds() (total float64) {
	const parent, firstTime, ticksPerSecond = 1, 11, 100
	self := must(os.Readlink("/proc/self"))
	for _, path := range must(filepath.Glob("/proc/[0-9]*/stat")) {
		stat, _ := os.ReadFile(path) // the process may have exited
		fields := strings.Fields(string(stat[strings.LastIndex(string(stat), ")")+1:]))
		if len(fields) > 0 && (fields[parent] == self || path == "/proc/"+self+"/stat") {
			for _, ticks := range fields[firstTime:][:4] {
				total += must(strconv.ParseFloat(ticks, 64)) / ticksPerSecond
			}
		}
	}
	return total
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
