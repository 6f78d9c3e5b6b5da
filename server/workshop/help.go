package workshop

import (
	"encoding/json"
	"fmt"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop/sheet"
)

// SolutionHelp names the solution among the help that a learner has opened.
const SolutionHelp = "solution"

// maxHelp bounds what one upload can add to the record. No exercise has as many hints.
const maxHelp = 200

// HelpIn names the hints and the solution that a run opens. A step's hints open in order, so the
// same hint has the same name in every run and is charged once.
func HelpIn(inputs []recording.Input) (opened []string) {
	hints, revealed := map[string]int{}, false
	for _, input := range inputs {
		var one struct{ Type, Step string }
		if json.Unmarshal(input.Data, &one) != nil {
			continue
		}
		revealed = revealed || one.Type == "reveal"
		if one.Type == "hint" && len(opened) < maxHelp {
			hints[one.Step]++
			opened = append(opened, fmt.Sprintf("hint %d %.80s", hints[one.Step], sheet.Clean(one.Step)))
		}
	}
	if revealed {
		opened = append(opened, SolutionHelp)
	}
	return opened
}
