package web_test

import (
	"testing"

	"quorumlab/internal/test/workshoptest"
)

func TestMain(m *testing.M) { workshoptest.RunTests(m) }
