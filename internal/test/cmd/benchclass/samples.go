package main

import (
	"math"
	"slices"
	"sync"
	"time"
)

// samples are how long something took, each time.
type samples struct {
	mu  sync.Mutex
	all []time.Duration
}

func (s *samples) time(do func() error) error {
	begun := time.Now()
	err := do()
	s.add(time.Since(begun))
	return err
}

func (s *samples) add(took time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = append(s.all, took)
}

// part is the time in milliseconds within which so many of a hundred were done.
func (s *samples) part(percent int) float64 {
	if len(s.all) == 0 {
		return 0
	}
	slices.Sort(s.all)
	took := s.all[(len(s.all)*percent+99)/100-1]
	return round(float64(took.Microseconds()) / 1000)
}

// round leaves out digits that say nothing.
func round(n float64) float64 { return math.Round(10*n) / 10 }
