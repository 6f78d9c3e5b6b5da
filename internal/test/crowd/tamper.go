package crowd

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"strings"
)

// This file changes recordings as somebody does who wants a mark for nothing.

// Tamper changes the text of a recording in one to three ways.
func Tamper(chance *rand.Rand, text []byte) []byte {
	for range 1 + chance.IntN(3) {
		var rec map[string]any
		if json.Unmarshal(text, &rec) != nil {
			return text // it was broken already
		}
		if way := chance.IntN(len(deceits) + 2); way < len(deceits) {
			deceits[way](chance, rec)
			changed, err := json.Marshal(rec)
			if err != nil {
				panic(err) // it came from JSON
			}
			text = changed
		} else if way == len(deceits) {
			text = text[:chance.IntN(len(text))]
		} else {
			text = bytes.Clone(text)
			for range 1 + chance.IntN(4) {
				text[chance.IntN(len(text))] = byte(chance.IntN(256))
			}
		}
	}
	return text
}

// numbers are those at which something ends.
var numbers = []any{-1, 0, 1, 2, 9, 10, 99, 720_000, 720_001, 1 << 31, uint64(1) << 53, uint64(1) << 63, 1e300, 0.5, "7", nil}

func pick[T any](chance *rand.Rand, all []T) T { return all[chance.IntN(len(all))] }

// deceits are what somebody may try who has a text editor.
var deceits = []func(chance *rand.Rand, rec map[string]any){
	func(chance *rand.Rand, rec map[string]any) { rec["seed"] = pick(chance, numbers) },
	func(chance *rand.Rand, rec map[string]any) { rec["seed"] = chance.Uint32() },
	func(chance *rand.Rand, rec map[string]any) { rec["ticks"] = pick(chance, numbers) },
	func(chance *rand.Rand, rec map[string]any) {
		rec[pick(chance, []string{"format", "lab", "world", "exercise", "inputs", "more"})] = pick(chance, []any{nil, 1, "x", []any{}, map[string]any{}})
	},
	func(chance *rand.Rand, rec map[string]any) { rec["lab"] = strings.Repeat("c", 64) },
	func(chance *rand.Rand, rec map[string]any) { // an easier world
		if world, ok := rec["world"].(map[string]any); ok {
			world[pick(chance, []string{"members", "latencyMicros", "fsyncMicros", "snapshotCount", "seed", "workers"})] = pick(chance, numbers)
		}
	},
	func(chance *rand.Rand, rec map[string]any) {
		if world, ok := rec["world"].(map[string]any); ok {
			world[pick(chance, []string{"shell", "epoch", "token", "data", "topology"})] = pick(chance, []any{"", "m1", "workstation", "kubernetes", "kubeadm", "2026-11-23T12:00:00Z", "2030-01-01T00:00:00Z"})
		}
	},
	func(chance *rand.Rand, rec map[string]any) { // the words of somebody else
		if exercise, ok := rec["exercise"].(map[string]any); ok {
			exercise[pick(chance, []string{"id", "sha256"})] = pick(chance, []any{strings.Repeat("d", 64), "put-and-get", nil})
		}
	},
	func(chance *rand.Rand, rec map[string]any) { // easier conditions
		alter(chance, rec, "exercise", func(input map[string]any) {
			switch spec, ok := input["spec"].(map[string]any); {
			case chance.IntN(4) == 0:
				input["sha256"] = strings.Repeat("d", 64)
			case ok && chance.IntN(2) == 0:
				spec["steps"] = []any{}
			case ok:
				spec["id"] = "easy"
			default:
				input["spec"] = nil
			}
		})
	},
	func(chance *rand.Rand, rec map[string]any) { // an endless loop, for as long as there is
		rec["ticks"] = 720_000
		alter(chance, rec, "line", func(input map[string]any) { input["text"] = "while :; do :; done" })
	},
	func(chance *rand.Rand, rec map[string]any) { // another deed
		alter(chance, rec, "line", func(input map[string]any) {
			input["text"] = pick(chance, []any{"", "lab start all", "etcdctl put name John", "exit", strings.Repeat("x", chance.IntN(5000)), "\x00\u2028"})
		})
	},
	func(chance *rand.Rand, rec map[string]any) {
		alter(chance, rec, "line", func(input map[string]any) {
			input["type"] = pick(chance, []any{"exercise", "reveal", "boot", "verdict", "eof", "", 3})
		})
	},
	func(chance *rand.Rand, rec map[string]any) { // an input less, or twice, or elsewhere
		inputs, ok := rec["inputs"].([]any)
		if !ok || len(inputs) == 0 {
			return
		}
		i, j := chance.IntN(len(inputs)), chance.IntN(len(inputs))
		switch chance.IntN(4) {
		case 0:
			rec["inputs"] = append(inputs[:i:i], inputs[i+1:]...)
		case 1:
			rec["inputs"] = append(inputs[:len(inputs):len(inputs)], inputs[i])
		case 2:
			inputs[i], inputs[j] = inputs[j], inputs[i]
		case 3:
			if pair, ok := inputs[i].([]any); ok && len(pair) == 2 {
				pair[0] = pick(chance, numbers)
			}
		}
	},
}

// alter changes an input of a type, if there is one.
func alter(chance *rand.Rand, rec map[string]any, kind string, how func(input map[string]any)) {
	inputs, _ := rec["inputs"].([]any)
	var those []map[string]any
	for _, input := range inputs {
		if pair, ok := input.([]any); ok && len(pair) == 2 {
			if object, ok := pair[1].(map[string]any); ok && object["type"] == kind {
				those = append(those, object)
			}
		}
	}
	if len(those) > 0 {
		how(pick(chance, those))
	}
}
