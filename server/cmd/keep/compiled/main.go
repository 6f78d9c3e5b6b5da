// Command compiled prints every exercise of the course as it enters a world,
// each variant on a line of its own. `make keep` runs it at the commit of a release.
package main

import (
	"fmt"
	"os"

	"quorumlab/internal/course/exercises"
)

func main() {
	all, err := exercises.All()
	if err == nil {
		all, err = exercises.WithIncidents(all)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	for _, e := range all {
		for _, variant := range e.Variants {
			fmt.Printf("%s\n", variant.JSON)
		}
	}
}
