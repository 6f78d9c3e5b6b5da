//go:build !wasip1

package main

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// TestPlayer is no test: it plays one attempt in machine code, as engine.Here
// does in lab.wasm, but several times faster. It is not deterministic; see engine.Triage.
// `make native` builds it for the --player flag of `quorumlab exercise check` and `probe`.
func TestPlayer(t *testing.T) {
	if flag.NArg() != 1 {
		t.Skip("it is a player: native.test -test.run TestPlayer LAB.WASM")
	}
	wasm, err := os.ReadFile(flag.Arg(0))
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(wasm)
	wasm = nil
	fmt.Printf("{\"lab\":%q,\"native\":true}\n", hex.EncodeToString(sum[:]))
	// As many play as there are processors, and what a world leaves behind is not worth a search.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(300)
	in := bufio.NewReader(os.Stdin)
	for range worldsMost {
		line, err := in.ReadBytes('\n')
		if err != nil {
			break // nothing more to do
		}
		var j job
		if err := json.Unmarshal(line, &j); err != nil {
			t.Fatal(err)
		}
		cryptotest.SetGlobalRandom(t, j.Seed)
		answers := make(chan *answer)
		never := make(chan bool)
		go synctest.Test(t, func(*testing.T) {
			answers <- j.play()
			<-never // made outside: its bubble stands still, and does not end
		})
		text, err := json.Marshal(<-answers)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Println(string(text))
	}
	os.Exit(0)
}

// worldsMost is how many worlds one process makes: none can be ended, nor leave its
// bubble. Whoever asks starts another process then.
const worldsMost = 20

// job and answer are those of server/engine/play_processes.go.
type job struct {
	World      recording.World `json:"world"`
	Seed       uint64          `json:"seed"`
	Exercise   json.RawMessage `json:"exercise"`
	Lines      []string        `json:"lines"`
	BootTicks  int             `json:"bootTicks"`
	LineTicks  int             `json:"lineTicks"`
	GraceTicks int             `json:"graceTicks"`
	CheckTicks int             `json:"checkTicks"`
	EndTicks   int             `json:"endTicks"`
	Keep       []string        `json:"keep"`
}

type answer struct {
	Ticks      int            `json:"ticks"`
	Events     int            `json:"events"`
	SHA256     string         `json:"sha256"`
	Kept       []string       `json:"kept"`
	Incomplete bool           `json:"incomplete"`
	End        map[string]any `json:"end,omitempty"`
}

// typist is what a player knows of its world. Events come from any goroutine, one at
// a time, and it looks between ticks.
type typist struct {
	audit          *audit
	world          *cluster.World
	keep           [][]byte
	answer         answer
	ready, decided bool
	checked        bool
	prompt         string
}

// unescape gives an exercise back the bytes that its hash is of.
var unescape = strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&")

func (j *job) play() *answer {
	if began, err := time.Parse(time.RFC3339, cmp.Or(j.World.Epoch, recording.DefaultEpoch)); err == nil {
		time.Sleep(time.Until(began)) // certificates are valid by it
	}
	p := &typist{}
	for _, kind := range j.Keep {
		p.keep = append(p.keep, []byte(`"type":"`+kind+`"`))
	}
	j.World.Seed = j.Seed
	w, err := cluster.New(j.World, p.see)
	if err == nil {
		p.audit = newAudit(attach(w), j.Lines)
		p.world = w
		err = w.Input([]byte(unescape.Replace(string(j.Exercise))))
	}
	if err != nil {
		return &answer{End: map[string]any{"refused": err.Error()}}
	}
	if !p.until(j.BootTicks, func() bool { return p.ready && p.prompt != "" }) {
		p.answer.End = map[string]any{"late": true}
		return &p.answer
	}
	for i, text := range j.Lines {
		if words, isTab := strings.CutSuffix(text, "\t"); isTab && slices.Contains(j.Keep, "completion") {
			request, _ := json.Marshal(map[string]any{"type": "complete", "session": 1, "text": words, "cursor": len(words)})
			_ = w.Input(request)
			p.RunTick()
			continue
		}
		p.prompt = ""
		line, _ := json.Marshal(map[string]any{"type": "line", "session": 1, "text": text})
		_ = w.Input(line) // what is refused is told by an event
		if !p.until(j.LineTicks, func() bool { return p.prompt != "" }) {
			p.answer.End = map[string]any{"stuck": i}
			return &p.answer
		}
	}
	if !p.until(j.GraceTicks, func() bool { return p.decided }) && j.CheckTicks > 0 {
		_ = w.Input([]byte(`{"type":"check"}`))
		p.until(j.CheckTicks, func() bool { return p.decided || p.checked })
	}
	if j.EndTicks > 0 {
		_ = w.Input([]byte(`{"type":"finish"}`))
		p.until(j.EndTicks, func() bool { return p.decided })
	}
	p.answer.Incomplete = p.prompt == "> "
	played := p.answer // without the events of the audit
	if err := p.audit.finish(); err != nil {
		panic(err)
	}
	return &played
}

func (p *typist) until(ticks int, done func() bool) bool {
	return simtest.Until(p, time.Duration(ticks)*cluster.Tick, done)
}

func (p *typist) RunTick() {
	p.world.RunTick()
	p.answer.Ticks++
}

func (p *typist) see(line []byte) {
	p.answer.Events++
	head := line[:min(len(line), 64)]
	p.ready = p.ready || bytes.Contains(head, []byte(`"type":"ready"`))
	p.decided = p.decided || bytes.Contains(head, []byte(`"type":"verdict"`))
	if bytes.Contains(head, []byte(`"type":"prompt"`)) {
		if e, err := event.Decode(line); err == nil && e.Session == 1 {
			p.prompt = e.Text
		}
	}
	if bytes.Contains(head, []byte(`"type":"check"`)) {
		e, _ := event.Decode(line)
		p.checked = p.checked || e.What == "requested" && e.State == ""
	}
	for _, kind := range p.keep {
		if bytes.Contains(head, kind) {
			p.answer.Kept = append(p.answer.Kept, strings.TrimSuffix(string(line), "\n"))
			return
		}
	}
}
