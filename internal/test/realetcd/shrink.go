package realetcd

import (
	"slices"
	"strings"
)

// stepPrefix begins each line that Shrink may remove.
const stepPrefix = "step "

// Shrink removes steps from a script for as long as it still fails, so no single step of the result can be left out.
// fails gets several candidates, so that it can run them concurrently, and reports on each.
func Shrink(s *Script, fails func(candidates []*Script) ([]bool, error)) (*Script, error) {
	for {
		steps := s.steps()
		var candidates []*Script
		for _, step := range steps {
			candidates = append(candidates, s.without(step))
		}
		failed, err := fails(candidates)
		if err != nil {
			return nil, err
		}
		var spare []int
		for i, step := range steps {
			if failed[i] {
				spare = append(spare, step)
			}
		}
		if len(spare) == 0 {
			return s, nil
		}
		// Steps that can each be left out may still stand in for each other, so try ever shorter lists of them.
		candidates = nil
		for count := len(spare); count > 1; count-- {
			candidates = append(candidates, s.without(spare[:count]...))
		}
		if failed, err = fails(candidates); err != nil {
			return nil, err
		}
		s = s.without(spare[0])
		if i := slices.Index(failed, true); i >= 0 {
			s = candidates[i]
		}
	}
}

// steps returns the indexes of the steps among the lines of the last block.
func (s *Script) steps() (indexes []int) {
	for i, line := range s.Blocks[len(s.Blocks)-1].Lines() {
		if strings.HasPrefix(line, stepPrefix) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// without returns a copy that lacks some lines of the last block.
func (s *Script) without(indexes ...int) *Script {
	shorter := *s
	shorter.Blocks = slices.Clone(s.Blocks)
	last := &shorter.Blocks[len(s.Blocks)-1]
	var text strings.Builder
	for i, line := range last.Lines() {
		if !slices.Contains(indexes, i) {
			text.WriteString(line + "\n")
		}
	}
	last.Text = text.String()
	return &shorter
}
