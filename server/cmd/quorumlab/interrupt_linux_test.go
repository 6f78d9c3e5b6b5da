package main

import (
	"bufio"
	"os"
	"os/exec"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
)

func TestAnInterruptIsNotAFailure(t *testing.T) {
	play := exec.CommandContext(t.Context(), built.Path(t, "quorumlab"), "play", "--members", "1", "--patience", "10h")
	play.Stdin = strings.NewReader("echo started\nsleep 30000\n")
	out, err := play.StdoutPipe()
	if err == nil {
		err = play.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if lines.Text() == "started" {
			_ = play.Process.Signal(os.Interrupt) // if this fails, so does the test
		}
	}
	if err := play.Wait(); play.ProcessState.ExitCode() != 130 {
		t.Errorf("got %v, want status 130", err)
	}
}
