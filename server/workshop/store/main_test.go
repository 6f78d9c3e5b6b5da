package store_test

import (
	"testing"

	"quorumlab/server/internal/workshop/workshoptest"
)

func TestMain(m *testing.M) { workshoptest.RunTests(m) }
