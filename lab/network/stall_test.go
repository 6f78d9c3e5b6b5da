package network

import (
	"io"
	"testing"
	"time"
)

// received returns what arrives within a time.
func received(c *Conn, within time.Duration) string {
	c.SetReadDeadline(time.Now().Add(within))
	data, _ := io.ReadAll(c)
	return string(data)
}

func TestLostAcknowledgmentsStallTheSender(t *testing.T) {
	for name, fault := range map[string]func(l *lab, on bool){
		"one-way cut": func(l *lab, on bool) { l.cut("a", "b", on) },
		"inbound":     func(l *lab, on bool) { l.b.Block(1, on) },
		"outbound":    func(l *lab, on bool) { l.a.BlockOutbound(1, on) },
	} {
		t.Run(name, func(t *testing.T) {
			inLab(t, func(l *lab) {
				near, far := l.connect()
				fault(l, true)
				far.Write([]byte("early"))
				time.Sleep(time.Second)
				far.Write([]byte("late"))
				if got := received(near, 10*time.Second); got != "early" {
					l.Errorf("during the fault, %q arrived", got)
				}
				fault(l, false)
				if got := received(near, 50*time.Millisecond); got != "late" {
					l.Errorf("right after the repair, %q arrived", got)
				}
			})
		})
	}
}

func TestConnectionsResumeInTheOrderInWhichTheyStalled(t *testing.T) {
	inLab(t, func(l *lab) {
		second, secondFar := l.connect()
		first, firstFar := l.connect()
		l.cut("a", "b", true)
		send(first, "heartbeat")
		time.Sleep(1300 * time.Millisecond)
		send(second, "pre-vote")
		time.Sleep(3700 * time.Millisecond)
		l.cut("a", "b", false)
		receive(l.T, firstFar, "heartbeat")
		if got := received(secondFar, time.Millisecond); got != "" {
			l.Errorf("%q arrived with the older message", got)
		}
		if got := received(secondFar, 20*time.Millisecond); got != "pre-vote" {
			l.Errorf("soon after the older message, %q arrived", got)
		}
	})
}

func TestWhatEndsBufferedData(t *testing.T) {
	for name, c := range map[string]struct {
		happen func(l *lab)
		want   string
	}{
		"the process is killed":        {func(l *lab) { l.b.Kill() }, "data"},
		"then the machine loses power": {func(l *lab) { l.b.Kill(); l.b.Power(false); l.b.Power(true) }, ""},
		"the machine loses power":      {func(l *lab) { l.b.Power(false); l.b.Kill(); l.b.Power(true) }, ""},
		"a short silence":              {func(*lab) { time.Sleep(55 * time.Second) }, "data"},
		"the keep-alive fails":         {func(*lab) { time.Sleep(65 * time.Second) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			inLab(t, func(l *lab) {
				near, far := l.connect()
				near.SetKeepAlive(time.Minute)
				far.SetBuffered()
				l.cut("b", "a", true)
				far.Write([]byte("data"))
				c.happen(l)
				l.cut("b", "a", false)
				if got := received(near, 5*time.Second); got != c.want {
					l.Errorf("%q arrived, want %q", got, c.want)
				}
			})
		})
	}
}
