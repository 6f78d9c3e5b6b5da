// Package grading has the workers that take submissions from the store's queue, replay them and store their results.
package grading
