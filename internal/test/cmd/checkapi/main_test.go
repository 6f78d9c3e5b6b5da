package main

import "testing"

func TestOnlyAliasesAreExcused(t *testing.T) {
	const usesClass = "func(*quorumlab/server/class.Store)"
	const web = "quorumlab/server/internal/workshop/web"
	for message, want := range map[string]bool{
		"./server/class.Open: changed from func() Rules to func() Rules":                            true,
		"./server/class.Rules: changed from Rules to quorumlab/server/internal/workshop.Rules":      true,
		"./server/class.Rules: changed from Rules to quorumlab/server/internal/workshop/web.Others": false,
		"./server/class.Open: changed from func() to func(int)":                                     false,
		"./server/class.Task: changed from " + web + ".Task to " + web + "/handler.Task":            true,
		"./server/class.Task: changed from " + web + ".Item to " + web + "/handler.Task":            false,
		"./server/class.Open: removed":                                                              false,
		"./server/crowd.New: changed from " + usesClass + " to " + usesClass:                        true,
		"./server/crowd.New: changed from Room to Room":                                             false,
		"./lab.New: changed from World to World":                                                    false,
	} {
		if isAlias(message) != want {
			t.Errorf("%s: want %v", message, want)
		}
	}
}

func TestAnExceptionCoversOneRelease(t *testing.T) {
	const exceptions = "# A comment.\n\n9c589c7 ./server.Judge: changed\n"
	if !isAccepted("9c589c7 ./server.Judge: changed from a to b", exceptions) ||
		isAccepted("c7c4cfd ./server.Judge: changed from a to b", exceptions) {
		t.Error("the exception must apply to 9c589c7 only")
	}
}
