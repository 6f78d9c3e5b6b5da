package prove

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"

	"quorumlab/internal/test/golden"

	"github.com/anishathalye/porcupine"
)

// historiesFile holds histories of one key with porcupine's word on each: what
// judges runbooks on the page (static/src/core/linearizable.ts) is held to it.
const historiesFile = "testdata/histories.json"

type sharedHistory struct {
	Linearizable bool              `json:"linearizable"`
	Operations   []sharedOperation `json:"operations"`
}

// sharedOperation has no end if its client was never told.
type sharedOperation struct {
	Kind  string `json:"kind"`
	Value string `json:"value"`
	Call  int64  `json:"call"`
	End   int64  `json:"end,omitempty"`
}

func TestHistoriesOfThePage(t *testing.T) {
	chance := rand.New(rand.NewPCG(1, 2))
	var out bytes.Buffer
	out.WriteString("[\n")
	right := 0
	const histories = 150
	for i := range histories {
		h := randomHistory(chance)
		if h.Linearizable {
			right++
		}
		line, err := json.Marshal(h)
		if err != nil {
			t.Fatal(err)
		}
		if i > 0 {
			out.WriteString(",\n")
		}
		out.Write(line)
	}
	out.WriteString("\n]\n")
	if right < histories/5 || right > 4*histories/5 {
		t.Errorf("%d of %d are linearizable: expected some of both kinds", right, histories)
	}
	golden.Check(t, historiesFile, out.String())
}

// randomHistory has puts of different values, and gets of one of these or of
// nothing; some puts are of unknown outcome.
func randomHistory(chance *rand.Rand) sharedHistory {
	var h sharedHistory
	var ops []porcupine.Operation
	puts := 1 + chance.IntN(4)
	for i := range puts + 1 + chance.IntN(6) {
		call := int64(1 + chance.IntN(24))
		op := sharedOperation{Kind: "put", Value: fmt.Sprint(i + 1), Call: call, End: call + int64(chance.IntN(7))}
		in, told := input{kind: put, key: "k", value: op.Value}, output{}
		until := op.End
		switch {
		case i >= puts:
			op.Kind, op.Value = "get", ""
			if n := chance.IntN(puts + 1); n > 0 {
				op.Value = fmt.Sprint(n)
			}
			in, told = input{kind: get, key: "k"}, output{value: op.Value}
		case chance.IntN(4) == 0:
			op.End, told, until = 0, output{unknown: true}, never
		}
		h.Operations = append(h.Operations, op)
		ops = append(ops, porcupine.Operation{ClientId: i, Input: in, Call: call, Output: told, Return: until})
	}
	h.Linearizable = porcupine.CheckOperations(model, ops)
	return h
}
