package nettools

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"time"

	"quorumlab/lab/machine/shell"
)

// Ping is ping [-nq] [-c COUNT] [-i INTERVAL] [-W TIMEOUT] [-w DEADLINE] HOST.
func (s *Stack) Ping(p *shell.Process) int {
	given, args, err := shell.ParseOptions(p.Args[1:], "c=", "i=", "W=", "w=", "q", "n", "4")
	count, countErr := strconv.Atoi(cmp.Or(given["c"], "1000000"))
	interval, intervalOK := parseSeconds(given["i"], time.Second)
	timeout, timeoutOK := parseSeconds(given["W"], 10*time.Second)
	deadline, deadlineOK := parseSeconds(given["w"], math.MaxInt64)
	switch {
	case err != nil:
		return p.Misuse("%v (the lab simulates only -c, -i, -W, -w, -q and -n)", err)
	case countErr != nil || count < 1:
		return p.Fail("invalid argument: %q", given["c"])
	case !intervalOK || !timeoutOK || !deadlineOK:
		return p.Fail("bad timing interval")
	case len(args) != 1:
		return p.Fail("usage error: Destination address required")
	}
	ip, known := s.resolve(args[0])
	if !known {
		return p.Fail("%s: Name or service not known", args[0])
	}
	fmt.Fprintf(p.Stdout, "PING %s (%s) 56(84) bytes of data.\n", args[0], ip)
	sent, received := 0, 0.0
	fastest, slowest, sum, squares := math.Inf(1), 0.0, 0.0, 0.0
	for start := time.Now(); sent < count && time.Since(start) < deadline; {
		sent++
		if rtt, ok := s.host.Ping(ip); ok && rtt <= timeout && p.Sleep(rtt) == nil {
			ms := rtt.Seconds() * 1000
			received, fastest, slowest, sum, squares = received+1, min(fastest, ms), max(slowest, ms), sum+ms, squares+ms*ms
			if !given.Has("q") {
				fmt.Fprintf(p.Stdout, "64 bytes from %s: icmp_seq=%d ttl=64 time=%.1f ms\n", ip, sent, ms)
			}
		}
		if sent < count && p.Sleep(time.Duration(sent)*interval-time.Since(start)) != nil {
			break
		}
	}
	fmt.Fprintf(p.Stdout, "\n--- %s ping statistics ---\n%d packets transmitted, %.0f received, %.6g%% packet loss\n",
		args[0], sent, received, 100-100*received/float64(sent))
	if received == 0 {
		return 1
	}
	mean := sum / received
	fmt.Fprintf(p.Stdout, "rtt min/avg/max/mdev = %.3f/%.3f/%.3f/%.3f ms\n",
		fastest, mean, slowest, math.Sqrt(max(0, squares/received-mean*mean)))
	return 0
}
